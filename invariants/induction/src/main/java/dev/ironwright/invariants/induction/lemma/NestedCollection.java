package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Lists;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.kind.NumberKind;
import dev.ironwright.invariants.induction.kind.NumberKinds;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A collection or map inside a record, over whose elements a lemma can quantify.
///
/// @param accessorPath the accessors that lead to it
/// @param elementType the type of its elements or entries
record NestedCollection(List<Method> accessorPath, Type elementType) {
    private static final int MAX_DEPTH = 3;

    /// An element, with the fact that contains it.
    record Element(Object ownerFact, Object value) {}

    /// Returns the collections of a record.
    static List<NestedCollection> findAllIn(Class<?> ownerClass) {
        var collections = new ArrayList<NestedCollection>();
        findCollections(TypeToken.of(ownerClass), List.of(), collections);

        return collections;
    }

    private static void findCollections(
            TypeToken<?> type, List<Method> accessorPath, List<NestedCollection> foundCollections) {
        if (type.isSubtypeOf(Collection.class)) {
            foundCollections.add(
                    new NestedCollection(
                            accessorPath,
                            type.resolveType(Collection.class.getTypeParameters()[0]).getType()));
        } else if (type.isSubtypeOf(Map.class)) {
            findCollections(
                    type.resolveType(ContainerTerms.returnType(Map.class, "entrySet")),
                    accessorPath,
                    foundCollections);
        } else if (type.getRawType().isRecord() && accessorPath.size() < MAX_DEPTH) {
            for (var component : Records.components(type.getRawType())) {
                var accessor = component.getAccessor();
                if (accessor.trySetAccessible()) {
                    findCollections(
                            type.resolveType(component.getGenericType()),
                            Stream.concat(accessorPath.stream(), Stream.of(accessor)).toList(),
                            foundCollections);
                }
            }
        }
    }

    /// Returns whether the elements are hosts or enum constants. Unless a lemma has an existential
    /// conclusion, tests of membership say the same about those as a quantifier.
    boolean holdsNames() {
        return elementClass() == HostId.class || elementClass().isEnum();
    }

    NumberKind elementKind(NumberKinds kinds) {
        var kind = kinds.ofMember(accessorPath.getLast().getName());
        return elementClass() == Map.Entry.class ? kind : kind.element();
    }

    private Class<?> elementClass() {
        return TypeToken.of(elementType).getRawType();
    }

    /// Returns the position of the group's component that contains this collection, or -1.
    int positionIn(SharedPart.Group group) {
        return Lists.transform(group.components(), RecordComponent::getName)
                .indexOf(accessorPath.getFirst().getName());
    }

    Collection<?> elementsIn(Object record) {
        var value = record;
        for (var accessor : accessorPath) {
            try {
                value =
                        value instanceof SharedPart part
                                ? part.values().get(positionIn(part.group()))
                                : accessor.invoke(value);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + accessor, e);
            }
        }
        return value instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) value;
    }

    /// Returns the type name from which a variable for an element is named.
    String elementTypeName() {
        return elementClass().getPackageName().equals("java.lang")
                ? "Element"
                : elementClass().getSimpleName();
    }

    /// Returns the path, to be appended to an expression for the record.
    Term.ExpressionText accessorText() {
        return new Term.ExpressionText(
                accessorPath.stream()
                                .map(it -> "." + it.getName() + "()")
                                .collect(Collectors.joining())
                        + (elementClass() == Map.Entry.class ? ".entrySet()" : ""),
                accessorPath.stream().map(it -> "." + it.getName()).collect(Collectors.joining()));
    }
}

package dev.ironwright.invariants.induction.lemma;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A collection or map inside a record, over whose elements a lemma can quantify.
///
/// @param path the accessors that lead to it
/// @param element the type of its elements or entries
record Contents(List<Method> path, Type element) {
    private static final int MAX_DEPTH = 3;

    /// An element, with the fact that contains it.
    record Element(Object owner, Object value) {}

    /// Returns the collections of a record. Those of hosts and enum constants are omitted, since
    /// tests of membership say the same about them.
    static List<Contents> of(Class<?> owner) {
        var collections = new ArrayList<Contents>();
        collect(TypeToken.of(owner), List.of(), collections);
        collections.removeIf(it -> it.elementClass() == HostId.class || it.elementClass().isEnum());
        return collections;
    }

    private static void collect(
            TypeToken<?> type, List<Method> path, List<Contents> foundCollections) {
        if (type.isSubtypeOf(Collection.class)) {
            foundCollections.add(
                    new Contents(
                            path,
                            type.resolveType(Collection.class.getTypeParameters()[0]).getType()));
        } else if (type.isSubtypeOf(Map.class)) {
            collect(
                    type.resolveType(Terms.returnType(Map.class, "entrySet")),
                    path,
                    foundCollections);
        } else if (type.getRawType().isRecord() && path.size() < MAX_DEPTH) {
            for (var component : Records.components(type.getRawType())) {
                var accessor = component.getAccessor();
                if (accessor.trySetAccessible()) {
                    collect(
                            type.resolveType(component.getGenericType()),
                            Stream.concat(path.stream(), Stream.of(accessor)).toList(),
                            foundCollections);
                }
            }
        }
    }

    private Class<?> elementClass() {
        return TypeToken.of(element).getRawType();
    }

    Collection<?> in(Object record) {
        var value = record;
        for (var accessor : path) {
            try {
                value = accessor.invoke(value);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + accessor, e);
            }
        }
        return value instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) value;
    }

    /// Returns the type name from which a variable for an element is named.
    String noun() {
        return elementClass().getPackageName().equals("java.lang")
                ? "Element"
                : elementClass().getSimpleName();
    }

    /// Returns the path, to be appended to an expression for the record.
    Term.Text text() {
        return new Term.Text(
                path.stream().map(it -> "." + it.getName() + "()").collect(Collectors.joining())
                        + (elementClass() == Map.Entry.class ? ".entrySet()" : ""),
                path.stream().map(it -> "." + it.getName()).collect(Collectors.joining()));
    }
}

package dev.ironwright.protocols.loader.internal.source;

import com.google.common.collect.ImmutableListMultimap;

import java.util.List;
import java.util.Optional;

import javax.lang.model.type.TypeMirror;

/// The two values that a library method compares, although its signature lets their types differ.
///
/// @param owner the type that declares the method
record Comparison(String owner, Operand left, Operand right) {
    private static final String OBJECT = "java.lang.Object";
    private static final String ITERABLE = "java.lang.Iterable";
    private static final String CLASS = "java.lang.Class";
    private static final String COLLECTION = "java.util.Collection";
    private static final String MAP = "java.util.Map";
    private static final String VALUES = "dev.ironwright.protocols.Values";
    private static final String GUAVA = "com.google.common.collect.";

    /// The comparisons, by the method's name.
    static final ImmutableListMultimap<String, Comparison> BY_METHOD = table();

    /// A value that is passed to a method, or the contents of such a value.
    ///
    /// @param position the index among the receiver, if there is one, and the arguments
    /// @param container the generic type that has the contents; empty for the value itself
    /// @param typeArgument the index of the container's type argument for the contents
    record Operand(int position, String container, int typeArgument) {
        Optional<TypeMirror> typeIn(List<TypeMirror> passedTypes, TypeOverlap overlap) {
            if (position >= passedTypes.size()) {
                return Optional.empty();
            }
            var type = passedTypes.get(position);
            return container.isEmpty()
                    ? Optional.of(type)
                    : overlap.asSupertype(type, container)
                            .filter(it -> !it.getTypeArguments().isEmpty())
                            .map(it -> it.getTypeArguments().get(typeArgument));
        }
    }

    private static ImmutableListMultimap<String, Comparison> table() {
        var table = ImmutableListMultimap.<String, Comparison>builder();
        values(OBJECT).addTo(table, "equals");
        values("java.util.Objects").addTo(table, "equals", "deepEquals");
        values("com.google.common.base.Objects").addTo(table, "equal");
        lookup(CLASS, 0, 1).addTo(table, "isInstance");
        lookup(COLLECTION, 0, 1)
                .addTo(table, "contains", "remove", "indexOf", "lastIndexOf", "count", "minus");
        lookup(MAP, 0, 1).addTo(table, "get", "getOrDefault", "containsKey", "remove", "minus");
        lookup(MAP, 1, 1).addTo(table, "containsValue");
        lookup(MAP, 1, 2).addTo(table, "remove");
        lookup(GUAVA + "Multimap", 0, 1)
                .addTo(table, "containsKey", "containsEntry", "remove", "removeAll");
        lookup(GUAVA + "Multimap", 1, 1).addTo(table, "containsValue");
        lookup(GUAVA + "Multimap", 1, 2).addTo(table, "containsEntry", "remove");
        lookup(GUAVA + "Table", 0, 1).addTo(table, "get", "contains", "containsRow", "remove");
        lookup(GUAVA + "Table", 1, 1).addTo(table, "containsColumn");
        lookup(GUAVA + "Table", 1, 2).addTo(table, "get", "contains", "remove");
        lookup(GUAVA + "Table", 2, 1).addTo(table, "containsValue");
        collections(COLLECTION).addTo(table, "containsAll", "removeAll", "retainAll", "minusAll");
        collections("java.util.Collections").addTo(table, "disjoint");
        collections(GUAVA + "Sets").addTo(table, "intersection", "difference");
        collections(VALUES).addTo(table, "intersection", "difference");
        new Comparison("java.util.Collections", elements(0), value(1)).addTo(table, "frequency");
        new Comparison(GUAVA + "Iterables", elements(0), value(1))
                .addTo(table, "contains", "frequency");
        new Comparison(VALUES, elements(0), new Operand(1, CLASS, 0)).addTo(table, "only");
        return table.build();
    }

    private void addTo(ImmutableListMultimap.Builder<String, Comparison> table, String... methods) {
        for (var method : methods) {
            table.put(method, this);
        }
    }

    private static Comparison values(String owner) {
        return new Comparison(owner, value(0), value(1));
    }

    private static Comparison collections(String owner) {
        return new Comparison(owner, elements(0), elements(1));
    }

    private static Comparison lookup(String container, int typeArgument, int position) {
        return new Comparison(container, new Operand(0, container, typeArgument), value(position));
    }

    private static Operand value(int position) {
        return new Operand(position, "", 0);
    }

    private static Operand elements(int position) {
        return new Operand(position, ITERABLE, 0);
    }
}

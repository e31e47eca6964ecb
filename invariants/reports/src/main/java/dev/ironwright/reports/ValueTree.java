package dev.ironwright.reports;

import com.google.common.collect.HashMultiset;

import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A value of a model as a tree that does not depend on the model's classes.
///
/// Two equal values give equal trees: elements of sets and keys of maps are in a fixed order.
public sealed interface ValueTree {

    record BooleanValue(boolean value) implements ValueTree {}

    /// An integer of any size.
    record WholeNumber(BigInteger value) implements ValueTree {}

    /// A string, an enum constant or a host name.
    record Text(String value) implements ValueTree {}

    /// The components of a Java record, by name.
    ///
    /// @param fields the components in declaration order
    /// @param customText the result of a custom `toString`, which equality ignores
    record RecordFields(Map<String, ValueTree> fields, Optional<String> customText)
            implements ValueTree {

        public RecordFields {
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof RecordFields otherFields && fields.equals(otherFields.fields);
        }

        @Override
        public int hashCode() {
            return fields.hashCode();
        }

        /// Omits `customText`, so that equal values have equal text.
        @Override
        public String toString() {
            return fields.toString();
        }
    }

    /// A tagged value: a message, a case of a sealed type, or an `Optional`.
    record Variant(String tag, ValueTree value) implements ValueTree {}

    record Sequence(List<ValueTree> elements) implements ValueTree {

        public Sequence {
            elements = List.copyOf(elements);
        }
    }

    /// A fixed-length list of values that may have different types.
    record Tuple(List<ValueTree> elements) implements ValueTree {

        public Tuple {
            elements = List.copyOf(elements);
        }
    }

    /// A set of values.
    ///
    /// @param elements the distinct elements, in canonical order. Equality ignores the order,
    ///   which depends on that of the fields of records, and a JSON file need not preserve it.
    record ElementSet(List<ValueTree> elements) implements ValueTree {

        public ElementSet {
            elements = List.copyOf(elements);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof ElementSet set && areEqualInAnyOrder(elements, set.elements);
        }

        @Override
        public int hashCode() {
            return elements.stream().mapToInt(Object::hashCode).sum();
        }
    }

    /// A map from values to values.
    ///
    /// @param entries one entry per key, in canonical key order, which equality ignores
    record SortedMapValue(List<MapEntry> entries) implements ValueTree {

        public SortedMapValue {
            entries = List.copyOf(entries);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof SortedMapValue map && areEqualInAnyOrder(entries, map.entries);
        }

        @Override
        public int hashCode() {
            return entries.stream().mapToInt(Object::hashCode).sum();
        }
    }

    /// A key and its value.
    record MapEntry(ValueTree key, ValueTree value) {}

    /// A value of an unsupported class, represented only by its `toString`.
    record Opaque(String text) implements ValueTree {}

    private static boolean areEqualInAnyOrder(List<?> first, List<?> second) {
        return first.size() == second.size()
                && (first.equals(second)
                        || HashMultiset.create(first).equals(HashMultiset.create(second)));
    }
}

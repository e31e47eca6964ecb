package dev.ironwright.invariants.report;

import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A value of a model as a tree that does not depend on the model's classes.
///
/// Two equal values give equal trees: elements of sets and keys of maps are in a fixed order.
public sealed interface Tree {

    record Flag(boolean value) implements Tree {}

    /// An integer of any size.
    record Whole(BigInteger value) implements Tree {}

    /// A string, an enum constant or a host name.
    record Text(String value) implements Tree {}

    /// The components of a Java record, by name.
    ///
    /// @param fields the components in declaration order
    /// @param words the result of a custom `toString`, which equality ignores
    record Fields(Map<String, Tree> fields, Optional<String> words) implements Tree {

        public Fields {
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Fields that && fields.equals(that.fields);
        }

        @Override
        public int hashCode() {
            return fields.hashCode();
        }

        /// Omits `words`, so that equal values have equal text.
        @Override
        public String toString() {
            return fields.toString();
        }
    }

    /// A tagged value: a message, a case of a sealed type, or an `Optional`.
    record Variant(String tag, Tree value) implements Tree {}

    record Sequence(List<Tree> elements) implements Tree {

        public Sequence {
            elements = List.copyOf(elements);
        }
    }

    /// A fixed-length list of values that may have different types.
    record Tuple(List<Tree> elements) implements Tree {

        public Tuple {
            elements = List.copyOf(elements);
        }
    }

    /// A set of values.
    ///
    /// @param elements the distinct elements, in canonical order
    record Group(List<Tree> elements) implements Tree {

        public Group {
            elements = List.copyOf(elements);
        }
    }

    /// A map from values to values.
    ///
    /// @param entries one entry per key, in canonical key order
    record Table(List<Entry> entries) implements Tree {

        public Table {
            entries = List.copyOf(entries);
        }
    }

    /// A key and its value.
    record Entry(Tree key, Tree value) {}

    /// A value of an unsupported class, represented only by its `toString`.
    record Opaque(String text) implements Tree {}
}

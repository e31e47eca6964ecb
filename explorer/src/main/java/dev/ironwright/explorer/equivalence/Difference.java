package dev.ironwright.explorer.equivalence;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/// How the value of an expression can differ between two runs that start from equal states.
///
/// @param elements what is known about the elements or keys whose order differs
record Difference(Kind kind, Elements elements) {

    static final Difference HIDDEN_VALUE = new Difference(Kind.HIDDEN_VALUE, Elements.UNKNOWN);
    static final Difference COMPARATOR = new Difference(Kind.COMPARATOR, Elements.UNKNOWN);
    static final Difference TEXT = new Difference(Kind.TEXT, Elements.UNKNOWN);

    enum Kind {
        /// Equal sets or maps that iterate in different orders.
        ORDER,
        /// Lists or streams that are permutations of each other, and therefore not equal.
        PERMUTATION,
        /// Equal containers that hold a difference in `ORDER`, at any depth.
        NESTED_ORDER,
        /// Equal sets or maps that search with different comparators, or one with `equals`.
        COMPARATOR,
        /// Different values of a field that `equals` ignores.
        HIDDEN_VALUE,
        /// Different strings that were printed from equal objects.
        TEXT
    }

    /// Sorting and removing duplicates both keep the first of several tied elements. They
    /// hide the order only if tied elements are interchangeable.
    enum Elements {
        /// Elements that compare as 0 or are equal are interchangeable.
        TOTALLY_ORDERED,
        /// Equal elements are interchangeable, or there are none.
        SAFE_TO_DEDUPLICATE,
        UNKNOWN;

        private static final Set<Class<?>> SCALARS =
                Set.of(
                        Boolean.class,
                        Byte.class,
                        Character.class,
                        Short.class,
                        Integer.class,
                        Long.class,
                        Float.class,
                        Double.class,
                        BigInteger.class,
                        String.class,
                        HostId.class);

        static boolean isScalar(Class<?> type) {
            return type.isPrimitive()
                    || SCALARS.contains(type)
                    || Enum.class.isAssignableFrom(type);
        }

        /// Classifies arbitrary instances of a type.
        static Elements ofType(Class<?> type) {
            if (isScalar(type)) {
                return TOTALLY_ORDERED;
            }
            return consistsOfScalars(type, new HashSet<>()) ? SAFE_TO_DEDUPLICATE : UNKNOWN;
        }

        private static boolean consistsOfScalars(Class<?> type, Set<Class<?>> visitedTypes) {
            if (isScalar(type) || !visitedTypes.add(type)) {
                return true;
            }
            if (type.isInterface() && type.isSealed()) {
                return Arrays.stream(type.getPermittedSubclasses())
                        .allMatch(subtype -> consistsOfScalars(subtype, visitedTypes));
            }
            return type.isRecord()
                    && RecordMemberInspector.hasDefaultMembers(type)
                    && Records.components(type).stream()
                            .allMatch(it -> consistsOfScalars(it.getType(), visitedTypes));
        }
    }

    Difference as(Kind newKind) {
        return new Difference(newKind, elements);
    }

    boolean concernsContainers() {
        return kind != Kind.HIDDEN_VALUE && kind != Kind.TEXT;
    }
}

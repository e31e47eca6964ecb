package dev.ironwright.reports.suspects;

import dev.ironwright.protocols.HostId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A test of one or two terms. It is false at a step at which one of them is undefined.
///
/// @param right a [Term], or a constant
record Condition(Term left, Relation relation, Object right) {
    enum Relation {
        IS_TRUE("%s"),
        IS_FALSE("!%s"),
        IS_EMPTY("%s is empty"),
        IS_NOT_EMPTY("%s is not empty"),
        EQUAL("%s == %s"),
        UNEQUAL("%s != %s"),
        LESS("%s < %s"),
        GREATER("%s > %s"),
        AT_MOST("%s <= %s"),
        AT_LEAST("%s >= %s"),
        NOT_SUCCESSOR("%s != %s + 1"),
        NOT_SUPERSET("%s does not include %s"),
        NOT_SUBSET("%2$s does not include %1$s"),
        CONTAINS("%s contains %s"),
        LACKS("%s does not contain %s");

        private final String format;

        Relation(String format) {
            this.format = format;
        }

        boolean holds(Object left, Object right) {
            return switch (this) {
                case IS_TRUE -> left instanceof Boolean flag && flag;
                case IS_FALSE -> left instanceof Boolean flag && !flag;
                case IS_EMPTY -> isEmpty(left);
                case IS_NOT_EMPTY -> !isEmpty(left);
                case EQUAL -> left.equals(right);
                case UNEQUAL -> !left.equals(right);
                case LESS -> Comparisons.compare(left, right) == -1;
                case GREATER -> Comparisons.compare(left, right) == 1;
                case AT_MOST -> Comparisons.compare(left, right) <= 0;
                case AT_LEAST -> Comparisons.compare(right, left) <= 0;
                case NOT_SUCCESSOR ->
                        !(left instanceof Number x
                                && right instanceof Number y
                                && x.longValue() == y.longValue() + 1);
                case NOT_SUPERSET -> !Comparisons.includes(left, right);
                case NOT_SUBSET -> !Comparisons.includes(right, left);
                case CONTAINS -> left instanceof Set<?> set && Comparisons.contains(set, right);
                case LACKS -> left instanceof Set<?> set && !Comparisons.contains(set, right);
            };
        }

        private static boolean isEmpty(Object value) {
            return value instanceof Collection<?> elements && elements.isEmpty()
                    || value instanceof Map<?, ?> map && map.isEmpty()
                    || value instanceof Optional<?> optional && optional.isEmpty();
        }
    }

    /// The right side of a relation that needs none.
    private static final Object NOTHING = "";

    boolean holdsAt(LocalStep step) {
        var x = left.at(step);
        var y = right instanceof Term term ? term.at(step) : right;
        return x != null && y != null && relation.holds(x, y);
    }

    @Nullable Term rightTerm() {
        return right instanceof Term term ? term : null;
    }

    String text() {
        return relation.format.formatted(left.text, right instanceof Term term ? term.text : right);
    }

    /// Returns the conditions over these terms that hold at a step.
    static List<Condition> trueAt(LocalStep step, List<Term> terms) {
        var conditions = new ArrayList<Condition>();
        for (int i = 0; i < terms.size(); i++) {
            var left = terms.get(i);
            addTests(left, left.at(step), conditions);
            for (int j = 0; j < terms.size(); j++) {
                var right = terms.get(j);
                var x = left.at(step);
                var y = right.at(step);
                if (i == j || x == null || y == null) {
                    continue;
                }
                if (!right.isOutput && mayContain(x, y)) {
                    conditions.add(new Condition(left, Relation.CONTAINS, right));
                    conditions.add(new Condition(left, Relation.LACKS, right));
                }
                // Each pair is compared once, with a result on the left.
                if (left.isOutput == right.isOutput ? i > j : left.isOutput) {
                    for (var relation : relationsOf(left, right, x, y)) {
                        conditions.add(new Condition(left, relation, right));
                    }
                }
            }
        }
        conditions.removeIf(it -> !it.holdsAt(step));
        return conditions;
    }

    private static void addTests(Term term, @Nullable Object value, List<Condition> conditions) {
        switch (value) {
            case Boolean flag ->
                    conditions.add(
                            new Condition(
                                    term, flag ? Relation.IS_TRUE : Relation.IS_FALSE, NOTHING));
            case Enum<?> constant -> {
                conditions.add(new Condition(term, Relation.EQUAL, constant));
                for (var other : constant.getDeclaringClass().getEnumConstants()) {
                    conditions.add(new Condition(term, Relation.UNEQUAL, other));
                }
            }
            case Integer size when term.isSize() -> {
                if (size > 0) {
                    conditions.add(new Condition(term, Relation.LESS, size + 1));
                }
            }
            case Integer _, Long _ -> {
                Object zero = value instanceof Long ? (Object) 0L : (Object) 0;
                conditions.add(new Condition(term, Relation.EQUAL, zero));
                conditions.add(new Condition(term, Relation.UNEQUAL, zero));
            }
            case Optional<?> _, Collection<?> _, Map<?, ?> _ -> {
                conditions.add(new Condition(term, Relation.IS_EMPTY, NOTHING));
                conditions.add(new Condition(term, Relation.IS_NOT_EMPTY, NOTHING));
            }
            case null, default -> {}
        }
    }

    private static boolean mayContain(Object whole, Object element) {
        return whole instanceof Set<?> set
                && (set.isEmpty()
                        ? element instanceof HostId
                        : element.getClass().isInstance(set.iterator().next()));
    }

    private static List<Relation> relationsOf(Term left, Term right, Object x, Object y) {
        if (!haveSameType(x, y)) {
            return List.of();
        }
        if (x instanceof Boolean) {
            return left.isOutput ? List.of(Relation.UNEQUAL) : List.of();
        }
        var relations = new ArrayList<>(List.of(Relation.UNEQUAL, Relation.EQUAL));
        if (Comparisons.compare(x, y) != Comparisons.UNORDERED && left.depth + right.depth > 0) {
            relations.addAll(
                    List.of(Relation.LESS, Relation.GREATER, Relation.AT_MOST, Relation.AT_LEAST));
        }
        if (x instanceof Integer || x instanceof Long) {
            relations.add(Relation.NOT_SUCCESSOR);
        }
        if (x instanceof Collection<?>) {
            relations.addAll(List.of(Relation.NOT_SUPERSET, Relation.NOT_SUBSET));
        }
        return List.copyOf(relations);
    }

    private static boolean haveSameType(Object x, Object y) {
        if (x instanceof Collection<?> xs && y instanceof Collection<?> ys) {
            return typeOf(x) == typeOf(y)
                    && (xs.isEmpty()
                            || ys.isEmpty()
                            || typeOf(xs.iterator().next()) == typeOf(ys.iterator().next()));
        }
        return typeOf(x) == typeOf(y);
    }

    private static Class<?> typeOf(@Nullable Object value) {
        return switch (value) {
            case null -> Void.class;
            case Set<?> _ -> Set.class;
            case List<?> _ -> List.class;
            case Map<?, ?> _ -> Map.class;
            default -> value.getClass();
        };
    }
}

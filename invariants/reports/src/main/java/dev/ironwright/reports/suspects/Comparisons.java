package dev.ironwright.reports.suspects;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;

/// Compares values of any type, without calling a model's comparators.
final class Comparisons {
    /// The result of [#compare] for values that have no order.
    static final int UNORDERED = 2;

    private Comparisons() {}

    /// Returns -1, 0, 1 or [#UNORDERED]. Records are ordered by their leading numbers, as ballots
    /// and timestamps are.
    static int compare(@Nullable Object left, @Nullable Object right) {
        if (left instanceof Number x && right instanceof Number y) {
            return x instanceof Double || x instanceof Float
                    ? Integer.signum(Double.compare(x.doubleValue(), y.doubleValue()))
                    : Integer.signum(Long.compare(x.longValue(), y.longValue()));
        }
        if (left instanceof HostId x && right instanceof HostId y) {
            return Integer.signum(x.compareTo(y));
        }
        if (!(left instanceof Record) || right == null || left.getClass() != right.getClass()) {
            return UNORDERED;
        }
        for (var field : Records.components(left.getClass())) {
            int order = compare(Records.get(field, left), Records.get(field, right));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    /// Returns an element that no later one exceeds, or null if there are none or they are hosts.
    static @Nullable Object max(Collection<?> values) {
        Object max = null;
        for (var value : values) {
            if (value instanceof HostId) {
                return null;
            }
            max = max == null || compare(value, max) == 1 ? value : max;
        }
        return max;
    }

    /// Unlike the method of a sorted set, accepts a value of any type.
    static boolean contains(Collection<?> values, Object value) {
        for (var each : values) {
            if (value.equals(each)) {
                return true;
            }
        }
        return false;
    }

    /// Returns true if `part` is a prefix of a list, or a subset of another collection.
    static boolean includes(Object whole, Object part) {
        if (whole instanceof List<?> list && part instanceof List<?> prefix) {
            return prefix.size() <= list.size() && list.subList(0, prefix.size()).equals(prefix);
        }
        return whole instanceof Collection<?> all
                && part instanceof Collection<?> some
                && some.stream().allMatch(it -> contains(all, it));
    }
}

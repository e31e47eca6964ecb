package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Supports the loops that the loader generates for a model's stream pipelines.
@SuppressWarnings("ReferenceEquality")
public final class StreamLoops {
    /// The minimum or maximum before the first element.
    public static final Object NO_ELEMENT = new Object();

    private static final List<Object> EMPTY_RESULT = Stream.empty().toList();
    private static final Class<?> LIST = List.of().getClass();
    private static final Class<?> SHORT_LIST = List.of(1).getClass();
    private static final Class<?> SET = Set.of().getClass();
    private static final Class<?> SHORT_SET = Set.of(1).getClass();

    private StreamLoops() {}

    /// Returns true if a collection is known to be immutable and to iterate like its stream.
    public static boolean supports(Collection<?> source) {
        var type = source.getClass();
        return type == LIST
                || type == SHORT_LIST
                || type == CompactSet.class
                || type == SET
                || type == SHORT_SET;
    }

    /// Adds an element to a buffer, which is null while it is empty, and returns the buffer.
    public static List<@Nullable Object> add(
            @Nullable List<@Nullable Object> buffer, @Nullable Object element) {
        List<@Nullable Object> elements =
                buffer != null ? buffer : new ArrayList<@Nullable Object>(4);
        elements.add(element);
        return elements;
    }

    /// Returns the kind of list that [Stream#toList] does, which allows null.
    public static List<?> toList(@Nullable List<?> buffer) {
        return buffer == null ? EMPTY_RESULT : buffer.stream().toList();
    }

    public static Object min(Object best, Object element, Comparator<Object> order) {
        return best != NO_ELEMENT && order.compare(best, element) <= 0 ? best : element;
    }

    public static Object max(Object best, Object element, Comparator<Object> order) {
        return best != NO_ELEMENT && order.compare(best, element) >= 0 ? best : element;
    }

    public static Optional<Object> toOptional(Object best) {
        return best == NO_ELEMENT ? Optional.empty() : Optional.of(best);
    }
}

package dev.ironwright.reports.suspects;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;

/// A value that the steps of one action read or write, such as `in.ballot` or `next.log.size`.
final class Term {
    private static final Object UNDEFINED = new Object();
    private static final String SIZE = ".size";

    final String text;

    /// The name of the innermost field.
    final String field;

    /// Whether the value is a result of the step.
    final boolean isOutput;

    /// The number of selections, which is 0 for `in` and 1 for `in.ballot`.
    final int depth;

    /// The text of the same value before the step; equal to [#text] if there is none.
    final String textBefore;

    private final Function<LocalStep, @Nullable Object> getter;

    /// The values at the stored steps, which only the thread of the analysis reads.
    private @Nullable Object[] cache = {};

    /// Computes a part of a value, or null if it does not exist.
    interface Selector {
        @Nullable Object select(Object whole, LocalStep step);
    }

    private Term(
            String text,
            String textBefore,
            String field,
            boolean isOutput,
            int depth,
            Function<LocalStep, @Nullable Object> getter) {
        this.text = text;
        this.textBefore = textBefore;
        this.field = field;
        this.isOutput = isOutput;
        this.depth = depth;
        this.getter = getter;
    }

    static Term input(String text, String field, Function<LocalStep, @Nullable Object> getter) {
        return new Term(text, text, field, false, 0, getter);
    }

    static Term output(
            String text, String textBefore, Function<LocalStep, @Nullable Object> getter) {
        return new Term(text, textBefore, "", true, 0, getter);
    }

    Term part(String suffix, String partField, Selector selector) {
        return new Term(
                text + suffix,
                textBefore + suffix,
                partField,
                isOutput,
                depth + 1,
                step -> {
                    var whole = at(step);
                    return whole == null ? null : selector.select(whole, step);
                });
    }

    /// Returns the size of a collection or a map.
    Term size() {
        return part(
                SIZE,
                field + SIZE,
                (whole, _) ->
                        switch (whole) {
                            case Map<?, ?> map -> map.size();
                            case Collection<?> elements -> elements.size();
                            default -> null;
                        });
    }

    boolean isSize() {
        return field.endsWith(SIZE);
    }

    /// Returns the value at a step of this term's action, or null if it is undefined there.
    @SuppressWarnings("ReferenceEquality")
    @Nullable Object at(LocalStep step) {
        int index = step.indexInAction();
        if (index == LocalStep.NOT_STORED) {
            return getter.apply(step);
        }
        if (index >= cache.length) {
            cache = Arrays.copyOf(cache, 2 * index + 8);
        }
        if (cache[index] == null) {
            var value = getter.apply(step);
            cache[index] = value == null ? UNDEFINED : value;
        }
        return cache[index] == UNDEFINED ? null : cache[index];
    }
}

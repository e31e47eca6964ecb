package dev.ironwright.reports.explain;

import org.jspecify.annotations.Nullable;

/// The methods that an instrumented model calls. Outside a recording they have no effect.
/// A *handle* identifies an evaluation that has begun.

public final class ExplanationProbes {
    static final ScopedValue<Recording> RECORDING = ScopedValue.newInstance();

    private ExplanationProbes() {}

    private static boolean isRecording() {
        return RECORDING.isBound() && !RECORDING.get().isFormatting();
    }

    /// Begins an expression, and returns its handle.
    public static @Nullable Object begin(int site) {
        return enter(site, null);
    }

    /// Begins a method, lambda or iteration, and returns its handle.
    public static @Nullable Object enter(
            int site, @Nullable Object creator, @Nullable Object... variables) {
        return isRecording() ? RECORDING.get().begin(site, creator, variables) : null;
    }

    public static void exit(@Nullable Object handle) {
        if (handle instanceof Evaluation evaluation) {
            RECORDING.get().end(evaluation);
        }
    }

    /// Records that a statement or branch was reached. Returns a number to switch on.
    public static int reach(int site) {
        exit(begin(site));
        return site;
    }

    /// Records the result of a method or lambda that is a predicate.
    public static boolean result(@Nullable Object handle, boolean value) {
        if (handle instanceof Evaluation evaluation) {
            evaluation.result = value;
        }
        return value;
    }

    /// Ends an `instanceof` test, which is false unless [#match] follows.
    public static <T extends @Nullable Object> T test(@Nullable Object handle, T subject) {
        end(handle, false);
        return subject;
    }

    public static boolean match(int site) {
        if (isRecording()) {
            RECORDING.get().match(site);
        }
        return true;
    }

    public static <T extends @Nullable Object> T object(@Nullable Object handle, T value) {
        end(handle, value);
        return value;
    }

    public static boolean primitive(@Nullable Object handle, boolean value) {
        end(handle, value);
        return value;
    }

    public static byte primitive(@Nullable Object handle, byte value) {
        end(handle, value);
        return value;
    }

    public static short primitive(@Nullable Object handle, short value) {
        end(handle, value);
        return value;
    }

    public static char primitive(@Nullable Object handle, char value) {
        end(handle, value);
        return value;
    }

    public static int primitive(@Nullable Object handle, int value) {
        end(handle, value);
        return value;
    }

    public static long primitive(@Nullable Object handle, long value) {
        end(handle, value);
        return value;
    }

    public static float primitive(@Nullable Object handle, float value) {
        end(handle, value);
        return value;
    }

    public static double primitive(@Nullable Object handle, double value) {
        end(handle, value);
        return value;
    }

    public static void end(@Nullable Object handle, @Nullable Object value) {
        if (handle instanceof Evaluation evaluation) {
            RECORDING.get().end(evaluation, value);
        }
    }
}

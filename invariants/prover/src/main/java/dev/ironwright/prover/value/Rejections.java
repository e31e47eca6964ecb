package dev.ironwright.prover.value;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;

/// Lets a translation continue after unsupported constructs, so that one run can list them all.
/// The formulas of such a translation are meaningless, and never reach the solver.
public final class Rejections {
    /// Ends the recovery in deeply nested code, where it could take exponential time.
    private static final int MAX_RECOVERIES = 20_000;

    private static final ScopedValue<List<UnsupportedConstructException>> COLLECTED =
            ScopedValue.newInstance();

    private Rejections() {}

    /// Runs a translation, and adds its rejections to a list, with repetitions.
    public static void collect(
            List<UnsupportedConstructException> rejections, Runnable translation) {
        ScopedValue.where(COLLECTED, rejections).run(translation);
    }

    public static boolean areCollected() {
        return COLLECTED.isBound();
    }

    /// Returns the rejections so far.
    public static List<UnsupportedConstructException> collected() {
        return COLLECTED.orElse(List.of());
    }

    /// Runs an evaluation. Within [#collect], a rejection is recorded and the substitute is used.
    ///
    /// A value of a form that the translator does not expect is a rejection too, so that the user
    /// gets its line.
    public static <T> T recover(Supplier<T> evaluation, Supplier<T> substitute) {
        try {
            return evaluation.get();
        } catch (UnsupportedConstructException e) {
            if (!areCollected() || collected().size() >= MAX_RECOVERIES) {
                throw e;
            }
            collected().add(e);
            return substitute.get();
        } catch (ClassCastException
                | IndexOutOfBoundsException
                | NoSuchElementException
                | NullPointerException e) {
            if (areCollected()) {
                return substitute.get(); // An earlier substitute may be the cause.
            }
            var rejection = new UnsupportedConstructException("this combination of constructs");
            rejection.initCause(e);
            throw rejection;
        }
    }

    /// Rejects a declaration, such as a field. Within [#collect], only its first use is recorded.
    static Value rejectOnce(UnsupportedConstructException rejection) {
        if (!areCollected()) {
            throw rejection;
        }
        if (collected().stream().noneMatch(it -> it.construct().equals(rejection.construct()))) {
            collected().add(rejection);
        }
        return Value.Marker.UNDEFINED;
    }
}

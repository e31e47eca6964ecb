package dev.ironwright.invariants.prover.value;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// The state that all symbolic evaluation of one proof shares. It is bound to the current thread,
/// because collections evaluate their elements lazily.
public final class Translation {
    private static final ScopedValue<Translation> CURRENT = ScopedValue.newInstance();

    private final List<String> strings = new ArrayList<>();
    private final Set<Object> searchedLoops = new HashSet<>();
    private final Failures failures = new Failures();
    private final Runnable deadlineCheck;
    private int approximationCount;
    private Optional<UnsupportedConstructException> nullEscape = Optional.empty();

    private Translation(Runnable deadlineCheck) {
        this.deadlineCheck = deadlineCheck;
    }

    /// Runs a task that evaluates symbolic values.
    ///
    /// @param deadlineCheck is called often, and throws to abort the task
    public static <T> T run(Runnable deadlineCheck, Supplier<T> task) {
        return ScopedValue.where(CURRENT, new Translation(deadlineCheck)).call(task::get);
    }

    public static void checkDeadline() {
        CURRENT.get().deadlineCheck.run();
    }

    static Failures failures() {
        return CURRENT.get().failures;
    }

    /// Returns the number that represents a string.
    public static long idOf(String text) {
        var knownStrings = CURRENT.get().strings;
        if (!knownStrings.contains(text)) {
            knownStrings.add(text);
        }
        return knownStrings.indexOf(text);
    }

    /// Returns the string that a number represents, if any.
    public static Optional<String> stringOf(long id) {
        var knownStrings = CURRENT.get().strings;
        return 0 <= id && id < knownStrings.size()
                ? Optional.of(knownStrings.get((int) id))
                : Optional.empty();
    }

    /// Records that a loop with an early exit has been evaluated without unrolling, which
    /// over-approximates its results and exceptions.
    public static void noteSearchedLoop(Object loop) {
        CURRENT.get().searchedLoops.add(loop);
    }

    /// Returns false for a loop that must stay approximate even where its length is known. A claim
    /// could otherwise be proved in a weaker form than the one in which it is assumed.
    public static boolean mayUnroll(Object loop) {
        return !CURRENT.get().searchedLoops.contains(loop);
    }

    /// Records that "some element" has been substituted for one that Java determines by order.
    static void noteApproximation() {
        CURRENT.get().approximationCount++;
    }

    /// Returns a count that changes whenever an evaluation admits results that Java may not have.
    public static int approximationCount() {
        return CURRENT.get().approximationCount;
    }

    /// Records a place where null counts as an exception, although Java may pass it on.
    public static void noteNullEscape(UnsupportedConstructException explanation) {
        CURRENT.get().nullEscape = nullEscape().or(() -> Optional.of(explanation));
    }

    /// Returns the first such place, which may explain a difference from the compiled model.
    public static Optional<UnsupportedConstructException> nullEscape() {
        return CURRENT.get().nullEscape;
    }
}

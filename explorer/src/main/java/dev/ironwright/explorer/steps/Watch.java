package dev.ironwright.explorer.steps;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;

/// Records the call into model code that one thread is executing, so that a [Watchdog] can
/// report a call that hangs.
public final class Watch {

    /// A call into model code that is in progress.
    sealed interface Call {}

    /// A call of an action, or of the step constraints on its result.
    record StepCall(boolean constraints, Action<?> action, Object state, Local at)
            implements Call {}

    /// A call of a method of a claim or of other model code.
    record MethodCall(Class<?> type, String method) implements Call {}

    /// A call whose site the caller computes if it hangs.
    record SiteCall(Supplier<Mistake.Site> site) implements Call {}

    private static final int MIDDLE = 32;

    private final Thread thread = Thread.currentThread();

    /// Only the middle element is used, so that threads do not write to the same cache line.
    private final AtomicReferenceArray<@Nullable Call> runningCalls =
            new AtomicReferenceArray<>(2 * MIDDLE);

    private final StepTimer timer = new StepTimer();

    private final Watchdog watchdog;

    Watch(Watchdog watchdog) {
        this.watchdog = watchdog;
    }

    /// Records that a method of a claim or of other model code starts.
    public void enter(Class<?> type, String method) {
        enter(new MethodCall(type, method));
    }

    void enter(Call call) {
        watchdog.abortIfRequested();
        runningCalls.setRelease(MIDDLE, call);
    }

    /// Records that the call has ended.
    public void leave() {
        runningCalls.setRelease(MIDDLE, null);
    }

    Thread thread() {
        return thread;
    }

    /// Returns the call that has been running for longer than this, if any.
    Optional<Call> hanging(long nanos) {
        return Optional.ofNullable(runningCalls.get(MIDDLE))
                .filter(it -> timer.hasExceeded(it, thread, nanos));
    }
}

package dev.ironwright.explorer.steps;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Local;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// Records the call into model code that one thread is executing, so that another thread can
/// report a call that hangs.
public final class Watch {

    /// The kinds of model code.
    enum Code {
        STEP,
        STEP_CONSTRAINT,
        OTHER
    }

    /// A call in progress.
    ///
    /// @param subject the action, or the class that declares the method
    /// @param detail the state on which the action runs, or the name of the method
    /// @param at the context of the action
    record Call(Code code, Object subject, Object detail, @Nullable Local at) {}

    private static final int MIDDLE = 32;

    private final Thread thread = Thread.currentThread();

    /// Only the middle element is used, so that threads do not write to the same cache line.
    private final AtomicReferenceArray<@Nullable Call> running =
            new AtomicReferenceArray<>(2 * MIDDLE);

    private final StepTimer timer = new StepTimer();

    Watch() {}

    /// Records that a method of a claim or of other model code starts.
    public void enter(Class<?> type, String method) {
        running.setRelease(MIDDLE, new Call(Code.OTHER, type, method, null));
    }

    void enter(Code code, Action<?> action, Object state, Local at) {
        running.setRelease(MIDDLE, new Call(code, action, state, at));
    }

    /// Records that the call has ended.
    public void leave() {
        running.setRelease(MIDDLE, null);
    }

    Thread thread() {
        return thread;
    }

    /// Returns the call that has been running for longer than this, if any.
    Optional<Call> hanging(long nanos) {
        return Optional.ofNullable(running.get(MIDDLE))
                .filter(it -> timer.hasExceeded(it, thread, nanos));
    }
}

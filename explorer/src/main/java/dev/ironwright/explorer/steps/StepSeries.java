package dev.ironwright.explorer.steps;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.VarHandle;

/// Calls of several actions by one thread on one state. Unlike [ModelInvoker#invoke], they allocate
/// nothing, which matters where most actions are disabled. Each call has its own timeout.
public final class StepSeries {
    private final ModelInvoker invoker;
    private final Object state;
    private final Local localContext;

    // Written by the calling thread, and polled by the watchdog.
    private @Nullable Action<?> runningAction;
    private int callCount;

    // The call that the watchdog has seen last.
    private Watch.@Nullable ModelCall observedCall;
    private int observedCount;

    private StepSeries(ModelInvoker invoker, Object state, Local localContext) {
        this.invoker = invoker;
        this.state = state;
        this.localContext = localContext;
    }

    /// Starts a series on the current thread, which ends the previous one.
    public static StepSeries start(ModelInvoker invoker, Object state, Local localContext) {
        var series = new StepSeries(invoker, state, localContext);
        invoker.watch().enter(series);
        return series;
    }

    /// See [ModelInvoker#invoke(Action, Object, Object, Local)].
    public Outcome<?> invoke(Action<?> action, Object input) {
        invoker.abortIfRequested();
        callCount++;
        runningAction = action;
        VarHandle.releaseFence();
        try {
            return invoker.evaluate(action, state, input, localContext);
        } finally {
            runningAction = null;
        }
    }

    /// Returns the running call, as the same object for as long as it runs, or null.
    synchronized Watch.@Nullable ModelCall runningCall() {
        var action = runningAction;
        if (action != null && observedCount != callCount) {
            observedCount = callCount;
            observedCall = new Watch.StepCall(false, action, state, localContext);
        }
        return action == null ? null : observedCall;
    }
}

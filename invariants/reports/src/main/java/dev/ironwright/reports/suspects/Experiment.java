package dev.ironwright.reports.suspects;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;

import java.util.OptionalInt;
import java.util.stream.IntStream;

/// Forbids an action, or one of its branches, whenever a condition holds. This class is thread-safe.
public final class Experiment {
    private final StepReader reader;
    private final Guard guard;
    private final String sentence;

    Experiment(StepReader reader, Guard guard, String sentence) {
        this.reader = reader;
        this.guard = guard;
        this.sentence = sentence;
    }

    /// Returns the result without a full stop, as in `No violation remains if OnAccept is not taken
    /// when in.ballot < self.promised`.
    public String sentence() {
        return sentence;
    }

    /// Returns true if the experiment forbids a step of any execution of the same instance.
    public boolean forbids(GlobalState before, Trace.Transition transition) {
        var action =
                switch (transition.step()) {
                    case Step.Taken it -> it.action().getClass();
                    case Step.Shared it -> it.action().getClass();
                    case Step.Environmental it -> it.getClass();
                };
        if (action != guard.action()) {
            return false;
        }
        // The transition remains possible if any partner host allows it.
        var steps = reader.of(before, transition);
        return !steps.isEmpty() && steps.stream().allMatch(guard::forbids);
    }

    /// Returns the index of the state after the first forbidden step, if there is one.
    public OptionalInt firstForbidden(Trace trace) {
        return IntStream.range(1, trace.length())
                .filter(i -> forbids(trace.stateAt(i - 1), trace.transitions().get(i - 1)))
                .findFirst();
    }

    @Override
    public String toString() {
        return sentence;
    }
}

package dev.ironwright.explorer;

import com.google.common.collect.ImmutableList;

import java.util.List;
import java.util.stream.Stream;

/// A finite execution of a protocol: an initial state followed by a sequence of transitions.
public record Trace(GlobalState initial, List<Transition> transitions) {

    /// One step of a trace and the resulting state.
    public record Transition(Step step, GlobalState after) {}

    public Trace {
        transitions = AppendOnlyList.copyOf(transitions);
    }

    /// Returns the number of states, which is one more than the number of steps.
    public int length() {
        return transitions.size() + 1;
    }

    /// Returns all states, starting with the initial state.
    public List<GlobalState> states() {
        return Stream.concat(Stream.of(initial), transitions.stream().map(Transition::after))
                .collect(ImmutableList.toImmutableList());
    }

    public GlobalState last() {
        return transitions.isEmpty() ? initial : transitions.getLast().after();
    }

    /// Returns this trace extended by one transition.
    public Trace then(Transition nextTransition) {
        return new Trace(
                initial,
                AppendOnlyList.<Transition>copyOf(transitions).withAppended(nextTransition));
    }

    /// Returns the state after the given number of steps.
    public GlobalState stateAt(int index) {
        return index == 0 ? initial : transitions.get(index - 1).after();
    }
}

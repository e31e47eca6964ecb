package dev.ironwright.invariants.conform;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableSet;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Trace.Transition;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// An immutable snapshot of the most recently replayed log steps, from which global states and
/// traces can be reconstructed.
public final class RecentSteps {

    private final KnownHosts everybody;
    private final Set<Integer> logged;
    private final SystemState begin;
    private final List<Past> steps;
    private final long leftOut;

    /// A replayed step of a host, and the host's state after it.
    ///
    /// @param time the host's timestamp, in milliseconds since the epoch
    record Past(int host, Step.Taken step, Object next, long time) {}

    /// @param logged the places of the hosts that write a log
    /// @param begin the state before the first of the steps; nobody changes it any more
    /// @param leftOut how many steps came before them
    RecentSteps(
            KnownHosts everybody,
            Set<Integer> logged,
            SystemState begin,
            List<Past> steps,
            long leftOut) {
        this.everybody = everybody;
        this.logged = ImmutableSet.copyOf(logged);
        this.begin = begin;
        this.steps = List.copyOf(steps);
        this.leftOut = leftOut;
    }

    /// The model with all hosts that are in these states.
    public Instance instance() {
        return everybody.whole();
    }

    public int size() {
        return steps.size();
    }

    /// How many steps came before these.
    public long leftOut() {
        return leftOut;
    }

    /// When a step was taken, by its host's clock: milliseconds since 1970.
    ///
    /// @param step its number in these, from 1
    public long time(int step) {
        return steps.get(step - 1).time;
    }

    /// What a step was.
    ///
    /// @param step its number in these, from 1
    public Step.Taken step(int step) {
        return steps.get(step - 1).step;
    }

    /// Some of the steps with the states of the hosts that write a log. Of the network there is only what
    /// the first state lacks to let them happen, each packet once, so that it can be drawn often.
    ///
    /// @param shown the numbers of the steps, from 1, in order
    public Trace outline(List<Integer> shown) {
        var states = new ArrayList<>(begin.states());
        var first = state(states, received(shown));
        var transitions = new ArrayList<Transition>();
        int done = 0;
        for (int number : shown) {
            steps.subList(done, number).forEach(each -> states.set(each.host, each.next));
            done = number;
            transitions.add(new Transition(step(number), state(states, List.of())));
        }
        return new Trace(first, transitions);
    }

    private GlobalState state(List<Object> states, List<Packet<?>> network) {
        var hosts = everybody.instance().hosts();
        return new GlobalState(
                logged.stream()
                        .<At<?>>map(host -> new At<>(hosts.get(host), states.get(host)))
                        .toList(),
                network,
                Optional.empty(),
                Optional.empty());
    }

    /// The packets that these steps received, but none of them sent.
    private List<Packet<?>> received(List<Integer> shown) {
        var sent = HashMultiset.<Packet<?>>create();
        var others = new ArrayList<Packet<?>>();
        for (int number : shown) {
            step(number).received().filter(packet -> !sent.remove(packet)).ifPresent(others::add);
            sent.addAll(step(number).sent());
        }
        return others;
    }

    /// All steps with the whole states.
    public Trace trace() {
        return to(steps.size(), steps.size());
    }

    /// The way to a moment.
    ///
    /// @param last the number of its step, from 1; 0 is the state before all
    /// @param most so many steps before it at most
    public Trace to(int last, int most) {
        var state = begin.copy();
        int first = Math.max(0, last - most);
        steps.subList(0, first).forEach(state::take);
        var before = state.value(everybody);
        var transitions = new ArrayList<Transition>();
        for (var each : steps.subList(first, last)) {
            state.take(each);
            transitions.add(new Transition(each.step, state.value(everybody)));
        }
        return new Trace(before, transitions);
    }
}

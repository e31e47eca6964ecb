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

    private final KnownHosts knownHosts;
    private final Set<Integer> loggedHosts;
    private final SystemState initialState;
    private final List<ReplayedStep> steps;
    private final long earlierSteps;

    /// A replayed step of a host, and the host's state after it.
    ///
    /// @param time the host's timestamp, in milliseconds since the epoch
    record ReplayedStep(int host, Step.Taken step, Object next, long time) {}

    /// @param loggedHosts the indices of the hosts that write a log
    /// @param initialState the state before the first step, which must not be modified afterwards
    /// @param earlierSteps the number of earlier steps that are not included
    RecentSteps(
            KnownHosts knownHosts,
            Set<Integer> loggedHosts,
            SystemState initialState,
            List<ReplayedStep> steps,
            long earlierSteps) {
        this.knownHosts = knownHosts;
        this.loggedHosts = ImmutableSet.copyOf(loggedHosts);
        this.initialState = initialState;
        this.steps = List.copyOf(steps);
        this.earlierSteps = earlierSteps;
    }

    /// Returns the model instance, extended with the external clients.
    public Instance instance() {
        return knownHosts.whole();
    }

    public int size() {
        return steps.size();
    }

    /// Returns the number of earlier steps that are not included.
    public long leftOut() {
        return earlierSteps;
    }

    /// Returns the timestamp of a step, in milliseconds since the epoch.
    ///
    /// @param step the one-based position of the step
    public long time(int step) {
        return steps.get(step - 1).time;
    }

    /// Returns a step.
    ///
    /// @param step the one-based position of the step
    public Step.Taken step(int step) {
        return steps.get(step - 1).step;
    }

    /// Returns a trace of selected steps, which is cheap enough to draw often. Its states
    /// contain only the hosts that write a log. Only the first state has packets: those that
    /// the steps receive but do not send.
    ///
    /// @param stepNumbers the numbers of the steps, from 1, in order
    public Trace outline(List<Integer> stepNumbers) {
        var states = new ArrayList<>(initialState.states());
        var first = state(states, receivedButNotSent(stepNumbers));
        var transitions = new ArrayList<Transition>();
        int appliedSteps = 0;
        for (int number : stepNumbers) {
            steps.subList(appliedSteps, number).forEach(each -> states.set(each.host, each.next));
            appliedSteps = number;
            transitions.add(new Transition(step(number), state(states, List.of())));
        }
        return new Trace(first, transitions);
    }

    private GlobalState state(List<Object> states, List<Packet<?>> network) {
        var hosts = knownHosts.instance().hosts();
        return new GlobalState(
                loggedHosts.stream()
                        .<At<?>>map(host -> new At<>(hosts.get(host), states.get(host)))
                        .toList(),
                network,
                Optional.empty(),
                Optional.empty());
    }

    /// Returns the packets that the given steps receive but do not send.
    private List<Packet<?>> receivedButNotSent(List<Integer> stepNumbers) {
        var sent = HashMultiset.<Packet<?>>create();
        var unsentPackets = new ArrayList<Packet<?>>();
        for (int number : stepNumbers) {
            step(number)
                    .received()
                    .filter(packet -> !sent.remove(packet))
                    .ifPresent(unsentPackets::add);
            sent.addAll(step(number).sent());
        }
        return unsentPackets;
    }

    /// Returns a trace of all steps, with complete states.
    public Trace trace() {
        return to(steps.size(), steps.size());
    }

    /// Returns a trace that ends at the given step.
    ///
    /// @param last the one-based position of the step; 0 selects the state before the first
    ///   step
    /// @param maxSteps the maximum number of steps in the trace
    public Trace to(int last, int maxSteps) {
        var state = initialState.copy();
        int first = Math.max(0, last - maxSteps);
        steps.subList(0, first).forEach(state::take);
        var before = state.value(knownHosts);
        var transitions = new ArrayList<Transition>();
        for (var each : steps.subList(first, last)) {
            state.take(each);
            transitions.add(new Transition(each.step, state.value(knownHosts)));
        }
        return new Trace(before, transitions);
    }
}

package dev.ironwright.reports.intervention;

import com.google.common.base.Preconditions;
import com.google.common.base.Suppliers;
import com.google.common.collect.ListMultimap;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.scenario.BoundLifter;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.TraceTree;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/// An execution with the faults that a user has injected into it.
///
/// @param interventionsByState the interventions that apply from each state to the next
/// @param refusalFinder returns the refusals in the state with a given index; may run model code
public record ManualExecution(
        Instance instance,
        Trace trace,
        List<UserInterventions> interventionsByState,
        IntFunction<Map<Packet<?>, PacketRefusal>> refusalFinder) {

    public ManualExecution {
        interventionsByState = List.copyOf(interventionsByState);
        Preconditions.checkArgument(interventionsByState.size() == trace.length());
    }

    /// Returns an execution whose refusals are computed on demand. It is not thread-safe.
    ///
    /// @param inBoundsStepCount the number of steps before the bounds are lifted, if they are
    public static ManualExecution of(
            Instance instance,
            Trace trace,
            ListMultimap<Integer, String> directivesByState,
            OptionalInt inBoundsStepCount) {
        var states = trace.states();
        var boundedGenerator = Suppliers.memoize(() -> new SuccessorGenerator(instance));
        var liftedGenerator =
                Suppliers.memoize(() -> new SuccessorGenerator(BoundLifter.liftBounds(instance)));
        var refusalsByState = new HashMap<Integer, Map<Packet<?>, PacketRefusal>>();
        return new ManualExecution(
                instance,
                trace,
                InterventionDirectives.parseAlong(trace, directivesByState),
                stateIndex ->
                        refusalsByState.computeIfAbsent(
                                stateIndex,
                                _ ->
                                        findRefusals(
                                                instance,
                                                states.get(stateIndex),
                                                (stateIndex > inBoundsStepCount.orElse(stateIndex)
                                                                ? liftedGenerator
                                                                : boundedGenerator)
                                                        .get())));
    }

    /// Returns the execution of a scenario's own path, or of a continuation of it.
    public static ManualExecution of(Instance instance, Trace trace, Scenario scenario) {
        return of(
                instance,
                trace,
                InterventionDirectives.byStateIndex(scenario.lines()),
                scenario.stepCountWithinBounds());
    }

    private static Map<Packet<?>, PacketRefusal> findRefusals(
            Instance instance, GlobalState state, SuccessorGenerator generator) {
        try {
            return PacketRefusal.findAll(
                    instance, state, generator.successors(state), generator.disabledActions(state));
        } catch (MistakeException _) {
            return Map.of(); // A step that the execution does not take fails in this state.
        }
    }

    /// Returns the faults that start or end in a state.
    public List<FaultEvent> faultEventsAt(int stateIndex) {
        return stateIndex == 0
                ? FaultEvent.between(
                        UserInterventions.NONE, Optional.empty(), interventionsByState.getFirst())
                : FaultEvent.between(
                        interventionsByState.get(stateIndex - 1),
                        Optional.of(trace.transitions().get(stateIndex - 1).step()),
                        interventionsByState.get(stateIndex));
    }

    /// Returns true if a fault that keeps a packet from its destination begins in a state.
    public boolean interruptsAt(int stateIndex, Packet<?> packet) {
        return isInterrupted(stateIndex, packet)
                && (stateIndex == 0 || !isInterrupted(stateIndex - 1, packet));
    }

    /// Returns true if such a fault begins after the packet has been refused or left unused. The
    /// packet is then not in transit, so it neither waits nor gets lost. May run model code.
    public boolean isSettledBeforeFaultAt(int stateIndex, Packet<?> packet) {
        return interruptsAt(stateIndex, packet)
                && refusalFinder.apply(stateIndex).containsKey(packet);
    }

    private boolean isInterrupted(int stateIndex, Packet<?> packet) {
        var interventions = interventionsByState.get(stateIndex);
        return interventions.stoppedHosts().contains(packet.destination())
                || interventions.networkFaults().blockReason(packet).isPresent();
    }

    /// Returns the trace for printing, with the packets that each step read. Runs model code.
    public TraceTree toTraceTree() {
        return TraceTree.withPacketsRead(
                trace,
                instance,
                (i, packet) -> interventionsByState.get(i).blockReason(packet).isEmpty());
    }
}

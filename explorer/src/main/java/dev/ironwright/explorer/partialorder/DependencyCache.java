package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.partialorder.ConflictAnalysis.StepConflicts;

import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Caches the conflict sets and necessary enabling sets from which stubborn sets are built.
/// Shared by all workers.
final class DependencyCache {

    private final LocalGraph localGraph;
    private final ConflictAnalysis conflictAnalysis;
    private final Map<QueryKey, StepConflicts> conflictsByStep = new ConcurrentHashMap<>();
    private final Map<QueryKey, BitSet> enablingSets = new ConcurrentHashMap<>();
    private final Map<QueryKey, BitSet> stepsLeadingToSend = new ConcurrentHashMap<>();

    private record QueryKey(int hostIndex, int hostStateId, int stepOrPacketId) {}

    DependencyCache(LocalGraph localGraph, StepVisibility visibility) {
        this.localGraph = localGraph;
        conflictAnalysis = new ConflictAnalysis(localGraph, visibility);
    }

    /// Returns the conflicts of an element that is enabled in this host state.
    StepConflicts conflictsOf(int hostIndex, int hostStateId, int stepIndex) {
        return conflictsByStep.computeIfAbsent(
                new QueryKey(hostIndex, hostStateId, stepIndex),
                query ->
                        conflictAnalysis.conflictsOf(
                                query.hostIndex, query.hostStateId, query.stepOrPacketId));
    }

    /// Returns a necessary enabling set: the host's elements of which one must occur before
    /// the given element can become enabled.
    BitSet necessaryEnablingSet(int hostIndex, int hostStateId, int stepIndex) {
        return enablingSets.computeIfAbsent(
                new QueryKey(hostIndex, hostStateId, stepIndex), this::computeEnablingSet);
    }

    private BitSet computeEnablingSet(QueryKey queryKey) {
        var hostGraph = localGraph.hostGraph(queryKey.hostIndex);
        var firstSteps = new BitSet();
        hostGraph.effectiveStepsIn(queryKey.hostStateId).stream()
                .filter(e -> e != queryKey.stepOrPacketId)
                .filter(e ->
                        hostGraph.outcomesOf(queryKey.hostStateId, e).transitions().stream()
                                .anyMatch(m ->
                                        hostGraph
                                                .eventuallyEffectiveSteps(m.nextStateId())
                                                .get(queryKey.stepOrPacketId)))
                .forEach(firstSteps::set);
        return firstSteps;
    }

    /// Returns the host's elements of which one must occur for the host to send the packet.
    BitSet stepsLeadingToSend(int hostIndex, int hostStateId, int packetId) {
        return stepsLeadingToSend.computeIfAbsent(
                new QueryKey(hostIndex, hostStateId, packetId), this::computeStepsLeadingToSend);
    }

    private BitSet computeStepsLeadingToSend(QueryKey queryKey) {
        var hostGraph = localGraph.hostGraph(queryKey.hostIndex);
        var firstSteps = new BitSet();
        hostGraph.effectiveStepsIn(queryKey.hostStateId).stream()
                .filter(e ->
                        hostGraph.outcomesOf(queryKey.hostStateId, e).transitions().stream()
                                .anyMatch(
                                        m -> leadsToSending(hostGraph, m, queryKey.stepOrPacketId)))
                .forEach(firstSteps::set);
        return firstSteps;
    }

    private static boolean leadsToSending(
            HostStateGraph hostGraph, LocalStepOutcomes.LocalTransition transition, int packetId) {
        return transition.sentPacketIds().contains(packetId)
                || hostGraph.eventuallySentPackets(transition.nextStateId()).get(packetId);
    }
}

package dev.ironwright.reports.intervention;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Tests the labels of faults and clocks, and the descriptions of partitions.
class HostStatusTest {
    private static final List<HostId> HOSTS =
            IntStream.range(0, 4).mapToObj(i -> new HostId("node", i)).toList();

    private static Set<HostId> hosts(int... indices) {
        return IntStream.of(indices).mapToObj(HOSTS::get).collect(ImmutableSet.toImmutableSet());
    }

    private static List<String> labels(
            Set<HostId> down, Set<Set<HostId>> groups, UserInterventions injected) {
        var budget = new Environment.Budget(Map.of(), 0, 0, 0);
        var environment =
                new Environment(budget, down, groups, Map.of(HOSTS.getLast(), new Clock(2)));
        var states = HOSTS.stream().<At<?>>map(it -> new At<>(it, 0)).toList();
        var state =
                new GlobalState(
                        states,
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(environment));
        return HOSTS.stream()
                .map(host -> HostStatus.of(host, state, injected).labels())
                .map(it -> String.join("; ", Values.map(it, HostStatus.Label::text)))
                .toList();
    }

    @Test
    void hostInBothGroupsOfAPartitionIsNotCutOff() {
        Set<Set<HostId>> groups = ImmutableSet.of(hosts(0, 1), hosts(1, 2, 3));
        assertEquals(
                List.of("cannot reach node2, node3", "", "crashed", "cannot reach node0; clock 2"),
                labels(hosts(2), groups, UserInterventions.NONE));
        assertEquals(
                "node0 and {node2, node3} cannot reach each other",
                Step.Partition.describe(groups));
    }

    private static NetworkCuts cuts(NetworkFaults faults) {
        var states = HOSTS.stream().<At<?>>map(it -> new At<>(it, 0)).toList();
        var state =
                new GlobalState(
                        states, List.of(), Optional.empty(), Optional.empty(), Optional.empty());
        return NetworkCuts.of(state, UserInterventions.NONE.withNetworkFaults(faults));
    }

    @Test
    void partitionIsOneLineBetweenAdjacentGroups() {
        var cuts = cuts(new NetworkFaults(Set.of(), List.of(hosts(0, 1), hosts(2, 3)), Set.of()));

        assertEquals(List.of(new NetworkCuts.Line(2, -1, true)), cuts.lines());
        assertEquals(List.of(), cuts.distantPartners(2));
        assertEquals(NetworkCuts.NONE, cuts(NetworkFaults.NONE));
    }

    @Test
    void detachedPartOfAGroupNamesItsPartners() {
        var cuts = cuts(new NetworkFaults(hosts(2), List.of(), Set.of()));

        assertEquals(List.of(2, 3), Values.map(cuts.lines(), NetworkCuts.Line::host));
        assertEquals(List.of(0, 1), cuts.distantPartners(3));
        assertEquals(List.of(), cuts.renumbered(it -> it == 2 ? -1 : Math.min(it, 2)).lines());
    }

    @Test
    void oneWayCutIsDrawnAtItsDestination() {
        var link = new NetworkFaults.Link(HOSTS.get(3), HOSTS.get(1));
        var cuts = cuts(NetworkFaults.NONE.withLinksCut(Set.of(link)));

        assertEquals(List.of(new NetworkCuts.Line(1, 1, false)), cuts.lines());
        assertEquals(List.of(3), cuts.unheardBy(1));
        assertEquals(List.of(), cuts.unheardBy(3));
    }

    @Test
    void oneWayPartitionNamesItsDirection() {
        var groups = Set.of(hosts(0));
        assertEquals(
                List.of("cannot hear node1…3", "cannot reach node0"),
                labels(Set.of(), groups, UserInterventions.NONE).subList(0, 2));
        assertEquals("the other hosts cannot reach node0", Step.Partition.describe(groups));
    }

    @Test
    void injectedFaultsHaveTheSameLabels() {
        var link = new NetworkFaults.Link(HOSTS.get(1), HOSTS.get(2));
        var injected =
                UserInterventions.NONE
                        .withNetworkFaults(NetworkFaults.NONE.withLinksCut(Set.of(link)))
                        .withIsolationToggled(HOSTS.getFirst())
                        .withStopToggled(HOSTS.getLast());
        assertEquals(
                List.of("isolated", "cannot reach node2", "cannot hear node1", "stopped; clock 2"),
                labels(Set.of(), Set.of(), injected));
    }
}

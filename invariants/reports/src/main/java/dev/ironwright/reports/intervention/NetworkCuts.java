package dev.ironwright.reports.intervention;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The interrupted links of one state, as lines between hosts that are drawn side by side. Hosts
/// are identified by their positions.
///
/// @param groups each host's side of a partition, which no packet can enter or leave
/// @param cutLinks the other interrupted links, each in one direction
public record NetworkCuts(List<Integer> groups, List<CutLink> cutLinks) {
    public static final NetworkCuts NONE = new NetworkCuts(List.of(), List.of());

    /// A link over which the destination receives nothing from the source.
    public record CutLink(int source, int destination) {}

    /// A vertical line next to a host.
    ///
    /// @param side -1 for the host's left, 1 for its right
    /// @param isPartition whether it separates two groups, rather than stopping only some packets
    ///     that come to this host from that side
    public record Line(int host, int side, boolean isPartition) {}

    /// Returns the cuts of the model's own faults and of those that the user has injected.
    public static NetworkCuts of(GlobalState state, UserInterventions interventions) {
        if (state.environment().isEmpty()
                && interventions.networkFaults().equals(NetworkFaults.NONE)) {
            return NONE;
        }
        var hosts = state.hosts().stream().map(At::id).toList();
        var isCut = cutTest(state, interventions);
        var groups = IntStream.range(0, hosts.size()).toArray();
        var links = new ArrayList<CutLink>();
        for (int source = 0; source < hosts.size(); source++) {
            for (int target = 0; target < hosts.size(); target++) {
                if (source != target && isCut.test(hosts.get(source), hosts.get(target))) {
                    links.add(new CutLink(source, target));
                } else if (groups[source] != groups[target]) {
                    int kept = Math.min(groups[source], groups[target]);
                    int merged = Math.max(groups[source], groups[target]);
                    Arrays.setAll(groups, i -> groups[i] == merged ? kept : groups[i]);
                }
            }
        }
        if (links.isEmpty()) {
            return NONE;
        }
        links.removeIf(link -> groups[link.source] != groups[link.destination]);
        return new NetworkCuts(Arrays.stream(groups).boxed().toList(), List.copyOf(links));
    }

    /// Returns a test of whether no packet can travel from one host to another.
    static BiPredicate<HostId, HostId> cutTest(GlobalState state, UserInterventions interventions) {
        return (from, to) ->
                interventions.networkFaults().separates(from, to)
                        || state.environment().filter(it -> !it.connects(from, to)).isPresent();
    }

    /// Returns a line between adjacent hosts of different groups, and one at the destination of
    /// each cut link, on the side of its source.
    public List<Line> lines() {
        var partitions =
                IntStream.range(1, groups.size())
                        .filter(host -> !areInOneGroup(host - 1, host))
                        .mapToObj(host -> new Line(host, -1, true));
        var links =
                cutLinks.stream()
                        .map(it ->
                                new Line(
                                        it.destination,
                                        Integer.signum(it.source - it.destination),
                                        false));
        return Stream.concat(partitions, links).distinct().toList();
    }

    /// Returns the earlier hosts of a host's group, if another group is drawn between them and it.
    /// The lines alone would suggest that they are separated.
    public List<Integer> distantPartners(int host) {
        return host == 0 || host >= groups.size() || areInOneGroup(host - 1, host)
                ? List.of()
                : IntStream.range(0, host).filter(it -> areInOneGroup(it, host)).boxed().toList();
    }

    /// Returns the hosts of a host's own group from which it receives nothing.
    public List<Integer> unheardBy(int host) {
        return cutLinks.stream().filter(it -> it.destination == host).map(CutLink::source).toList();
    }

    private boolean areInOneGroup(int host, int other) {
        return groups.get(host).equals(groups.get(other));
    }

    /// Omits some hosts.
    ///
    /// @param mapping returns the new position of a host, or -1 if it is omitted
    public NetworkCuts renumbered(IntUnaryOperator mapping) {
        return new NetworkCuts(
                IntStream.range(0, groups.size())
                        .filter(host -> mapping.applyAsInt(host) >= 0)
                        .mapToObj(groups::get)
                        .toList(),
                cutLinks.stream()
                        .map(it ->
                                new CutLink(
                                        mapping.applyAsInt(it.source),
                                        mapping.applyAsInt(it.destination)))
                        .filter(it -> it.source >= 0 && it.destination >= 0)
                        .toList());
    }
}

package dev.ironwright.protocols;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;

import dev.ironwright.protocols.internal.TimelyPackets;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// The fault-related part of a global state: crashed hosts, partitions, clocks and remaining
/// fault budgets. A [Claim] reads it by declaring a component of this type.
///
/// @param left the remaining budgets of the [Faults]
/// @param down the hosts that have crashed and not restarted
/// @param groups the current partition, or empty. A host receives only from hosts that share a
///   group with it, or from all hosts if it is in no group.
/// @param clocks each host's clock; empty if the setup has no clocks
public record Environment(
        Budget left, Set<HostId> down, Set<Set<HostId>> groups, Map<HostId, Clock> clocks) {

    /// The number of faults of each kind that may still occur.
    ///
    /// @param crashes the remaining crashes, by role name
    /// @param closes for each host and peer, the resets that the peer has begun by closing its end.
    ///   The host must still close its own end that often, which needs no budget.
    public record Budget(
            Map<String, Integer> crashes,
            int drops,
            int duplicates,
            int partitions,
            @Added int resets,
            @Added Map<HostId, Map<HostId, Integer>> closes) {

        public Budget {
            crashes = ImmutableMap.copyOf(crashes);
            closes = ImmutableMap.copyOf(Maps.transformValues(closes, ImmutableMap::copyOf));
        }

        /// Creates a budget in which no connection is half closed.
        public Budget(
                Map<String, Integer> crashes,
                int drops,
                int duplicates,
                int partitions,
                int resets) {
            this(crashes, drops, duplicates, partitions, resets, Map.of());
        }

        /// Creates a budget without resets.
        public Budget(Map<String, Integer> crashes, int drops, int duplicates, int partitions) {
            this(crashes, drops, duplicates, partitions, 0);
        }

        /// Returns true if `peer` has closed their connection, and `host` has not yet done so.
        public boolean mustClose(HostId host, HostId peer) {
            return closes.getOrDefault(host, Map.of()).containsKey(peer);
        }
    }

    public Environment {
        down = ImmutableSet.copyOf(down);
        groups = ImmutableSet.copyOf(groups);
        clocks = ImmutableMap.copyOf(clocks);
    }

    /// Returns the initial environment: all hosts up, no partition, and clocks at 0.
    public static Environment initial(Faults faults, List<HostId> hosts) {
        var crashBudgets = ImmutableMap.<String, Integer>builder();
        faults.crashes()
                .forEach(roleCrashes ->
                        crashBudgets.put(
                                Setup.Role.nameOf(roleCrashes.state()), roleCrashes.most()));
        var clocks = ImmutableMap.<HostId, Clock>builder();
        if (faults.clocks().isPresent()) {
            hosts.forEach(host -> clocks.put(host, new Clock(0)));
        }
        var budget =
                new Budget(
                        crashBudgets.buildOrThrow(),
                        faults.drops(),
                        faults.duplicates(),
                        faults.partitions(),
                        faults.resets());
        return new Environment(budget, Set.of(), Set.of(), clocks.buildOrThrow());
    }

    /// True when the host has not crashed, or has restarted since.
    public boolean isUp(HostId host) {
        return !down.contains(host);
    }

    /// Returns true unless a partition blocks packets from `sender` to `receiver`.
    public boolean connects(HostId sender, HostId receiver) {
        return groups.stream().noneMatch(group -> group.contains(receiver))
                || groups.stream()
                        .anyMatch(group -> group.contains(receiver) && group.contains(sender));
    }

    /// Returns the host's clock, or tick 0 if it has none.
    public Clock clock(HostId host) {
        return clocks.getOrDefault(host, new Clock(0));
    }

    /// Returns true if a packet in flight must arrive within [Timely#delay]: a copy of it was sent
    /// since synchrony began, or it [survives][Timely#survives]. Only a claim that rests on a
    /// [Timely] assumption can call this method.
    public boolean isTimely(Packet<?> packet) {
        return TimelyPackets.contains(packet);
    }
}

package dev.ironwright.explorer;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A transition between two states.
public sealed interface Step {

    /// True for a crash, a partition, a reset, and the loss or duplication of a packet. A fault need not
    /// happen, so a state in which only faults are possible makes no progress.
    default boolean isFault() {
        return switch (this) {
            case Drop _, Duplicate _, Crash _, Partition _, Reset _ -> true;
            case Close close -> close.isFirst();
            case Taken _, Shared _, Restart _, Heal _, Tick _ -> false;
        };
    }

    /// A step in which a host executes an action.
    ///
    /// @param received the packet received, if any
    /// @param sent the packets sent, in order
    record Taken(HostId host, Action<?> action, Optional<Packet<?>> received, List<Packet<?>> sent)
            implements Step {

        public Taken {
            sent = List.copyOf(sent);
        }
    }

    /// A step in which an action that belongs to no host updates the shared variables.
    record Shared(Action<?> action) implements Step {}

    /// A step of the environment rather than the protocol: a fault, a recovery or a clock tick.
    sealed interface Environmental extends Step {

        /// Returns a short description, such as `host1 crashes`. It omits the packet of a drop
        /// or duplication.
        default String words() {
            return switch (this) {
                case Drop _ -> "the network drops";
                case Duplicate _ -> "the network duplicates";
                case Crash(var host) -> host + " crashes";
                case Restart(var host) -> host + " restarts";
                case Partition(var groups) -> "a partition: " + Partition.describe(groups);
                case Heal _ -> "the partition heals";
                case Reset(var one, var other) -> Reset.describe(one, other);
                case Close(var host, var peer, var _) -> Close.describe(host, peer);
                case Tick(var host) -> "the clock of " + host + " ticks";
            };
        }
    }

    /// A step in which the network loses a packet.
    ///
    /// @param position the packet's zero-based index in its channel; 0 on an unordered network
    record Drop(Packet<?> packet, int position) implements Environmental {}

    /// A step in which the network duplicates a packet. On an ordered network, the copy
    /// directly follows the original.
    ///
    /// @param position as for [Drop]
    record Duplicate(Packet<?> packet, int position) implements Environmental {}

    /// A step in which a host crashes. It loses its volatile state and cannot act until it
    /// restarts.
    record Crash(HostId host) implements Environmental {}

    /// A step in which a crashed host restarts.
    record Restart(HostId host) implements Environmental {}

    /// A step that partitions the network. A host in one of the groups then receives packets
    /// only from hosts that share a group with it.
    record Partition(Set<Set<HostId>> groups) implements Environmental {

        public Partition {
            groups = ImmutableSet.copyOf(groups);
        }

        /// Returns who cannot reach whom, given the groups of hosts or of their names.
        public static String describe(Collection<? extends Collection<?>> groups) {
            var sides = new ArrayList<String>();
            for (var group : groups) {
                // A host that is in two groups is cut off from neither.
                var members =
                        group.stream()
                                .filter(host ->
                                        groups.stream().filter(it -> it.contains(host)).count()
                                                == 1)
                                .map(Object::toString)
                                .toList();
                sides.add(
                        members.size() == 1
                                ? members.getFirst()
                                : "{" + String.join(", ", members) + "}");
            }
            return sides.size() == 1
                    ? "the other hosts cannot reach " + sides.getFirst()
                    : String.join(" and ", sides) + " cannot reach each other";
        }
    }

    /// A step that resets the connection between two hosts, which are in ascending order. It loses
    /// no packet itself, but a [Drop] can then lose the last packet before the reset.
    record Reset(HostId one, HostId other) implements Environmental {

        public Reset {
            if (one.compareTo(other) > 0) {
                var first = other;
                other = one;
                one = first;
            }
        }

        /// Describes a reset, given the hosts or their names.
        public static String describe(Object one, Object other) {
            return "the connection between %s and %s is reset".formatted(one, other);
        }
    }

    /// One half of a [Reset]: a host closes its end of a connection, which resets only the queue
    /// to its peer. The peer must then close the other end, before it learns of the reset.
    ///
    /// @param isFirst whether this half starts the reset, and therefore uses the budget
    record Close(HostId host, HostId peer, boolean isFirst) implements Environmental {

        /// Describes the step, given the hosts or their names.
        public static String describe(Object host, Object peer) {
            return "%s closes its connection to %s".formatted(host, peer);
        }
    }

    /// A step that ends the current network partition.
    record Heal() implements Environmental {}

    /// A step that advances the clock of a host by one tick.
    record Tick(HostId host) implements Environmental {}
}

package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironkv.DelegationMap.Low;
import dev.ironwright.samples.ironkv.KeyPlus.KeyZero;
import dev.ironwright.samples.ironkv.KvMessage.Delegate;

import java.util.Comparator;

/// Invariants on key ownership and storage, named as in IronFleet.
interface DelegationInvariants {

    /// Each key belongs to exactly one host or one `Delegate` message in flight.
    @When("hasDuplicatingNetwork")
    record EachKeyClaimedInExactlyOnePlace(int key, Hosts<Host> hosts, Packets<SingleMessage> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            var placement = Placement.of(hosts, sent);
            return placement.packetsClaiming(key).size() + placement.hostsClaiming(key).size() == 1;
        }
    }

    /// Every key has an owner in a host's delegation map: it starts at zero and is in order.
    record MapComplete(At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            var lows = host.state().delegationMap().lows().stream().map(Low::klo).toList();
            return lows.getFirst() instanceof KeyZero
                    && lows.stream()
                            .sorted(Comparator.naturalOrder())
                            .distinct()
                            .toList()
                            .equals(lows);
        }
    }

    /// Delegation maps assign keys only to known hosts.
    record AllDelegationsToKnownHosts(At<Host> host, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().delegationMap().lows().stream()
                    .allMatch(low -> bounds.servers().contains(low.host()));
        }
    }

    /// A host stores values only for keys that it owns.
    record HostsStoreOnlyOwnedKeys(At<Host> host, int key) implements Invariant {
        @Override
        public boolean holds() {
            return !host.state().h().contains(key) || Placement.claims(host, key);
        }
    }

    /// A host's table has no placeholder entries for deleted keys.
    record NoHostsStoreEmptyValues(At<Host> host, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.values().containsAll(host.state().h().values().values());
        }
    }

    /// A `Delegate` message has no placeholder entries for deleted keys.
    record DelegationMessagesCarryNoEmptyValues(Packet<SingleMessage> packet, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !(packet.message().m() instanceof Delegate delegate)
                    || bounds.values().containsAll(delegate.table().values().values());
        }
    }

    /// A `Delegate` message contains only keys within its range.
    record DelegationMessagesCarryOnlyClaimedKeys(Packet<SingleMessage> packet)
            implements Invariant {
        @Override
        public boolean holds() {
            return !(packet.message().m() instanceof Delegate delegate)
                    || delegate.table().without(delegate.range()).equals(Hashtable.EMPTY);
        }
    }

    /// A `Delegate` message fits in one packet.
    record DelegateFitsPacket(Packet<SingleMessage> packet, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return !(packet.message().m() instanceof Delegate delegate)
                    || delegate.table().equals(Hashtable.EMPTY)
                    || delegate.table().values().size() < bounds.maxHashtableSize();
        }
    }

    /// The number of changes to a host's delegation map stays within `maxDelegations`.
    record DelegationsWithinLimit(At<Host> host, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().numDelegations() < bounds.maxDelegations() - 1;
        }
    }
}

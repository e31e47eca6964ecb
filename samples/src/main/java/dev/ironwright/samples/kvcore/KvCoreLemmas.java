package dev.ironwright.samples.kvcore;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.kvcore.KvCore.Ack;
import dev.ironwright.samples.kvcore.KvCore.Delegate;
import dev.ironwright.samples.kvcore.KvCore.DelegationMatchesSpec;
import dev.ironwright.samples.kvcore.KvCore.Host;
import dev.ironwright.samples.kvcore.KvCore.KeyInFlightHasNoOwner;
import dev.ironwright.samples.kvcore.KvCore.NoKeyIsLost;
import dev.ironwright.samples.kvcore.KvCore.OneDelegationPerKey;
import dev.ironwright.samples.kvcore.KvCore.OneOwner;
import dev.ironwright.samples.kvcore.KvCore.OwnerMatchesSpec;
import dev.ironwright.samples.kvcore.KvCore.RefinesOneMap;
import dev.ironwright.samples.kvcore.KvCore.UnreceivedIsKept;

/// The proof that each key is in exactly one place, for any number of hosts and keys.
///
/// A key moves from its owner into a delegation, and from there to the receiver. The network keeps
/// and duplicates delegations, so the lemmas show that sequence numbers let each take effect once.
@ProofOnly
@Proof(of = RefinesOneMap.class)
@Proof(
        of = NoKeyIsLost.class,
        uses = {KvCoreLemmas.ReceivedWasSent.class, KvCoreLemmas.SeqnosAreUnique.class})
@Proof(of = OneOwner.class, uses = KeyInFlightHasNoOwner.class)
@Proof(
        of = KeyInFlightHasNoOwner.class,
        uses = {
            OneOwner.class,
            KvCoreLemmas.OneSeqnoPerKeyInFlight.class,
            KvCoreLemmas.UnackedWasSent.class
        })
@Proof(
        of = OneDelegationPerKey.class,
        followsFrom = {
            KvCoreLemmas.OneSeqnoPerKeyInFlight.class,
            KvCoreLemmas.SeqnosAreUnique.class
        })
@Proof(
        of = UnreceivedIsKept.class,
        uses = {KvCoreLemmas.AckedWasReceived.class, KvCoreLemmas.UnackedWasSent.class})
@Proof(
        of = OwnerMatchesSpec.class,
        uses = {
            OneOwner.class,
            KeyInFlightHasNoOwner.class,
            DelegationMatchesSpec.class,
            KvCoreLemmas.StoresOnlyOwnedKeys.class,
            KvCoreLemmas.DelegatedKeysAreInRange.class
        })
@Proof(
        of = DelegationMatchesSpec.class,
        uses = {
            KeyInFlightHasNoOwner.class,
            OwnerMatchesSpec.class,
            KvCoreLemmas.UnackedWasSent.class
        })
interface KvCoreLemmas {

    private static boolean sameChannelAndSeqno(Packet<Delegate> one, Packet<Delegate> other) {
        return one.source().equals(other.source())
                && one.destination().equals(other.destination())
                && one.message().seqno() == other.message().seqno();
    }

    /// A retransmission is a copy of a packet.
    @Proof
    record UnackedWasSent(At<Host> sender, HostId host, Packets<Delegate> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return sender.state().channelTo(host).unacked().values().stream()
                    .allMatch(it ->
                            sent.stream().anyMatch(new Packet<>(sender.id(), host, it)::equals));
        }
    }

    /// A sender knows the numbers that it has used.
    @Proof(uses = UnackedWasSent.class)
    record SentSeqnoWasAssigned(Packet<Delegate> packet, Hosts<Host> hosts) implements Invariant {
        @Override
        public boolean holds() {
            return packet.message().seqno()
                    <= hosts.state(packet.source()).channelTo(packet.destination()).last();
        }
    }

    /// A receiver is not ahead of its sender.
    @Proof(uses = SentSeqnoWasAssigned.class)
    record ReceivedWasSent(At<Host> sender, At<Host> receiver) implements Invariant {
        @Override
        public boolean holds() {
            return receiver.state().lastSeqnoFrom(sender.id())
                    <= sender.state().channelTo(receiver.id()).last();
        }
    }

    /// Only received messages are acknowledged.
    @Proof
    record AckedWasReceived(Packet<Ack> ack, Hosts<Host> hosts) implements Invariant {
        @Override
        public boolean holds() {
            return ack.message().seqno()
                    <= hosts.state(ack.source()).lastSeqnoFrom(ack.destination());
        }
    }

    /// A number identifies a message on its channel.
    @Proof(uses = {SentSeqnoWasAssigned.class, UnackedWasSent.class})
    record SeqnosAreUnique(Packet<Delegate> one, Packet<Delegate> other) implements Invariant {
        @Override
        public boolean holds() {
            return !sameChannelAndSeqno(one, other) || one.equals(other);
        }
    }

    /// The unreceived delegations of a key have one number.
    @Proof(uses = {KeyInFlightHasNoOwner.class, UnackedWasSent.class})
    record OneSeqnoPerKeyInFlight(
            int key, Packet<Delegate> one, Packet<Delegate> other, Hosts<Host> hosts)
            implements Invariant {
        @Override
        public boolean holds() {
            return !KvCore.carriesKeyInFlight(one, key, hosts)
                    || !KvCore.carriesKeyInFlight(other, key, hosts)
                    || sameChannelAndSeqno(one, other);
        }
    }

    /// A delegation has values only for its range.
    @Proof(uses = UnackedWasSent.class)
    record DelegatedKeysAreInRange(Packet<Delegate> packet) implements Invariant {
        @Override
        public boolean holds() {
            return packet.message().table().keySet().stream().allMatch(packet.message()::covers);
        }
    }

    /// A host stores only keys that it owns.
    @Proof(uses = DelegatedKeysAreInRange.class)
    record StoresOnlyOwnedKeys(int key, At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return !host.state().table().containsKey(key) || KvCore.owns(host, key);
        }
    }
}

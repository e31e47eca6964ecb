package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.samples.ironkv.DeliveryLemmas.BufferedSourceExists;
import dev.ironwright.samples.ironkv.DeliveryLemmas.MapIsValid;
import dev.ironwright.samples.ironkv.DeliveryLemmas.RetainedWasSent;
import dev.ironwright.samples.ironkv.DeliveryLemmas.SourceExists;
import dev.ironwright.samples.ironkv.KvMessage.BytesRequest;
import dev.ironwright.samples.ironkv.KvMessage.Delegate;
import dev.ironwright.samples.ironkv.KvMessage.SetRequest;
import dev.ironwright.samples.ironkv.KvMessage.Transaction;
import dev.ironwright.samples.ironkv.OwnershipLemmas.KeyInFlightIsUnclaimed;

/// Values move with their keys, whatever the callers send. Unlike the refinement, this covers
/// string keys and transactions, but says nothing about replies.
@ProofOnly
@Proof(
        of = DelegationInvariants.HostsStoreOnlyOwnedKeys.class,
        followsFrom = SlotLemmas.OtherSlotsAreVacant.class,
        contracts = SlotContracts.class)
interface SlotLemmas {
    static boolean hasOnlyItsSlots(Packet<SingleMessage> packet, int key) {
        return !packet.source().role().equals("host")
                || !(packet.message().m() instanceof Delegate delegate)
                || delegate.range().contains(key)
                || SlotContracts.isVacant(delegate.table(), key);
    }

    /// Whether a request names the key's slot, and turns one table into the other.
    static boolean writes(KvMessage request, int key, Hashtable before, Hashtable after) {
        return switch (request) {
            case SetRequest it -> it.key() == key && after.equals(before.set(key, it.value()));
            case BytesRequest it ->
                    it.writes()
                            && Hashtable.slot(it.key()) == key
                            && after.equals(before.write(it.key(), it.value()));
            case Transaction it ->
                    Processing.effectOf(it.text(), before).stream()
                            .anyMatch(effect ->
                                    SlotContracts.names(effect, key)
                                            && after.equals(effect.table()));
            default -> false;
        };
    }

    @Proof(uses = RetainedWasSent.class, contracts = SlotContracts.class)
    record SentHasOnlyItsSlots(int key, Packet<SingleMessage> packet) implements Invariant {
        @Override
        public boolean holds() {
            return hasOnlyItsSlots(packet, key);
        }
    }

    @Proof(uses = SentHasOnlyItsSlots.class, contracts = SlotContracts.class)
    record BufferedHasOnlyItsSlots(int key, At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().receivedPacket().stream().allMatch(it -> hasOnlyItsSlots(it, key));
        }
    }

    @Proof(
            uses = {BufferedHasOnlyItsSlots.class, MapIsValid.class},
            contracts = SlotContracts.class)
    record OtherSlotsAreVacant(int key, At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().owns(host.id(), key)
                    || SlotContracts.isVacant(host.state().h(), key);
        }
    }

    /// While a host claims a key, its values change only when the host consumes a write for it.
    @Proof(
            uses = {
                BufferedHasOnlyItsSlots.class,
                MapIsValid.class,
                KeyInFlightIsUnclaimed.class,
                SourceExists.class,
                BufferedSourceExists.class
            },
            contracts = SlotContracts.class)
    record OnlyWritesChangeValues(int key, Change<Host> host) implements StepInvariant {
        @Override
        public boolean holds() {
            var before = new At<>(host.id(), host.before());
            var after = new At<>(host.id(), host.after());
            return !Placement.claims(before, key)
                    || !Placement.claims(after, key)
                    || SlotContracts.agree(
                            Placement.tableOf(before, key), Placement.tableOf(after, key), key)
                    || host.after().receivedPacket().isEmpty()
                            && host.before().receivedPacket().stream()
                                    .anyMatch(it ->
                                            writes(
                                                    it.message().m(),
                                                    key,
                                                    host.before().h(),
                                                    host.after().h()));
        }
    }

    /// A key that leaves a host is in a message in flight, with the same values.
    @Proof(
            uses = {
                MapIsValid.class,
                BufferedSourceExists.class,
                DeliveryInvariants.ReceiverHasCanceledNoUnsentSeqnos.class
            },
            contracts = SlotContracts.class)
    record DelegateTakesTheValues(
            int key, Change<Host> host, Hosts<Host> hosts, Packets<SingleMessage> sent)
            implements StepInvariant {
        @Override
        public boolean holds() {
            var before = new At<>(host.id(), host.before());
            return !Placement.claims(before, key)
                    || Placement.claims(new At<>(host.id(), host.after()), key)
                    || sent.stream()
                            .anyMatch(it ->
                                    OwnershipLemmas.carries(it, key, hosts)
                                            && SlotContracts.agree(
                                                    Placement.tableOf(it),
                                                    Placement.tableOf(before, key),
                                                    key));
        }
    }

    /// A key that reaches a host has the values of a message that the host had not received.
    @Proof(uses = MapIsValid.class, contracts = SlotContracts.class)
    record KeysArriveByDelegate(int key, Change<Host> host, Packets<SingleMessage> sent)
            implements StepInvariant {
        @Override
        public boolean holds() {
            var after = new At<>(host.id(), host.after());
            return Placement.claims(new At<>(host.id(), host.before()), key)
                    || !Placement.claims(after, key)
                    || sent.stream()
                            .anyMatch(it ->
                                    Placement.claims(it, key)
                                            && it.source().role().equals("host")
                                            && it.destination().equals(host.id())
                                            && it.message().seqno()
                                                    > host.before().sd().tombstone(it.source())
                                            && Placement.tableOf(it)
                                                    .equals(Placement.tableOf(after, key)));
        }
    }
}

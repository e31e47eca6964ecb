package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.StepMapping;
import dev.ironwright.protocols.Values;
import dev.ironwright.samples.ironkv.DeliveryInvariants.AckListsInv;
import dev.ironwright.samples.ironkv.DeliveryInvariants.BufferedPacketsInv;
import dev.ironwright.samples.ironkv.DeliveryInvariants.ReceiverHasCanceledNoUnsentSeqnos;
import dev.ironwright.samples.ironkv.DeliveryLemmas.AckedWasNumbered;
import dev.ironwright.samples.ironkv.DeliveryLemmas.BufferedSourceExists;
import dev.ironwright.samples.ironkv.DeliveryLemmas.CountsFromZero;
import dev.ironwright.samples.ironkv.DeliveryLemmas.MapIsValid;
import dev.ironwright.samples.ironkv.DeliveryLemmas.RetainedWasSent;
import dev.ironwright.samples.ironkv.DeliveryLemmas.SeqnosAreUnique;
import dev.ironwright.samples.ironkv.DeliveryLemmas.SourceExists;
import dev.ironwright.samples.ironkv.HostActions.NoReceive;
import dev.ironwright.samples.ironkv.HostActions.ProcessReceivedPacket;
import dev.ironwright.samples.ironkv.HostActions.ReceivePacket;
import dev.ironwright.samples.ironkv.KvMessage.Delegate;
import dev.ironwright.samples.ironkv.KvMessage.GetRequest;
import dev.ironwright.samples.ironkv.KvMessage.Reply;
import dev.ironwright.samples.ironkv.KvMessage.SetRequest;
import dev.ironwright.samples.ironkv.KvMessage.Shard;
import dev.ironwright.samples.ironkv.OwnershipLemmas.KeyInFlightIsUnclaimed;
import dev.ironwright.samples.ironkv.OwnershipLemmas.OneHostClaims;
import dev.ironwright.samples.ironkv.RefinementLemmas.BufferedIsExpected;
import dev.ironwright.samples.ironkv.RefinementLemmas.BufferedStaysInRange;
import dev.ironwright.samples.ironkv.RefinementLemmas.ClientKeepsItsLimits;
import dev.ironwright.samples.ironkv.RefinementLemmas.DelegatesAreUnique;
import dev.ironwright.samples.ironkv.RefinementLemmas.NextReplyHasNumber;
import dev.ironwright.samples.ironkv.RefinementLemmas.RepliesFollowRequests;
import dev.ironwright.samples.ironkv.RefinementLemmas.SentIsExpected;
import dev.ironwright.samples.ironkv.RefinementLemmas.SentStaysInRange;
import dev.ironwright.samples.ironkv.ServiceClaims.RefinesHashtable;
import dev.ironwright.samples.ironkv.ServiceClaims.RepliesAreTheTables;
import dev.ironwright.samples.ironkv.ServiceClaims.RequestsWereSent;

import java.util.List;

/// The hosts and the messages in flight behave as one hash table.
///
/// Ownership does most of the work. The other lemmas show that each executed request, and the number
/// of its reply, are within the specification's bounds. That has no transactions, and so no callers.
@ProofOnly
@Proof(
        of = RefinesHashtable.class,
        contracts = TableContracts.class,
        set = {"callers=0", "remembersRequests=true"})
@Proof(of = RefinesHashtable.class, during = NoReceive.class, uses = RetainedWasSent.class)
@Proof(
        of = RefinesHashtable.class,
        during = ReceivePacket.class,
        uses = {
            KeyInFlightIsUnclaimed.class,
            DelegatesAreUnique.class,
            SourceExists.class,
            AckedWasNumbered.class
        })
@Proof(
        of = RefinesHashtable.class,
        during = ProcessReceivedPacket.class,
        uses = {
            OneHostClaims.class,
            KeyInFlightIsUnclaimed.class,
            MapIsValid.class,
            BufferedSourceExists.class,
            ReceiverHasCanceledNoUnsentSeqnos.class,
            BufferedStaysInRange.class,
            BufferedIsExpected.class,
            NextReplyHasNumber.class
        })
@Proof(of = RepliesAreTheTables.class, followsFrom = SourceExists.class)
@Proof(of = RequestsWereSent.class, uses = BufferedPacketsInv.class)
@Proof(of = BufferedPacketsInv.class)
interface RefinementLemmas {
    /// A request takes effect when its reply is first sent.
    record RepliesExecute() implements StepMapping<Host, HashtableSpec.State> {
        @Override
        public List<SharedAction<HashtableSpec.State>> actions(Host before, Ghost.HostStep step) {
            if (!(step.action() instanceof ProcessReceivedPacket)) return List.of();
            var request = before.receivedPacket().map(Packet::message);
            return step.sent().stream()
                    .map(it -> (SingleMessage) it.message())
                    .filter(it -> it.m() instanceof Reply)
                    .map(reply -> actionFor(request.orElseThrow(), reply.seqno()))
                    .toList();
        }

        static SharedAction<HashtableSpec.State> actionFor(SingleMessage request, int replySeqno) {
            return request.m() instanceof SetRequest set
                    ? new HashtableSpec.Put(set.key(), set.value(), request.seqno(), replySeqno)
                    : new HashtableSpec.Get(
                            ((GetRequest) request.m()).key(), request.seqno(), replySeqno);
        }
    }

    static boolean isClient(HostId id) {
        return id.role().equals("client");
    }

    static boolean isNumber(int seqno, Bounds bounds) {
        return Values.range(1, bounds.maxRequestSeqno()).contains(seqno);
    }

    static boolean isRequest(KvMessage message, Bounds bounds) {
        return message instanceof GetRequest get && bounds.keys().contains(get.key())
                || message instanceof SetRequest set
                        && bounds.keys().contains(set.key())
                        && bounds.writableValues().contains(set.value());
    }

    /// Clients send requests, and all others only move ranges.
    static boolean isExpected(Packet<SingleMessage> packet, Bounds bounds) {
        var message = packet.message();
        return isClient(packet.source())
                ? isRequest(message.m(), bounds) && isNumber(message.seqno(), bounds)
                : !DeliveryLemmas.isTrusted(packet.source())
                        || message.m() instanceof Shard
                        || message.m() instanceof Delegate;
    }

    static boolean staysInRange(Packet<SingleMessage> packet, int key) {
        return !packet.source().role().equals("host")
                || !(packet.message().m() instanceof Delegate delegate)
                || delegate.range().contains(key)
                || delegate.table().lookup(key).isEmpty();
    }

    /// The solver need not compare the ten other kinds of message.
    @Proof(followsFrom = SeqnosAreUnique.class)
    record DelegatesAreUnique(Packet<SingleMessage> one, Packet<SingleMessage> other)
            implements Invariant {
        @Override
        public boolean holds() {
            return !one.source().role().equals("host")
                    || !one.destination().role().equals("host")
                    || !DeliveryLemmas.haveOneNumber(one, other)
                    || !(one.message().m() instanceof Delegate delegate)
                    || delegate.equals(other.message().m());
        }
    }

    @Proof(uses = RetainedWasSent.class, contracts = TableContracts.class)
    record SentStaysInRange(int key, Packet<SingleMessage> packet) implements Invariant {
        @Override
        public boolean holds() {
            return staysInRange(packet, key);
        }
    }

    @Proof(uses = SentStaysInRange.class)
    record BufferedStaysInRange(int key, At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().receivedPacket().stream().allMatch(it -> staysInRange(it, key));
        }
    }

    @Proof
    record ClientKeepsItsLimits(At<Client> client, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var state = client.state();
            int count = state.gets() + state.sets() + state.redirects();
            return count >= 0
                    && state.gets() <= bounds.gets()
                    && state.sets() <= bounds.sets()
                    && state.redirects() <= bounds.redirects()
                    && state.waiting().stream().allMatch(it -> isRequest(it, bounds))
                    && state.sd().sendState().values().stream()
                            .allMatch(
                                    it -> it.numPacketsAcked() == 0 && it.highestSeqno() <= count);
        }
    }

    @Proof(uses = {ClientKeepsItsLimits.class, BufferedIsExpected.class, RetainedWasSent.class})
    record SentIsExpected(Packet<SingleMessage> packet, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return !packet.destination().role().equals("host") || isExpected(packet, bounds);
        }
    }

    @Proof(uses = SentIsExpected.class)
    record BufferedIsExpected(At<Host> host, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().receivedPacket().stream().allMatch(it -> isExpected(it, bounds));
        }
    }

    /// A request gets at most one reply.
    @Proof(uses = {AckedWasNumbered.class, AckListsInv.class})
    record RepliesFollowRequests(At<Host> host, HostId client) implements Invariant {
        @Override
        public boolean holds() {
            int received = host.state().sd().tombstone(client);
            int sent = DeliveryLemmas.highestSeqno(host, client);
            return sent <= received
                    && host.state().receivedPacket().stream()
                            .filter(it -> it.source().equals(client))
                            .allMatch(it -> sent < received && it.message().seqno() == received);
        }
    }

    @Proof(
            followsFrom = {
                RepliesFollowRequests.class,
                BufferedIsExpected.class,
                BufferedSourceExists.class,
                CountsFromZero.class
            })
    record NextReplyHasNumber(At<Host> host, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return host.state().receivedPacket().stream()
                    .filter(it -> isClient(it.source()))
                    .allMatch(it ->
                            isNumber(DeliveryLemmas.highestSeqno(host, it.source()) + 1, bounds));
        }
    }
}

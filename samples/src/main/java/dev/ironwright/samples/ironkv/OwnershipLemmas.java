package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironkv.DelegationInvariants.EachKeyClaimedInExactlyOnePlace;
import dev.ironwright.samples.ironkv.DeliveryInvariants.ReceiverHasCanceledNoUnsentSeqnos;
import dev.ironwright.samples.ironkv.DeliveryLemmas.AckedWasNumbered;
import dev.ironwright.samples.ironkv.DeliveryLemmas.BufferedSourceExists;
import dev.ironwright.samples.ironkv.DeliveryLemmas.MapIsValid;
import dev.ironwright.samples.ironkv.DeliveryLemmas.RetainedWasSent;
import dev.ironwright.samples.ironkv.DeliveryLemmas.SeqnosAreUnique;
import dev.ironwright.samples.ironkv.DeliveryLemmas.SourceExists;
import dev.ironwright.samples.ironkv.OwnershipLemmas.KeyInFlightIsUnclaimed;
import dev.ironwright.samples.ironkv.OwnershipLemmas.NoKeyIsLost;
import dev.ironwright.samples.ironkv.OwnershipLemmas.OneHostClaims;
import dev.ironwright.samples.ironkv.OwnershipLemmas.OneNumberInFlight;

/// Each key is in exactly one place. It moves from its owner into a `Delegate` message, from there
/// into the receiver's buffer, and then into the receiver's delegation map.
@ProofOnly
@Proof(
        of = EachKeyClaimedInExactlyOnePlace.class,
        followsFrom = {
            NoKeyIsLost.class,
            OneHostClaims.class,
            KeyInFlightIsUnclaimed.class,
            OneNumberInFlight.class,
            SeqnosAreUnique.class
        })
interface OwnershipLemmas {
    static boolean carries(Packet<SingleMessage> packet, int key, Hosts<Host> hosts) {
        return Placement.claims(packet, key) && Placement.isInFlight(packet, hosts);
    }

    @Proof(uses = {KeyInFlightIsUnclaimed.class, MapIsValid.class, SourceExists.class})
    record OneHostClaims(int key, At<Host> one, At<Host> other) implements Invariant {
        @Override
        public boolean holds() {
            return !Placement.claims(one, key)
                    || !Placement.claims(other, key)
                    || one.id().equals(other.id());
        }
    }

    @Proof(
            uses = {
                OneHostClaims.class,
                OneNumberInFlight.class,
                MapIsValid.class,
                SourceExists.class,
                AckedWasNumbered.class,
                RetainedWasSent.class
            })
    record KeyInFlightIsUnclaimed(
            int key, Packet<SingleMessage> packet, At<Host> host, Hosts<Host> hosts)
            implements Invariant {
        @Override
        public boolean holds() {
            return !carries(packet, key, hosts) || !Placement.claims(host, key);
        }
    }

    @Proof(
            uses = {
                KeyInFlightIsUnclaimed.class,
                MapIsValid.class,
                AckedWasNumbered.class,
                RetainedWasSent.class
            })
    record OneNumberInFlight(
            int key, Packet<SingleMessage> one, Packet<SingleMessage> other, Hosts<Host> hosts)
            implements Invariant {
        @Override
        public boolean holds() {
            return !carries(one, key, hosts)
                    || !carries(other, key, hosts)
                    || DeliveryLemmas.haveOneNumber(one, other);
        }
    }

    @Proof(
            uses = {
                ReceiverHasCanceledNoUnsentSeqnos.class,
                SeqnosAreUnique.class,
                MapIsValid.class,
                BufferedSourceExists.class,
                AckedWasNumbered.class
            })
    record NoKeyIsLost(int key, Hosts<Host> hosts, Packets<SingleMessage> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return hosts.stream().anyMatch(it -> Placement.claims(it, key))
                    || sent.stream().anyMatch(it -> carries(it, key, hosts));
        }
    }
}

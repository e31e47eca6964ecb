package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Theorem;
import dev.ironwright.samples.ironkv.DelegationInvariants.EachKeyClaimedInExactlyOnePlace;
import dev.ironwright.samples.ironkv.DelegationInvariants.HostsStoreOnlyOwnedKeys;

/// The claims that `prove iron-kv` proves by default, and with `--liveness`.
@ProofOnly
@Theorem(
        set = "lossy=false",
        guesses = false,
        sufficesForExport = true,
        liveness = {
            DeliveryProgress.EveryMessageIsDelivered.class,
            DeliveryProgress.EveryDeliveryIsAcknowledged.class
        },
        value = {
            EachKeyClaimedInExactlyOnePlace.class,
            HostsStoreOnlyOwnedKeys.class,
            SlotLemmas.OnlyWritesChangeValues.class,
            SlotLemmas.DelegateTakesTheValues.class,
            SlotLemmas.KeysArriveByDelegate.class
        })
interface IronKvTheorem {}

package dev.ironwright.protocols;

/// A liveness claim, which is evaluated over infinite behaviours.
///
/// Components keep their identity throughout a behaviour: an `At<Host>` follows one host as its
/// state changes, and a `Packet` is the same packet whether or not it is in flight. A behaviour
/// may stutter or loop forever unless the [Fairness] in the [Setup] rules that out.
public sealed interface Temporal extends Claim
        permits LeadsTo, Eventually, AlwaysEventually, EventuallyAlways, Chain {}

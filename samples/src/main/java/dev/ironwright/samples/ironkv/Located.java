package dev.ironwright.samples.ironkv;

/// The owner's response to a [Locate].
///
/// @param map the sender's delegation map, which is current only for the sender's own keys
public record Located(int round, DelegationMap map) implements Frame {}

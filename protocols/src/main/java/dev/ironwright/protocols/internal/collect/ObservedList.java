package dev.ironwright.protocols.internal.collect;

/// Marks an unmodifiable list through which the checker observes a claim's reads. Records of the
/// modelling API keep such a list instead of copying it.
public interface ObservedList {}

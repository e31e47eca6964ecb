package dev.ironwright.protocols;

/// Marks an immutable record that hosts can send to each other in a [Packet]. A protocol's
/// messages usually share one sealed interface.
public interface Message {}

package dev.ironwright.protocols;

/// A message with its sender and destination. Senders cannot be forged.
///
/// As a [Claim] component, it ranges over the packets of type `M` in flight or, on the
/// duplicating network, over all that were ever sent.
public record Packet<M extends Message>(HostId source, HostId destination, M message) {

    @Override
    public String toString() {
        return source + "→" + destination + " " + message;
    }
}

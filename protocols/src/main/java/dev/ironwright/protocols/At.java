package dev.ironwright.protocols;

/// A host's identifier and state. As a [Claim] component, it ranges over all hosts with the
/// state type `H`.
public record At<H>(HostId id, H state) {

    @Override
    public String toString() {
        return id + "=" + state;
    }
}

package dev.ironwright.protocols;

/// A state before and after a step. As a [StepInvariant] component, it ranges over the hosts
/// with the state type `H`, or refers to the shared or ghost variables of that type.
///
/// @param id the host, or `shared0` or `ghost0` for the shared or ghost variables
public record Change<H>(HostId id, H before, H after) {

    @Override
    public String toString() {
        return id + ": " + before + " → " + after;
    }
}

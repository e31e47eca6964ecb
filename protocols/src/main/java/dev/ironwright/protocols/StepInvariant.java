package dev.ironwright.protocols;

/// An action property: it must hold for every step from a reachable state, including stuttering
/// steps, and for every combination of component values.
///
/// ```java
/// record EpochGrows(Change<Host> host) implements StepInvariant {
///     public boolean holds() { return host.after().epoch() >= host.before().epoch(); }
/// }
/// ```
public non-sealed interface StepInvariant extends Claim {

    boolean holds();
}

package dev.ironwright.protocols;

/// Identifies valid terminal states, which are not reported as deadlocks.
///
/// A state is terminal if at least one `Final` record holds for all combinations of its
/// component values. A record without components that returns true disables deadlock detection.
public non-sealed interface Final extends Claim {

    boolean holds();
}

package dev.ironwright.protocols;

/// Identifies valid terminal states, which are not reported as deadlocks.
///
/// A state is terminal if at least one `Final` record holds for all combinations of its
/// component values. [Setup#mayStop] declares every state terminal.
public non-sealed interface Final extends Claim {

    boolean holds();
}

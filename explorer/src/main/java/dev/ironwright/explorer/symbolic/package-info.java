/// Symbolic search: stores sets of states as multi-valued decision diagrams, and learns the
/// transitions between them from the transition tables.
///
/// Start at `SymbolicRun`. `DiagramLevels` gives each host one level, for its state and its
/// outgoing channels. A `StepGroup` learns its transitions when a reachable state needs them.
///
/// `Saturation` closes each node under the transitions of its own and lower levels. Its
/// *context* (`PathContexts`) is what those transitions read from the levels above, so each
/// transition fires at the first level that it changes (`TransitionFiring`). Saturation could
/// descend forever into one unbounded counter, so a round admits only values up to a depth,
/// which grows from round to round. The search ends only when a round without saturation adds
/// no state.
///
/// After each round, `SymbolicClaims` evaluates each claim once for each distinct combination
/// of its inputs (`ClaimProjections`).
///
/// The diagrams only nominate a state. `BackwardSearch` finds a path to it, and `PathReplayer`
/// expands that path with an ordinary `SearchWorker`, which reports the finding. A fault in
/// the diagrams therefore cannot cause a false counterexample. `BoundedSymbolicBfs` then looks
/// for a shortest one.
@NullMarked
package dev.ironwright.explorer.symbolic;

import org.jspecify.annotations.NullMarked;

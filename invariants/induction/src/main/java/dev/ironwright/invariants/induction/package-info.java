/// Checks and infers inductive invariants on finite instances. The invariants
/// must hold initially and be preserved by every step from any type-correct state that
/// satisfies them, reachable or not. The entry point is [Induction].
///
/// The model's code stays opaque. `domain` enumerates the type-correct values, each of which
/// is a *fact*. `moves` runs every action on every input, and `encoding` does the same for
/// claims. `solver` turns the results into one SAT problem, on which `ObligationChecker`
/// decides each obligation. `counterexample` replays every solution in the model before it is
/// reported.
///
/// Type correctness is an obligation too: no step from a state with the invariants may leave
/// the domains. A positive result therefore holds for all reachable states, even if the
/// domains came from a sample. A check that reaches a limit is unknown.
///
/// `inference` adds lemmas, which it gets from `learner` through `lemma`.
@NullMarked
package dev.ironwright.invariants.induction;

import org.jspecify.annotations.NullMarked;

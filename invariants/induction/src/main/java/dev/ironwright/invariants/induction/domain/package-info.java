/// Enumerates the type-correct states of a bounded model, reachable or not. See [StateSpace].
///
/// `TypeDomainEnumerator` takes a field's values from `DeclaredDomains`, from its type, or
/// else from the `ObservedValues` of reachable states. A record takes every combination of its
/// fields. Observed values are only a guess: if a step leaves them, its values are added and
/// the problem is built again. A domain that is too large is restricted, and a `FieldDomain`
/// reports that.
///
/// Large shared variables are split into one variable for each key (`SharedLayout`), and
/// `ElementReads` finds those that a step reads.
@NullMarked
package dev.ironwright.invariants.induction.domain;

import org.jspecify.annotations.NullMarked;

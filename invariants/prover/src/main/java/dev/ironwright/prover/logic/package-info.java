/// First-order formulas over integers and booleans, with aggregates over finite sets.
///
/// `Terms` creates and simplifies each `Term`, and `SmtLib` prints it. `Interpretation`
/// evaluates a term without a solver, for validation.
///
/// The solver cannot count, so `Aggregates` replaces sizes with uninterpreted functions, about
/// which `AggregateAxioms`, `QuorumAxioms` and `StoredQuorumAxioms` state facts. Every axiom
/// must be true of all finite sets. Every rewriting of a query must keep it satisfiable if it
/// was, so that "unsatisfiable" remains a proof. The converse fails, so a model of a query may
/// be spurious. `Grounding` counts exactly in a small scope, and supplies real
/// counterexamples.
@NullMarked
package dev.ironwright.prover.logic;

import org.jspecify.annotations.NullMarked;

/// Translates the contracts of opaque code to axioms.
///
/// `ContractAxioms` states a contract for the solver, and a `ContractScope` records which
/// contracts a query received, so that the verdict can name them. `UnfoldingProof` proves a
/// contract from the definitions of the code that it reaches.
///
/// An axiom also applies to calls on paths that are not taken. It must therefore say nothing
/// about an argument that Java could not have constructed.
@NullMarked
package dev.ironwright.prover.contract;

import org.jspecify.annotations.NullMarked;

/// Decides proof obligations with Z3. [Z3] is the only class that refers to the solver's API.
@NullMarked
package dev.ironwright.prover.solver;

import org.jspecify.annotations.NullMarked;

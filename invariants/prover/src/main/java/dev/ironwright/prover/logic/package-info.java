/// First-order formulas over integers and booleans, with aggregates over finite sets.
@NullMarked
package dev.ironwright.prover.logic;

import org.jspecify.annotations.NullMarked;

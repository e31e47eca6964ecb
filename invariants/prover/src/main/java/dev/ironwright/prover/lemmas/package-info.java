/// Searches for the lemmas that a proof lacks. The prover checks the result.
@NullMarked
package dev.ironwright.prover.lemmas;

import org.jspecify.annotations.NullMarked;

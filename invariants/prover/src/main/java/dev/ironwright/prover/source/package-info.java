/// Evaluates a model's Java source, as attributed by javac, over symbolic values.
@NullMarked
package dev.ironwright.prover.source;

import org.jspecify.annotations.NullMarked;

/// Generates a Maven project from a model ([Generator]) and tests it against the transitions
/// that the model checker explored ([Conformance]).
///
/// `source` parses the model, `steps` converts actions to methods, `parts` generates the files,
/// `compile` compiles them, and `cells` compares their behavior with the model's.
@NullMarked
package dev.ironwright.protocols.generator;

import org.jspecify.annotations.NullMarked;

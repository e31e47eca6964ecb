/// Generates a Maven project from a model ([Generator]) and tests it against the transitions
/// that the model checker explored ([Conformance]).
///
/// `source` parses the model, `steps` converts actions to methods, `parts` generates the
/// files, and `compile` compiles them. None of these stages is trusted. `internal.equivalence`
/// proves the compiled hosts equal to the model, and `VerbatimFallback` copies an action whose
/// translation is not proved. `cells` then compares their behaviour on real inputs.
///
/// `ProjectWriter` records a digest of each file that it writes, so a later export recognizes
/// the user's edits and never overwrites them unasked. Generated code determines the code
/// digest of stored journals, so a change to its bytecode needs a declaration of
/// compatibility.
@NullMarked
package dev.ironwright.protocols.generator;

import org.jspecify.annotations.NullMarked;

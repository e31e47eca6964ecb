/// Explains a step or a claim by evaluating it again in an instrumented copy of the model.
///
/// Start at `Explainer`. `ProbeInserter` adds calls to the source without changing its order
/// of evaluation, and `PartlyProbedCode` compiles the files that a request runs. A `Recording`
/// builds the tree of evaluations, `DecidingPath` keeps one execution of each loop and lambda,
/// and `ExcerptBuilder` annotates the source with it.
///
/// An explanation is shown only if the copy has the same outcome as the real model. The search
/// never runs the copy. `Provenance` finds where a value comes from, with the package `flow`.
@NullMarked
package dev.ironwright.reports.explain;

import org.jspecify.annotations.NullMarked;

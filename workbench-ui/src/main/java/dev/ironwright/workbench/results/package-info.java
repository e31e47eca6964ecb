/// Keeps search results and counterexamples across edits and restarts, and replays the
/// counterexamples against each new version of the model.
///
/// A `RecordedTrace` has no reference to the model's classes, so it outlives them.
/// `TraceReplays` takes its steps in the edited model, whose code may hang. A `Replay` follows
/// one execution, and therefore never shows that a claim holds.
@NullMarked
package dev.ironwright.workbench.results;

import org.jspecify.annotations.NullMarked;

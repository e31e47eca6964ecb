/// Keeps search results and counterexamples across edits and restarts, and replays the
/// counterexamples against each new version of the model.
@NullMarked
package dev.ironwright.workbench.results;

import org.jspecify.annotations.NullMarked;

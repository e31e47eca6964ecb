/// Scenarios: scripted executions of a model, stored as editable text files.
///
/// [Scenario] is the parsed file, [ScenarioReplayer] executes it, and [ShortestPathFinder]
/// extends it with a shortest path to a target.
///
/// A scenario stores patterns instead of states, so it survives unrelated changes to its
/// model. Each `StepPattern` must match exactly one enabled transition
/// (`StepPatternResolver`), and `StepPatternWriter` adds only the details that this requires.
/// All claims must hold unless the scenario expects their violation. The files of every
/// release must stay readable.
@NullMarked
package dev.ironwright.invariants.scenario;

import org.jspecify.annotations.NullMarked;

/// Scenarios: scripted executions of a model, stored as editable text files.
///
/// [Scenario] is the parsed file, [ScenarioReplayer] executes it, and [ShortestPathFinder]
/// extends it with a shortest path to a target.
@NullMarked
package dev.ironwright.invariants.scenario;

import org.jspecify.annotations.NullMarked;

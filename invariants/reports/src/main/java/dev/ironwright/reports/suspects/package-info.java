/// Finds the suspects of a safety counterexample by experiments: it forbids one action under one
/// condition, and tests whether any violation remains. Start at [Suspects].
///
/// 1. `Exploration` stores a `StepGraph` around the counterexample. Each edge is labelled with a
///    `LocalStep`, which holds everything that the step reads and writes.
/// 2. `Candidates` lists each `Condition` that is true at a step of the counterexample. An
///    [Experiment] depends only on a label, so it forbids a set of labels.
/// 3. `ParallelSearch` searches the graph under 64 such sets at once, without running the model.
/// 4. `Ranking` prefers the experiments that keep the model's `Behaviour`, and blames the first
///    step that each forbids.
///
/// An experiment only removes edges, so no state outside a complete graph can become reachable,
/// and its sentence is exact. In a partial graph, it holds only for the stored edges.
///
/// The result must be repeatable. All limits therefore count work, random choices have fixed
/// seeds, and no order depends on an identity hash.
@NullMarked
package dev.ironwright.reports.suspects;

import org.jspecify.annotations.NullMarked;

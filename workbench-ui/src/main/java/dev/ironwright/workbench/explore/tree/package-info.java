/// The tree of states that the user has visited, its undo history, and its replay against an
/// edited model. This package has no user interface.
///
/// An `ExplorationNode` is identified by its step and its interventions, so a change of either
/// adds a branch and leaves the others intact. After an edit, `StepMatcher` selects the most
/// similar enabled step, so the replay is always a real execution.
@NullMarked
package dev.ironwright.workbench.explore.tree;

import org.jspecify.annotations.NullMarked;

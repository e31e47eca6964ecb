/// The tree of states that the user has visited, its undo history, and its replay against an
/// edited model. This package has no user interface.
@NullMarked
package dev.ironwright.workbench.explore.tree;

import org.jspecify.annotations.NullMarked;

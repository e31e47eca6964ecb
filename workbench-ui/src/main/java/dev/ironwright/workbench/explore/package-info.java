/// The Explore page, which shows one branch of a tree of states. The user writes a branch by
/// taking steps, and a counterexample is a branch that the checker wrote.
///
/// Start at `ExploreViewModel`, through which every move goes, and at `BranchNavigation`, which
/// opens the checker's traces. A step takes effect at once, and its successors, `PathClaims`
/// and `PathDiagrams` follow in the background. The subpackage `steps` decides what is
/// offered, `tree` records what was visited, `hosts` shows the choices, and `scenario` saves
/// and opens them. `ExploreView` has the layout.
@NullMarked
package dev.ironwright.workbench.explore;

import org.jspecify.annotations.NullMarked;

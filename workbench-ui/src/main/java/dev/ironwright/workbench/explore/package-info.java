/// The Explore page: interactive stepping through a model, shortest-path searches and scenario
/// files.
///
/// Start at `ExploreViewModel`. A step takes effect at once, and its successors, `PathClaims`
/// and `PathDiagrams` follow in the background. The subpackage `steps` decides what is
/// offered, `tree` records what was visited, `hosts` shows the choices, and `scenario` saves
/// and opens them.
@NullMarked
package dev.ironwright.workbench.explore;

import org.jspecify.annotations.NullMarked;

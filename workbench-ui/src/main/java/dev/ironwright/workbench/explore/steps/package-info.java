/// Decides which steps a manual exploration offers, withholds and takes automatically. This package
/// has no user interface, and its methods run model code, so call them in the background.
///
/// `AvailableSteps` filters the model's enabled steps by the user's faults, and never adds
/// one, so every explored path is an execution of the model. `ExploredModel` uses the checked
/// bounds until a step needs larger ones.
@NullMarked
package dev.ironwright.workbench.explore.steps;

import org.jspecify.annotations.NullMarked;

/// Decides which steps a manual exploration offers, withholds and takes automatically. This package
/// has no user interface, and its methods run model code, so call them in the background.
///
/// `PossibleSteps`, which the `scenario` command shares, filters the model's enabled steps by the
/// user's faults, and uses the checked bounds until a step needs larger ones. `AvailableSteps`
/// arranges its result by packet, and `StepScheduler` chooses from it.
@NullMarked
package dev.ironwright.workbench.explore.steps;

import org.jspecify.annotations.NullMarked;

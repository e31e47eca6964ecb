/// Collects the results for one version of a model, for its exported page.
///
/// Both front ends fill a `SummaryBuilder`, which accepts existing results, so that a page
/// shows only what its author has seen.
@NullMarked
package dev.ironwright.operations.summary;

import org.jspecify.annotations.NullMarked;

/// Collects the results for one version of a model, for its exported page.
@NullMarked
package dev.ironwright.invariants.internal.summary;

import org.jspecify.annotations.NullMarked;

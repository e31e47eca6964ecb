/// Collects the results for one version of a model, for its exported page.
@NullMarked
package dev.ironwright.operations.summary;

import org.jspecify.annotations.NullMarked;

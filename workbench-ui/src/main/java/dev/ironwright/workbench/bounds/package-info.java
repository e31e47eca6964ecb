/// The form for a model's bounds, the claims to check and the search options.
@NullMarked
package dev.ironwright.workbench.bounds;

import org.jspecify.annotations.NullMarked;

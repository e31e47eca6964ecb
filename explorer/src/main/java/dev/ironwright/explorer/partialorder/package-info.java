/// Partial-order reduction with stubborn sets, which prunes interleavings that cannot change
/// the verdict. Start at [PartialOrderReducer].
@NullMarked
package dev.ironwright.explorer.partialorder;

import org.jspecify.annotations.NullMarked;

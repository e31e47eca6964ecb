/// Benchmarks of the search's inner loop, placed in its package for access to package-private
/// members.
@NullMarked
package dev.ironwright.explorer.search;

import org.jspecify.annotations.NullMarked;

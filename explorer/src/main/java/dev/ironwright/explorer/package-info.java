/// The explicit-state model checker's options ([Plan]) and results ([Report], [Verdict],
/// [Trace]).
///
/// The implementation is in subpackages: `tables` caches transitions, `store` holds visited
/// states, `search` expands them, and `internal.algorithm` contains the search algorithms.
@NullMarked
package dev.ironwright.explorer;

import org.jspecify.annotations.NullMarked;

/// Graph algorithms for partial-order reduction and liveness.
///
/// `TarjanSccFinder` keeps its stack in an `IntStack`, because a path can be as long as the
/// graph, and recursion would overflow the thread's stack.
@NullMarked
package dev.ironwright.explorer.internal.graph;

import org.jspecify.annotations.NullMarked;

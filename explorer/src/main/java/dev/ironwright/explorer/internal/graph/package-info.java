/// Graph algorithms for partial-order reduction and liveness.
@NullMarked
package dev.ironwright.explorer.internal.graph;

import org.jspecify.annotations.NullMarked;

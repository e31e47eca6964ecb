/// Dijkstra's token-ring termination detection (EWD 840).
@NullMarked
package dev.ironwright.samples.tokentermination;

import org.jspecify.annotations.NullMarked;

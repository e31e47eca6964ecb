/// The on-disk checkpoint format, which allows an interrupted search to be resumed. Start at
/// [CheckpointFolder].
@NullMarked
package dev.ironwright.explorer.checkpoint;

import org.jspecify.annotations.NullMarked;

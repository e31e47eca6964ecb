/// The missionaries and cannibals puzzle.
@NullMarked
package dev.ironwright.samples.missionaries;

import org.jspecify.annotations.NullMarked;

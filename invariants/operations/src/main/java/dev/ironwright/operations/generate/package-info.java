/// The `generate` workflow that both front ends share. Start at `Generation`.
@NullMarked
package dev.ironwright.operations.generate;

import org.jspecify.annotations.NullMarked;

/// The core of IronKV's delegation protocol, with a proof for all sizes.
@NullMarked
package dev.ironwright.samples.kvcore;

import org.jspecify.annotations.NullMarked;

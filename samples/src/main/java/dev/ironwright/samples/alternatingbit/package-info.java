/// The alternating bit protocol.
@NullMarked
package dev.ironwright.samples.alternatingbit;

import org.jspecify.annotations.NullMarked;

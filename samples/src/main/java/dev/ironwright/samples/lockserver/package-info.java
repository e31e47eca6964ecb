/// A central lock server, a standard benchmark for invariant inference.
@NullMarked
package dev.ironwright.samples.lockserver;

import org.jspecify.annotations.NullMarked;

/// Raft's leader election without logs.
@NullMarked
package dev.ironwright.samples.raftelection;

import org.jspecify.annotations.NullMarked;

/// Gray's two-phase commit protocol.
@NullMarked
package dev.ironwright.samples.twophasecommit;

import org.jspecify.annotations.NullMarked;

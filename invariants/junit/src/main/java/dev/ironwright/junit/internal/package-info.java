/// The engine of model-based tests, which runs an implementation in lockstep with its model.
@NullMarked
package dev.ironwright.junit.internal;

import org.jspecify.annotations.NullMarked;

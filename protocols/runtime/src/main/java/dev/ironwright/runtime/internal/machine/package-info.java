/// Loads a user's state machine, and checks that it is immutable and that `restore` undoes `save`.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.machine;

import org.jspecify.annotations.NullMarked;

/// Checks that a user's state machine is immutable, and that `restore` undoes `save`.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.machine;

import org.jspecify.annotations.NullMarked;

/// Static checks for common modelling errors, such as impure steps and mutable state.
/// This package is not public API.
@NullMarked
package dev.ironwright.protocols.loader.internal.lint;

import org.jspecify.annotations.NullMarked;

/// Static checks for common modelling errors, such as impure steps and mutable state.
/// This package is not public API.
///
/// Start at `ModelErrorScan`, which runs the checks on the source and on the `ReachableCode`.
/// No check runs a step. Code that can hide a violation is an error, and other ineffective
/// code is a warning. The checks are not exhaustive, so the search also evaluates each step
/// twice.
@NullMarked
package dev.ironwright.protocols.loader.internal.lint;

import org.jspecify.annotations.NullMarked;

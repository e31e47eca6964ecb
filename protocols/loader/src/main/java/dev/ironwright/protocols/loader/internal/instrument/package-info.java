/// Rewrites model bytecode for overflow checks and deterministic iteration order.
/// This package is not public API.
@NullMarked
package dev.ironwright.protocols.loader.internal.instrument;

import org.jspecify.annotations.NullMarked;

/// Rewrites model bytecode for overflow checks and deterministic iteration order.
/// This package is not public API.
///
/// Start at `ModelClassLoader`. Its rewritings have three purposes:
///
/// - `CopyCallRewriter` runs first, so that every analysis sees a constructor call instead of
///   `Copyable.with`.
/// - `ExactCallRewriter`, `StableCollectionRewriter` and `ValueSemantics` define the meaning
///   of a model. The generator applies the same tables to source text, and the two must agree.
/// - `RecordOptimizer` and `StreamLoopRewriter` only gain speed. They run late, must preserve
///   every result, and are hidden from analyses and digests.
@NullMarked
package dev.ironwright.protocols.loader.internal.instrument;

import org.jspecify.annotations.NullMarked;

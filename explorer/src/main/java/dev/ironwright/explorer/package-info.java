/// The explicit-state model checker's options ([Plan]) and results ([Report], [Verdict],
/// [Trace]). They are immutable values in terms of the model; only the subpackages use ids. A
/// search that stops early never yields `Verdict.Holds`, and all [Optimizations] give the same
/// verdict.
///
/// To follow a search, read `tables`, which encodes states and caches transitions, then
/// `search`, which expands them, `store`, which holds the visited ones, and
/// `internal.algorithm`, which decides the order. The explorer knows no claims: it calls a
/// `Monitor`, which the module `invariants` implements.
@NullMarked
package dev.ironwright.explorer;

import org.jspecify.annotations.NullMarked;

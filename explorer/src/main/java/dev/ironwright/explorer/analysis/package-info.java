/// Queries on the transition tables: why an action is disabled ([DisabledActionExplainer]), and
/// which values a search has reached.
///
/// These classes read what a search has cached, so they add nothing to its cost. Steps that
/// were evaluated directly left no cells, so `ReachedActionResults` repeats such a search with
/// the tables when a caller iterates over them.
@NullMarked
package dev.ironwright.explorer.analysis;

import org.jspecify.annotations.NullMarked;

/// Queries on the transition tables: why an action is disabled ([DisabledActionExplainer]), and
/// which values a search has reached.
@NullMarked
package dev.ironwright.explorer.analysis;

import org.jspecify.annotations.NullMarked;

/// Formatting shared by text reports, JSON reports and the window.
///
/// [VerdictSentence] and [Warnings] describe the result of a check. [ValueText] formats a value
/// and [ValueDiff] compares two, both using the [Tree] representation.
@NullMarked
package dev.ironwright.invariants.report;

import org.jspecify.annotations.NullMarked;

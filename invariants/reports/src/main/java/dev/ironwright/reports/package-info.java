/// Formatting shared by text reports, JSON reports and the window.
///
/// [VerdictSentence] and [CheckWarnings] describe the result of a check. [ValueText] formats a
/// value and [ValueDiff] compares two, both using the [ValueTree] representation.
@NullMarked
package dev.ironwright.reports;

import org.jspecify.annotations.NullMarked;

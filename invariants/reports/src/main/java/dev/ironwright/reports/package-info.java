/// Formatting shared by text reports, JSON reports and the window.
///
/// [VerdictSentence] and [CheckWarnings] describe the result of a check. [ValueText] formats a
/// value and [ValueDiff] compares two, both using the [ValueTree] representation.
///
/// A `TraceTree` holds a whole trace in that form. It has no reference to the model's classes,
/// so it can be stored, and compared with a trace of an edited model. Equal values give equal
/// trees.
@NullMarked
package dev.ironwright.reports;

import org.jspecify.annotations.NullMarked;

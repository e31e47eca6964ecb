/// Reports as lines of text, with colours for a terminal or without.
///
/// Start at [CounterexampleText], which puts together how a claim breaks; [TraceText] prints a trace
/// and [LineWrapper] breaks long lines.
@NullMarked
package dev.ironwright.invariants.report.text;

import org.jspecify.annotations.NullMarked;

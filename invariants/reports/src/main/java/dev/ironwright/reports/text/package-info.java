/// Renders reports as plain or coloured text.
///
/// [DocumentTextRenderer] renders a whole report, [TraceText] formats a trace, and [LineWrapper]
/// wraps long lines.
@NullMarked
package dev.ironwright.reports.text;

import org.jspecify.annotations.NullMarked;

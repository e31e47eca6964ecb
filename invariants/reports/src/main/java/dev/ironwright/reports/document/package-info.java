/// Reports that are independent of their display. A [ReportDocument] consists of
/// [DocumentBlock]s, which the terminal prints and the window turns into controls.
@NullMarked
package dev.ironwright.reports.document;

import org.jspecify.annotations.NullMarked;

/// Reports that are independent of their display. A [ReportDocument] consists of
/// [DocumentBlock]s, which the terminal prints and the window turns into controls.
///
/// An operation fills a `DocumentBuilder`, with the help of writers such as
/// `CounterexampleWriter`. Facts stay values in the blocks, so a front end never has to search
/// their text. `CheckDoubts` derives the reasons to distrust a successful check; a warning is
/// never one of them.
@NullMarked
package dev.ironwright.reports.document;

import org.jspecify.annotations.NullMarked;

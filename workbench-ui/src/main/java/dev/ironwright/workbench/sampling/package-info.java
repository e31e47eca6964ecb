/// The tabs for size estimation, simulation, mutation testing, code generation and trace
/// reduction.
///
/// `BackgroundAnalyses` starts the same operations as the command line. Each has an
/// `AnalysisViewModel` for its progress and report, and `CodeExportViewModel` adds the files
/// of an export.
@NullMarked
package dev.ironwright.workbench.sampling;

import org.jspecify.annotations.NullMarked;

/// Commands that read, replay and export traces and scenarios.
///
/// `TraceCommand` and `ScenarioCommand` replay a file against its model. Other commands use
/// `TraceDestination`, `ScenarioFile` and `TraceExport` to save an execution, and `StartState`
/// to search from one.
@NullMarked
package dev.ironwright.launcher.cli.trace;

import org.jspecify.annotations.NullMarked;

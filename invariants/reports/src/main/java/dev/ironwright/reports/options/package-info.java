/// Parses and validates the search options shared by the command line, the workbench and
/// checkpoints. See [SearchOptions].
@NullMarked
package dev.ironwright.reports.options;

import org.jspecify.annotations.NullMarked;

/// Parses and validates the search options shared by the command line, the workbench and
/// checkpoints. See [SearchOptions].
///
/// The plan of a search and its printed command both derive from that one object, so they
/// always agree. An invalid value causes an `OptionException`, which both front ends show.
@NullMarked
package dev.ironwright.reports.options;

import org.jspecify.annotations.NullMarked;

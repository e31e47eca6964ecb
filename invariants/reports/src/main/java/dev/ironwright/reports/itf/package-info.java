/// Reads, writes and replays traces in the Informal Trace Format (`*.itf.json`).
///
/// `ItfWriter` writes a trace with its `TraceOrigin`, and `ItfFile` parses it. A file never
/// creates values of the model: `ItfReplay` serializes the model's own states and compares
/// them with the stored ones. The files of every release must stay readable.
@NullMarked
package dev.ironwright.reports.itf;

import org.jspecify.annotations.NullMarked;

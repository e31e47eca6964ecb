/// Reads, writes and replays traces in the Informal Trace Format (`*.itf.json`).
@NullMarked
package dev.ironwright.reports.itf;

import org.jspecify.annotations.NullMarked;

/// Stores results across restarts, together with a fingerprint of the inputs that produced them.
///
/// Start at `ResultStore`. `RecordJson` maps records to JSON, and `ResultFiles` replaces each
/// file atomically, so two windows need no lock. A damaged file counts as absent.
/// Counterexamples are read from any release, so the names of their records and components
/// must not change.
@NullMarked
package dev.ironwright.workbench.results.store;

import org.jspecify.annotations.NullMarked;

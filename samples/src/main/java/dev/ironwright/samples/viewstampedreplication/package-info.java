/// Viewstamped Replication Revisited.
///
/// A primary orders requests, and when it fails the next one takes over with the most recent
/// log of a quorum. Start with [Replica], then read `NormalOperation`, `ViewChanges` and
/// `CrashRecovery`, and then the claims in `Safety`. The subpackage `lemmas` has the proof.
@NullMarked
package dev.ironwright.samples.viewstampedreplication;

import org.jspecify.annotations.NullMarked;

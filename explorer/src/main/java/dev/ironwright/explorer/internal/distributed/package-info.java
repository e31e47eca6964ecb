/// The worker processes of a distributed search, and the coordinator's storage, statistics and
/// trace reconstruction. Start at [ClusterMember].
///
/// A `SendingWorker` checks each successor where it is generated, because the changed slots
/// are known there, and sends it to the partition that owns its fingerprint. Tasks are
/// idempotent, so any process may retry one. The level files keep only fingerprints, from
/// which `ClusterTraceReconstructor` recomputes a path with the coordinator's own tables.
@NullMarked
package dev.ironwright.explorer.internal.distributed;

import org.jspecify.annotations.NullMarked;

/// Write-ahead logging, snapshots and crash recovery. Records and states are opaque bytes here.
///
/// Start at `DiskJournal`. Three rules let `JournalRecovery` tell a crash from damage:
///
/// - A frame is synced before the next one begins, so only the last can be torn. A bad frame
///   that a good one follows, or that the `CommitMark` covers, is damage.
/// - A snapshot appears only when it is complete and synced (`AtomicFile`).
/// - The `DirectoryIdentity` is written last, and so commits a new directory or a
///   `DirectoryMigration`.
///
/// File operations go through `Disk`, so that a simulation can crash at each one. The files of
/// every release must stay readable.
@NullMarked
package dev.ironwright.runtime.disk;

import org.jspecify.annotations.NullMarked;

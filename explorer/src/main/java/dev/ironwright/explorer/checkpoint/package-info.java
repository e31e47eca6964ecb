/// The on-disk checkpoint format, which allows an interrupted search to be resumed. Start at
/// [CheckpointFolder].
///
/// A checkpoint has the log of states, the journal that recreates their ids, and a `Manifest`
/// with the valid length of both. The manifest is replaced atomically after the other two are
/// synced, so a crash leaves the last complete checkpoint. A resume truncates what follows it.
///
/// `SearchIdentity` decides whether a checkpoint is resumed, rechecked or rejected. Its
/// results are trusted only if the `CodeDigest` of all code that the model can reach is
/// unchanged. Checkpoints of every release must stay readable, which `ManifestCodec` and
/// `SavedArgumentMigration` provide.
@NullMarked
package dev.ironwright.explorer.checkpoint;

import org.jspecify.annotations.NullMarked;

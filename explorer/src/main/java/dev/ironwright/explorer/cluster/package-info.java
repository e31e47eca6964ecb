/// The data exchanged in a distributed search: serialized values, blocks of states and level
/// files. Start at [StateBlock].
///
/// Value ids are local to a process, so no id crosses a process boundary.
/// `PortableStateTranslator` replaces them with stable hashes, and each value is written once,
/// with the first level that contains it.
///
/// A `LevelTask` expands each partition of a level, and `PartitionMerge` removes the known
/// successors and writes the next level to the `LevelFiles`. Files are checksummed and renamed
/// into place, so any process can repeat a lost task. A back end implements `ClusterProvider`.
@NullMarked
package dev.ironwright.explorer.cluster;

import org.jspecify.annotations.NullMarked;

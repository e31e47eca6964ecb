/// Runs a host: scheduling, reliable links to its peers, journaling and recovery.
/// This package is not public API.
///
/// **State.** Start at `DurableHost`, which lists its rules. Every change appends a record to
/// the `JournalBuffer`, and `JournalReplayer` calls the same methods after a restart.
/// `HostActionRunner` decides which steps to try, and `ClockGuard` suspends them while the
/// clock would be wrong.
///
/// **Links.** A `ReliablePeerLink` delivers each message at most once and in order, even
/// across crashes, because `HeldFrames` releases a frame only when the records before it are
/// durable. The `Handshake` rejects a peer that has lost data or runs other code, and
/// `ClusterFormation` keeps an empty server from founding a second cluster.
///
/// **Code.** A journal has a meaning only under the code that wrote it. `UpgradeCheck`
/// compares the stored `CodeDigest` and `ReleasedDigest` with the running code.
/// `UpgradeBaseline` keeps replicas apart that changed their code after different requests.
///
/// **State machines.** A user's machine is not verified. `NondeterministicCalls` rejects the
/// usual causes of divergence, and `ReplicaComparison` detects the effects of others.
@NullMarked
package dev.ironwright.runtime.internal.host;

import org.jspecify.annotations.NullMarked;

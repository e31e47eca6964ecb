/// Raft as a service: clients, changes of members, linearizable reads, snapshots.
///
/// It replicates a key-value store, and can be exported as servers. Read the sample `raft`
/// first, and then `Server`, `Elections`, `Replication` and `Requests`. `README.md` describes
/// the other files.
@NullMarked
package dev.ironwright.samples.raftservice;

import org.jspecify.annotations.NullMarked;

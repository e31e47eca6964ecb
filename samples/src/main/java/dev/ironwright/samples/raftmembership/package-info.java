/// Raft's single-server membership changes, with their published bug.
///
/// A leader adds or removes one server at a time, so that old and new majorities overlap.
/// Start with `AddOrRemove` in [RaftMembership]. `README.md` explains the bug.
@NullMarked
package dev.ironwright.samples.raftmembership;

import org.jspecify.annotations.NullMarked;

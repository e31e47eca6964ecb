/// Raft's elections with pre-votes and quorum checks, with their published stalls.
///
/// A server starts a term only with the consent of a majority, and a leader steps down without
/// one. Start with `Timeout` and `OnRequestPreVote` in [RaftPreVote]. `README.md` explains the
/// stalls.
@NullMarked
package dev.ironwright.samples.raftprevote;

import org.jspecify.annotations.NullMarked;

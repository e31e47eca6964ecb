/// Raft's leader election without logs.
///
/// Each server votes once in a term, so a term has at most one leader. Start with `Timeout`
/// and `GrantVote` in [RaftElection], whose claim `ElectionSafety` is true but not inductive.
@NullMarked
package dev.ironwright.samples.raftelection;

import org.jspecify.annotations.NullMarked;

/// Electing a leader by votes that survive a crash.
///
/// Each voter stores its only vote before it replies, so at most one candidate gets a
/// majority. Start with `Stand`, `Answer` and `Count` in [LeaderVote].
@NullMarked
package dev.ironwright.samples.leadervote;

import org.jspecify.annotations.NullMarked;

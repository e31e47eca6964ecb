package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.*;

/// The configuration of Raft servers.
///
/// Safety does not depend on clocks. An election timeout of 0 allows elections at any time, so
/// a check covers all timings with one clock value.
///
/// @param members the number of initial voting members, starting with server 0
/// @param electionTimeout the minimum election timeout, in milliseconds
/// @param heartbeatPeriod the interval between heartbeats, in milliseconds
/// @param preVote whether a pre-vote precedes each election
/// @param logLength the number of applied entries above which the log is compacted
/// @param batchSize the maximum number of entries per message
/// @param bufferBytes the size limit of applied entries, of uncommitted ones and of pending reads
/// @param catchUpTimeout how long a follower waits for missing entries, in milliseconds
/// @param legacy whether to behave as releases without this parameter, to replay their journals
/// @param maxStoreBytes the quota of the key-value store; 0 for none, -1 to derive it from the heap
/// @param quotaCountsBytes whether the quota counts bytes; false counts characters, and exists to
///   replay older journals
public record Parameters(
        @Default("2") @Running("3") @Range(min = 1, max = 9) int members,
        @Default("0") @Running("1000") @Range(min = 0, max = 3_600_000) @Tuning
                long electionTimeout,
        @Default("1") @Running("100") @Range(min = 0, max = 3_600_000) @Tuning long heartbeatPeriod,
        @Default("false") @Running("true") @Tuning boolean preVote,
        @Default("1000") @Running("10000") @Range(min = 0, max = 1_000_000) @Tuning int logLength,
        @Default("100") @Range(min = 1, max = 10_000) @Tuning int batchSize,
        @Default("16000000") @Range(min = 1, max = 1_000_000_000) @Tuning int bufferBytes,
        @Default("0")
                @Running(value = "5000", before = "0")
                @Range(min = 0, max = 3_600_000)
                @Tuning
                long catchUpTimeout,
        @Default("false") @Running(value = "false", before = "true") @Tuning boolean legacy,
        @Default("0") @Running(value = "-1", before = "0") @Range(min = -1) @Tuning
                long maxStoreBytes,
        @Default("true") @Running(value = "true", before = "false") @Tuning
                boolean quotaCountsBytes) {

    /// Returns the server's election timeout, staggered by index to avoid split votes.
    long staggeredTimeout(Local at) {
        return electionTimeout + electionTimeout * at.index() / at.role().size();
    }
}

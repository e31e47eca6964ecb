package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.*;

/// What the servers are configured with.
///
/// Nothing that is claimed relies on clocks. With a timeout of 0 a server may stand at any time, which
/// is all that can happen, and a clock needs to show one value only.
///
/// @param members how many servers are members at first, the first ones
/// @param electionTimeout how long a server waits for a leader, in milliseconds
/// @param heartbeatPeriod how often a leader says that it leads, in milliseconds
/// @param preVote whether a server asks if it would be elected before it stands
/// @param logLength how many applied entries a server keeps for those who lack them
/// @param batchSize how many entries one message carries
public record Parameters(
        @Default("2") @Running("3") @Range(min = 1, max = 9) int members,
        @Default("0") @Running("1000") @Range(min = 0, max = 3_600_000) @Tuning
                long electionTimeout,
        @Default("1") @Running("100") @Range(min = 0, max = 3_600_000) @Tuning long heartbeatPeriod,
        @Default("false") @Running("true") @Tuning boolean preVote,
        @Default("1000") @Running("10000") @Range(min = 0, max = 1_000_000) @Tuning int logLength,
        @Default("100") @Range(min = 1, max = 10_000) @Tuning int batchSize) {

    /// How long this server waits for a leader: no two wait equally long, so one stands first.
    long patience(Local at) {
        return electionTimeout + electionTimeout * at.index() / at.role().size();
    }
}

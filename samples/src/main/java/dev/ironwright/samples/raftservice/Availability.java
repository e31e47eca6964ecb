package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raftservice.Part.Leader;

/// Conditions for progress. They are invariants, because the bounds end elections after a few
/// terms, which would violate a liveness claim.
interface Availability {

    /// No read stays pending once a majority of the voters has confirmed its round.
    @When("checksReads")
    record ConfirmedReadsAreServed(At<Server> server) implements Invariant {
        @Override
        public boolean holds() {
            var state = server.state();
            if (!(state.part() instanceof Leader leader)) return true;
            if (!state.knowsWhatIsCommitted()) return true;
            long confirmedRound =
                    leader.maxReachedByMajority(
                            state.log().configuration(), leader.round(), Part.Progress::round);
            return leader.reads().stream().allMatch(read -> read.round() > confirmedRound);
        }
    }

    /// Without a leader, some server may start an election and has a log that can win it.
    @When("removesServer")
    record LeaderCanBeElected(Hosts<Server> servers, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return servers.states().anyMatch(Server::leads)
                    || servers.stream().anyMatch(this::canWinElection);
        }

        private boolean canWinElection(At<Server> candidate) {
            var log = candidate.state().log();
            var voters =
                    servers.stream()
                            .filter(it -> !it.state().log().isNewerThan(log.last(), log.lastTerm()))
                            .map(At::id)
                            .toList();
            return candidate.state().mayCampaign(candidate.id(), bounds.parameters())
                    && log.configuration().isMajority(voters);
        }
    }
}

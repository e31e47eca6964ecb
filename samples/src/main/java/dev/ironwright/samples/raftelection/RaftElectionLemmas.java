package dev.ironwright.samples.raftelection;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raftelection.RaftElection.Bounds;
import dev.ironwright.samples.raftelection.RaftElection.Role;
import dev.ironwright.samples.raftelection.RaftElection.Server;
import dev.ironwright.samples.raftelection.RaftElection.Vote;

import java.util.Collections;

/// The lemmas for `prove`: a leader has a majority, and no vote counts twice in a term.
@ProofOnly
interface RaftElectionLemmas {

    /// A leader has the votes of a majority.
    record LeaderHasMajority(At<Server> server, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return server.state().role() != Role.LEADER
                    || 2 * server.state().votes().size() > bounds.servers();
        }
    }

    /// Two servers in the same term have no voter in common.
    record VotersAreDisjoint(At<Server> first, At<Server> second) implements Invariant {
        @Override
        public boolean holds() {
            return first.id().equals(second.id())
                    || first.state().term() != second.state().term()
                    || Collections.disjoint(first.state().votes(), second.state().votes());
        }
    }

    /// A voter whose vote was counted has reached the term of the candidate.
    record CountedVoterHasReachedTerm(At<Server> candidate, At<Server> voter) implements Invariant {
        @Override
        public boolean holds() {
            return !candidate.state().votes().contains(voter.id())
                    || voter.state().term() >= candidate.state().term();
        }
    }

    /// A voter whose vote was counted has not voted for another server in that term.
    record CountedVoterIsLoyal(At<Server> candidate, Packet<Vote> vote) implements Invariant {
        @Override
        public boolean holds() {
            return candidate.id().equals(vote.destination())
                    || !candidate.state().votes().contains(vote.source())
                    || candidate.state().term() != vote.message().term();
        }
    }

    /// The sender of a vote has reached its term.
    record VoterHasReachedTerm(At<Server> voter, Packet<Vote> vote) implements Invariant {
        @Override
        public boolean holds() {
            return !voter.id().equals(vote.source())
                    || voter.state().term() >= vote.message().term();
        }
    }

    /// A server votes for one candidate in each term.
    record OneVotePerTerm(Packet<Vote> first, Packet<Vote> second) implements Invariant {
        @Override
        public boolean holds() {
            return !first.source().equals(second.source())
                    || first.destination().equals(second.destination())
                    || first.message().term() != second.message().term();
        }
    }
}

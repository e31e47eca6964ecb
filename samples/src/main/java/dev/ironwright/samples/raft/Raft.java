package dev.ironwright.samples.raft;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;

/// The Raft consensus algorithm: leader election, log replication and restarts.
///
/// Based on figure 2 of Ongaro and Ousterhout's "In Search of an Understandable Consensus
/// Algorithm". A server votes once per term, and only for a candidate whose log is at least as
/// up to date as its own. The elected leader appends commands and replicates them one at a
/// time. An entry of its own term is committed, with all earlier entries, once a majority
/// stores it. The term, vote and log survive a restart.
///
/// The network retains every packet, which models loss, duplication and reordering. A leader
/// therefore sends all possible AppendEntries messages at once, and counts votes and
/// acknowledgements directly in its inbox.
public final class Raft
        implements Protocol<Raft.Bounds>, Elections, Replication, Safety, Goals, RaftPictures {

    /// The bounds of the search.
    ///
    /// @param entries the maximum log length
    /// @param heartbeats whether a leader repeats its messages, which adds no states
    /// @param candidates the candidate for terms 1, 2, …; any server may run in later terms
    public record Bounds(
            @Default("3") @Range(min = 1, max = 5) int servers,
            @Default("2") @Exploring("30") @Range(min = 0, max = 99) int terms,
            @Default("2") @Exploring("30") @Range(min = 0, max = 99) int entries,
            @Default("false") @Exploring("true") boolean heartbeats,
            @Default("") List<Integer> candidates) {

        /// The log indexes, from 1.
        public List<Integer> indexes() {
            return range(1, entries);
        }

        /// True when an entry can be committed and a follower can learn that.
        public boolean canCommit() {
            return terms > 0 && entries > 0 && servers > 1;
        }

        /// True when a leader's entry can be committed by a leader of a newer term.
        public boolean canCommitOldEntries() {
            return terms > 1 && entries > 1;
        }

        /// True when two servers can lead, the newer one without the older one's entry.
        public boolean canOverwriteEntries() {
            return terms > 1 && entries > 0 && servers > 2 && candidateCount() > 1;
        }

        /// True when a server can vote in more than one term.
        public boolean canVoteInTwoTerms() {
            return terms > 1 && servers > 1;
        }

        /// True when two servers can be candidates in one term, and the winner can commit.
        public boolean canContestElection() {
            return terms > candidates.size() && servers > 2 && entries > 0;
        }

        private long candidateCount() {
            return terms > candidates.size()
                    ? servers
                    : candidates.stream().limit(terms).distinct().count();
        }

        boolean mayCampaign(HostId server, int term) {
            return term <= terms
                    && (term > candidates.size() || candidates.get(term - 1) == server.index());
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Server.class, bounds.servers(), _ -> Outcome.to(Server.INITIAL))
                .over(Network.UNORDERED_DUPLICATING);
    }

    /// Whether so many others make a majority together with the acting server.
    static boolean isMajority(int others, Local at) {
        return others + 1 > at.role().size() / 2;
    }

    /// A server crashes and comes back with its term, its vote and its log.
    @Fault(replayable = true)
    public record Restart() implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            var restartedServer = self.restarted();
            return restartedServer.equals(self)
                    ? skip("has no volatile state to lose")
                    : to(restartedServer);
        }
    }

    /// The model may terminate once all servers are in the last term.
    public record TermsUsed(At<Server> server, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return server.state().term() == bounds.terms();
        }
    }
}

import dev.ironwright.protocols.*;

import java.util.function.Predicate;

/// Proves the claims of [Tickets] for any number of nodes, buyers, terms and tickets.
///
/// A reply needs a majority that stores its range, and a leader needs a majority that votes. Some
/// node is in both, so a later leader starts after each range that is or can still be handed out.
/// The network keeps every packet, so the packets are the history of the nodes.
@ProofOnly
@Proof(
        of = Tickets.OneLeader.class,
        followsFrom = {
            TicketsLemmas.LeaderWasElected.class,
            TicketsLemmas.VoteWasRequested.class,
            TicketsLemmas.CandidateDoesNotVote.class,
            TicketsLemmas.OneVotePerTerm.class
        })
@Proof(
        of = Tickets.NoOverlap.class,
        uses = {TicketsLemmas.OverlappingRangeIsLost.class, TicketsLemmas.SupporterStored.class})
interface TicketsLemmas {

    static boolean holdsForMajority(
            Hosts<Tickets.Node> nodes, Predicate<At<Tickets.Node>> condition) {
        return 2 * nodes.stream().filter(condition).count() > nodes.size();
    }

    /// A majority voted for the leader, who counts without a packet.
    static boolean isElected(
            HostId leader, int term, Hosts<Tickets.Node> nodes, Packets<Tickets.Vote> votes) {
        return holdsForMajority(
                nodes,
                node ->
                        node.id().equals(leader)
                                || votes.stream()
                                        .anyMatch(it ->
                                                it.source().equals(node.id())
                                                        && it.destination().equals(leader)
                                                        && it.message().term() == term));
    }

    /// The node is the leader, or has acknowledged its message.
    static boolean hasStored(
            HostId node, HostId leader, Tickets.Store store, Packets<Tickets.Stored> acks) {
        var ack = new Tickets.Stored(store.term(), store.last());
        return node.equals(leader)
                || acks.stream()
                        .anyMatch(it ->
                                it.source().equals(node)
                                        && it.destination().equals(leader)
                                        && it.message().equals(ack));
    }

    /// No majority has stored the leader's message or still can.
    static boolean isLost(
            HostId leader,
            Tickets.Store store,
            Hosts<Tickets.Node> nodes,
            Packets<Tickets.Stored> acks) {
        return !holdsForMajority(
                nodes,
                it -> it.state().term() <= store.term() || hasStored(it.id(), leader, store, acks));
    }

    static Tickets.Store latestStore(At<Tickets.Node> node) {
        return new Tickets.Store(node.state().term(), node.state().last());
    }

    // A node's term and last ticket never decrease.

    @Proof
    record CandidateKeepsTerm(Packet<Tickets.RequestVote> request, At<Tickets.Node> node)
            implements Invariant {
        public boolean holds() {
            return !request.source().equals(node.id())
                    || request.message().term() <= node.state().term();
        }
    }

    @Proof
    record VoterKeepsTerm(Packet<Tickets.Vote> vote, At<Tickets.Node> node) implements Invariant {
        public boolean holds() {
            return !vote.source().equals(node.id()) || vote.message().term() <= node.state().term();
        }
    }

    @Proof
    record LeaderKeepsRange(Packet<Tickets.Store> store, At<Tickets.Node> node)
            implements Invariant {
        public boolean holds() {
            return !store.source().equals(node.id())
                    || store.message().term() <= node.state().term()
                            && store.message().last() <= node.state().last();
        }
    }

    @Proof
    record FollowerKeepsRange(Packet<Tickets.Stored> ack, At<Tickets.Node> node)
            implements Invariant {
        public boolean holds() {
            return !ack.source().equals(node.id())
                    || ack.message().term() <= node.state().term()
                            && ack.message().last() <= node.state().last();
        }
    }

    // A term has one leader.

    @Proof
    record VoteWasRequested(Packet<Tickets.Vote> vote, Packets<Tickets.RequestVote> requests)
            implements Invariant {
        public boolean holds() {
            return requests.stream()
                    .anyMatch(it ->
                            it.source().equals(vote.destination())
                                    && it.message().term() == vote.message().term());
        }
    }

    @Proof(uses = {CandidateKeepsTerm.class, VoterKeepsTerm.class})
    record CandidateDoesNotVote(Packet<Tickets.RequestVote> request, Packet<Tickets.Vote> vote)
            implements Invariant {
        public boolean holds() {
            return !request.source().equals(vote.source())
                    || request.message().term() != vote.message().term();
        }
    }

    @Proof(uses = VoterKeepsTerm.class)
    record OneVotePerTerm(Packet<Tickets.Vote> a, Packet<Tickets.Vote> b) implements Invariant {
        public boolean holds() {
            return !a.source().equals(b.source())
                    || a.message().term() != b.message().term()
                    || a.destination().equals(b.destination());
        }
    }

    /// A candidate has the vote of each supporter, and has adopted the ticket in that vote.
    @Proof(uses = PendingRangeIsLatest.class)
    record SupporterVoted(
            At<Tickets.Node> node, At<Tickets.Node> voter, Packets<Tickets.Vote> votes)
            implements Invariant {
        public boolean holds() {
            var self = node.state();
            return self.role() != Tickets.Role.CANDIDATE
                    || !self.support().contains(voter.id())
                    || voter.id().equals(node.id())
                    || votes.stream()
                            .anyMatch(it ->
                                    it.source().equals(voter.id())
                                            && it.destination().equals(node.id())
                                            && it.message().term() == self.term()
                                            && it.message().last() <= self.last());
        }
    }

    @Proof(uses = {SupporterVoted.class, PendingRangeIsLatest.class})
    record LeaderWasElected(
            At<Tickets.Node> node, Hosts<Tickets.Node> nodes, Packets<Tickets.Vote> votes)
            implements Invariant {
        public boolean holds() {
            return node.state().role() != Tickets.Role.LEADER
                    || isElected(node.id(), node.state().term(), nodes, votes);
        }
    }

    @Proof(uses = LeaderWasElected.class)
    record SenderWasElected(
            Packet<Tickets.Store> store, Hosts<Tickets.Node> nodes, Packets<Tickets.Vote> votes)
            implements Invariant {
        public boolean holds() {
            return isElected(store.source(), store.message().term(), nodes, votes);
        }
    }

    @Proof(
            followsFrom = {
                LeaderWasElected.class,
                SenderWasElected.class,
                VoteWasRequested.class,
                CandidateDoesNotVote.class,
                OneVotePerTerm.class
            })
    record OnlyLeaderSends(Packet<Tickets.Store> store, At<Tickets.Node> node)
            implements Invariant {
        public boolean holds() {
            return node.state().role() != Tickets.Role.LEADER
                    || node.state().term() != store.message().term()
                    || store.source().equals(node.id());
        }
    }

    // A majority has stored the range of each reply.

    /// Only a leader has a pending range, which ends at its last ticket.
    @Proof
    record PendingRangeIsLatest(At<Tickets.Node> node) implements Invariant {
        public boolean holds() {
            var self = node.state();
            if (self.pending().isEmpty()) return true;
            var range = self.pending().get().reply();
            return self.role() == Tickets.Role.LEADER
                    && range.first() <= range.last()
                    && range.last() == self.last();
        }
    }

    @Proof(uses = PendingRangeIsLatest.class)
    record PendingRangeWasSent(
            At<Tickets.Node> node, At<Tickets.Node> peer, Packets<Tickets.Store> stores)
            implements Invariant {
        public boolean holds() {
            return node.state().pending().isEmpty()
                    || peer.id().equals(node.id())
                    || stores.stream()
                            .anyMatch(it ->
                                    it.source().equals(node.id())
                                            && it.destination().equals(peer.id())
                                            && it.message().equals(latestStore(node)));
        }
    }

    @Proof
    record StoredWasRequested(Packet<Tickets.Stored> ack, Packets<Tickets.Store> stores)
            implements Invariant {
        public boolean holds() {
            var store = new Tickets.Store(ack.message().term(), ack.message().last());
            return stores.stream()
                    .anyMatch(it ->
                            it.source().equals(ack.destination()) && it.message().equals(store));
        }
    }

    @Proof(uses = PendingRangeIsLatest.class)
    record SupporterStored(
            At<Tickets.Node> node, At<Tickets.Node> peer, Packets<Tickets.Stored> acks)
            implements Invariant {
        public boolean holds() {
            return node.state().pending().isEmpty()
                    || !node.state().support().contains(peer.id())
                    || hasStored(peer.id(), node.id(), latestStore(node), acks);
        }
    }

    @Proof(
            during = Tickets.CountStored.class,
            uses = {SupporterStored.class, StoredWasRequested.class, PendingRangeIsLatest.class})
    record ReplyWasStored(
            Packet<Tickets.Reserved> reply,
            Hosts<Tickets.Node> nodes,
            Packets<Tickets.Store> stores,
            Packets<Tickets.Stored> acks)
            implements Invariant {
        public boolean holds() {
            return stores.stream()
                    .anyMatch(store ->
                            store.source().equals(reply.source())
                                    && store.message().last() == reply.message().last()
                                    && holdsForMajority(
                                            nodes,
                                            it ->
                                                    hasStored(
                                                            it.id(),
                                                            store.source(),
                                                            store.message(),
                                                            acks)));
        }
    }

    // A leader continues after each range that is not lost.

    @Proof(uses = {LeaderKeepsRange.class, VoterKeepsTerm.class})
    record VoteCoversSentRange(Packet<Tickets.Vote> vote, Packet<Tickets.Store> store)
            implements Invariant {
        public boolean holds() {
            return !vote.source().equals(store.source())
                    || vote.message().term() <= store.message().term()
                    || store.message().last() <= vote.message().last();
        }
    }

    @Proof(uses = {FollowerKeepsRange.class, VoterKeepsTerm.class})
    record VoteCoversStoredRange(Packet<Tickets.Vote> vote, Packet<Tickets.Stored> ack)
            implements Invariant {
        public boolean holds() {
            return !vote.source().equals(ack.source())
                    || vote.message().term() <= ack.message().term()
                    || ack.message().last() <= vote.message().last();
        }
    }

    /// A range of an earlier term is lost, unless it ends before the leader's next ticket.
    @Proof(uses = PendingRangeIsLatest.class)
    @Proof(
            during = Tickets.CountVote.class,
            uses = {
                SupporterVoted.class,
                VoterKeepsTerm.class,
                VoteCoversSentRange.class,
                VoteCoversStoredRange.class,
                LeaderKeepsRange.class,
                FollowerKeepsRange.class
            })
    @Proof(
            during = Tickets.SendHeartbeat.class,
            uses = {LeaderWasElected.class, VoterKeepsTerm.class, StoredWasRequested.class})
    @Proof(
            during = Tickets.TakeRange.class,
            uses = {
                LeaderWasElected.class,
                VoterKeepsTerm.class,
                StoredWasRequested.class,
                LeaderKeepsRange.class
            })
    record MissedRangeIsLost(
            Packet<Tickets.Store> store,
            At<Tickets.Node> node,
            Hosts<Tickets.Node> nodes,
            Packets<Tickets.Stored> acks)
            implements Invariant {
        public boolean holds() {
            var self = node.state();
            long next = self.pending().map(it -> it.reply().first()).orElse(self.last() + 1);
            return self.role() != Tickets.Role.LEADER
                    || self.term() <= store.message().term()
                    || store.message().last() < next
                    || isLost(store.source(), store.message(), nodes, acks);
        }
    }

    /// A pending range that overlaps a reply is lost, so it is never handed out.
    @Proof(uses = PendingRangeIsLatest.class)
    @Proof(
            during = Tickets.TakeRange.class,
            uses = {
                ReplyWasStored.class,
                MissedRangeIsLost.class,
                OnlyLeaderSends.class,
                StoredWasRequested.class,
                LeaderKeepsRange.class,
                FollowerKeepsRange.class
            })
    @Proof(
            during = Tickets.CountStored.class,
            uses = {
                MissedRangeIsLost.class,
                OnlyLeaderSends.class,
                PendingRangeWasSent.class,
                SupporterStored.class
            })
    record OverlappingRangeIsLost(
            Packet<Tickets.Reserved> reply,
            At<Tickets.Node> node,
            Hosts<Tickets.Node> nodes,
            Packets<Tickets.Stored> acks)
            implements Invariant {
        public boolean holds() {
            if (node.state().pending().isEmpty()) return true;
            var range = node.state().pending().get().reply();
            return range.last() < reply.message().first()
                    || reply.message().last() < range.first()
                    || isLost(node.id(), latestStore(node), nodes, acks);
        }
    }
}

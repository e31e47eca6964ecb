import static dev.ironwright.protocols.Values.*;
import dev.ironwright.protocols.*;
import java.util.*;

/// Paxos for many slots, whose ballots are records.
public final class MultiPaxos implements Protocol<MultiPaxos.Bounds> {
    record Bounds(@Default("2") @Range(min = 1) int leaders, @Default("3") @Range(min = 1) int acceptors,
            @Default("1") int rounds, @Default("1") int slotCount, @Default("1,2") List<Integer> values) {
        List<Integer> slots() { return range(1, slotCount); }
    }
    record Ballot(int round, int owner) implements Comparable<Ballot> {
        public int compareTo(Ballot o) { return round != o.round ? Integer.compare(round, o.round) : Integer.compare(owner, o.owner); }
    }
    record Vote(Ballot ballot, int value) {}
    record Leader(Ballot ballot, int slot, boolean preparing, Set<HostId> heard, Optional<Vote> best) {}
    record Acceptor(Ballot promised, Map<Integer, Vote> votes) {}
    record Learner(Map<Integer, Integer> chosen) {}
    record Prepare(Ballot ballot, int slot) implements Message {}
    record Promise(Ballot ballot, int slot, Optional<Vote> vote) implements Message {}
    record Accept(Ballot ballot, int slot, int value) implements Message {}
    record Accepted(Ballot ballot, int slot, int value) implements Message {}
    public Setup setup(Bounds b) {
        return new Setup().hosts(Leader.class, b.leaders, at -> Outcome.to(new Leader(new Ballot(0, at.index()), 1, false, Set.of(), Optional.empty())))
                .hosts(Acceptor.class, b.acceptors, _ -> Outcome.to(new Acceptor(new Ballot(0, 0), Map.of())))
                .hosts(Learner.class, 2, _ -> Outcome.to(new Learner(Map.of()))).mayStop();
    }
    record Start(int slot, Bounds bounds) implements HostAction<Leader> {
        public Outcome<Leader> step(Leader self, Local at) {
            if (self.ballot.round >= bounds.rounds) return skip("is done");
            var ballot = new Ballot(self.ballot.round + 1, at.index());
            return to(new Leader(ballot, slot, true, Set.of(), Optional.empty())).broadcast(at.hosts(Acceptor.class), new Prepare(ballot, slot));
        }
    }
    record OnPrepare() implements Receive<Acceptor, Prepare> {
        public Outcome<Acceptor> step(Acceptor self, Packet<Prepare> in, Local at) {
            var m = in.message();
            if (m.ballot.compareTo(self.promised) <= 0) return skip("is stale");
            return to(new Acceptor(m.ballot, self.votes)).send(in.source(), new Promise(m.ballot, m.slot, Optional.ofNullable(self.votes.get(m.slot))));
        }
    }
    record OnPromise() implements Receive<Leader, Promise> {
        public Outcome<Leader> step(Leader self, Packet<Promise> in, Local at) {
            var m = in.message();
            if (!self.preparing || !m.ballot.equals(self.ballot) || m.slot != self.slot) return skip("is stale");
            boolean newer = m.vote.isPresent() && (self.best.isEmpty() || m.vote.get().ballot.compareTo(self.best.get().ballot) > 0);
            return to(new Leader(self.ballot, self.slot, true, plus(self.heard, in.source()), newer ? m.vote : self.best));
        }
    }
    record Propose(int value, Bounds bounds) implements HostAction<Leader> {
        public Outcome<Leader> step(Leader self, Local at) {
            if (!self.preparing || self.heard.size() < bounds.acceptors / 2 + 1) return skip("must wait");
            return to(new Leader(self.ballot, self.slot, false, Set.of(), Optional.empty()))
                    .broadcast(at.hosts(Acceptor.class), new Accept(self.ballot, self.slot, self.best.map(Vote::value).orElse(value)));
        }
    }
    record OnAccept() implements Receive<Acceptor, Accept> {
        public Outcome<Acceptor> step(Acceptor self, Packet<Accept> in, Local at) {
            var m = in.message();
            if (m.ballot.compareTo(self.promised) < 0) return skip("is stale");
            return to(new Acceptor(m.ballot, put(self.votes, m.slot, new Vote(m.ballot, m.value))))
                    .broadcast(at.hosts(Learner.class), new Accepted(m.ballot, m.slot, m.value));
        }
    }
    record Learn(Bounds bounds) implements ReadInbox<Learner, Accepted> {
        public Outcome<Learner> step(Learner self, Inbox<Accepted> in, Local at) {
            for (var packet : in) {
                var m = packet.message();
                if (!self.chosen.containsKey(m.slot) && in.sources(it -> it.equals(m)).size() >= bounds.acceptors / 2 + 1) return to(new Learner(put(self.chosen, m.slot, m.value)));
            }
            return skip("must wait");
        }
    }
    record Agreement(At<Learner> a, At<Learner> b) implements Invariant {
        public boolean holds() {
            return a.state().chosen.keySet().stream().allMatch(it -> !b.state().chosen.containsKey(it) || a.state().chosen.get(it).equals(b.state().chosen.get(it)));
        }
    }
}

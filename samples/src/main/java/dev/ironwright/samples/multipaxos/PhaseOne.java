package dev.ironwright.samples.multipaxos;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.multipaxos.PaxosMessage.Accept;
import dev.ironwright.samples.multipaxos.PaxosMessage.Prepare;
import dev.ironwright.samples.multipaxos.PaxosMessage.Promise;
import dev.ironwright.samples.multipaxos.Votes.Command;
import dev.ironwright.samples.multipaxos.Votes.Vote;

/// The phase 1 actions of Multi-Paxos, in which a leader establishes a ballot for all slots.
interface PhaseOne {

    /// Phase 1a: a leader starts its next ballot, abandoning the previous one.
    @Triggered(Trigger.TIMEOUT)
    record StartBallot(MultiPaxos.Bounds bounds) implements HostAction<Leader> {
        @Override
        public Outcome<Leader> step(Leader self, Local at) {
            int next = bounds.nextBallot(at.self(), self.ballot());
            if (next > bounds.lastBallot()) {
                return skip("its next ballot would exceed the ballot limit");
            }
            return to(self.startBallot(next))
                    .broadcast(at.hosts(Acceptor.class), new Prepare(next));
        }
    }

    /// Phase 1b: an acceptor promises a ballot that is higher than its last promise.
    record GivePromise() implements Receive<Acceptor, Prepare> {
        @Override
        public Outcome<Acceptor> step(Acceptor self, Packet<Prepare> in, Local at) {
            int ballot = in.message().ballot();
            if (ballot <= self.promised()) return skip("has promised this ballot or a newer one");
            return to(new Acceptor(ballot, self.votes()))
                    .send(in.source(), new Promise(ballot, self.votes()));
        }
    }

    /// A leader receives a promise.
    record HearPromise() implements Receive<Leader, Promise> {
        @Override
        public Outcome<Leader> step(Leader self, Packet<Promise> in, Local at) {
            if (in.message().ballot() != self.ballot()) {
                return skip("the promise is for another ballot");
            }
            if (self.leads()) return skip("is already the leader");
            if (self.promised().contains(in.source())) return skip("already has this promise");
            return to(self.recordPromise(in.source(), in.message().votes()));
        }
    }

    /// After a majority has promised, the leader re-proposes the reported votes and fills gaps.
    @Triggered(Trigger.AUTOMATIC)
    record TakeOver(MultiPaxos.Bounds bounds) implements HostAction<Leader> {
        @Override
        public Outcome<Leader> step(Leader self, Local at) {
            if (self.leads()) return skip("is already the leader");
            if (!bounds.isMajority(self.promised().size())) return skip("no majority has promised");
            int last = self.votes().lastSlot();
            var move = to(self.withNextSlot(last + 1));
            for (int slot = 1; slot <= last; slot++) {
                var command = self.votes().voteAt(slot).map(Vote::command).orElse(Command.NO_OP);
                var accept = new Accept(self.ballot(), slot, command);
                move = move.broadcast(at.hosts(Acceptor.class), accept);
            }
            return move;
        }
    }
}

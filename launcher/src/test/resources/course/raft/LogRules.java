import dev.ironwright.protocols.*;

import java.util.List;

/// The reference solution.
public interface LogRules {

    record GiveVote() implements Receive<RaftLab.Server, RaftLab.AskVote> {
        @Override
        public Outcome<RaftLab.Server> step(
                RaftLab.Server self, Packet<RaftLab.AskVote> in, Local at) {
            var ask = in.message();
            if (ask.term() <= self.term()) return skip("has seen this term");
            var next = new RaftLab.Server(ask.term(), false, self.log(), self.committed());
            boolean behind =
                    ask.lastTerm() < self.lastTerm()
                            || ask.lastTerm() == self.lastTerm()
                                    && ask.length() < self.log().size();
            return behind ? to(next) : to(next).send(in.source(), new RaftLab.Vote(ask.term()));
        }
    }

    record TakeLog() implements Receive<RaftLab.Server, RaftLab.Append> {
        @Override
        public Outcome<RaftLab.Server> step(
                RaftLab.Server self, Packet<RaftLab.Append> in, Local at) {
            int term = in.message().term();
            var theirs = in.message().log();
            if (term < self.term()) return skip("has seen a higher term");
            var log = RaftLab.startsWith(self.log(), theirs) ? self.log() : theirs;
            return to(new RaftLab.Server(term, false, log, self.committed()))
                    .send(in.source(), new RaftLab.Same(term, theirs.size()));
        }
    }

    record Commit() implements ReadInbox<RaftLab.Server, RaftLab.Same> {
        @Override
        public Outcome<RaftLab.Server> step(RaftLab.Server self, Inbox<RaftLab.Same> in, Local at) {
            if (!self.leads()) return skip("is not the leader");
            int most =
                    in.messages()
                            .filter(same -> same.term() == self.term())
                            .mapToInt(RaftLab.Same::length)
                            .max()
                            .orElse(0);
            if (most <= self.committed().size()) return skip("has nothing new to commit");
            List<Integer> entries = self.log().subList(0, most);
            if (entries.getLast() != self.term()) return skip("the entry is of an older term");
            return to(self.with(RaftLab.Server::committed, entries));
        }
    }
}

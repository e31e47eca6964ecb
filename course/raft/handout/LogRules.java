import dev.ironwright.protocols.*;

/// The rules for voting, replicating and committing. Fill in the three gaps and submit this file.
public interface LogRules {

    /// A server receives a request for its vote.
    record GiveVote() implements Receive<RaftLab.Server, RaftLab.AskVote> {
        @Override
        public Outcome<RaftLab.Server> step(
                RaftLab.Server self, Packet<RaftLab.AskVote> in, Local at) {
            // Gap 1. Which terms are stale, and which logs are too far behind to get a vote?
            //     return to(new RaftLab.Server(…, false, self.log(), self.committed()))
            //             .send(in.source(), new RaftLab.Vote(…));
            return skip("gap 1 is open");
        }
    }

    /// A server receives a leader's log, possibly late. It adopts that log, but keeps its own if its
    /// own is an extension of it.
    record TakeLog() implements Receive<RaftLab.Server, RaftLab.Append> {
        @Override
        public Outcome<RaftLab.Server> step(
                RaftLab.Server self, Packet<RaftLab.Append> in, Local at) {
            // Gap 2. Which terms are stale? Use RaftLab.startsWith to compare two logs.
            //     return to(new RaftLab.Server(…, false, …, self.committed()))
            //             .send(in.source(), new RaftLab.Same(…, …));
            return skip("gap 2 is open");
        }
    }

    /// A leader commits entries that a majority stores: the leader and one other server.
    record Commit() implements ReadInbox<RaftLab.Server, RaftLab.Same> {
        @Override
        public Outcome<RaftLab.Server> step(RaftLab.Server self, Inbox<RaftLab.Same> in, Local at) {
            if (!self.leads()) return skip("is not the leader");
            // Gap 3. in.messages() contains every Same ever sent to this server. Which of them
            // count? Is it safe to commit every entry that two servers store?
            //     return to(self.with(RaftLab.Server::committed, …));
            return skip("gap 3 is open");
        }
    }
}

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raftservice.*;
import dev.ironwright.samples.raftservice.Part.Leader;

import java.util.*;

/// raft-service, in which a server loses its disk at any moment and `cluster replace` rebuilds it.
///
/// Packets that the lost server sent may still arrive, although the runtime discards them.
public final class RaftReplacement
        implements Protocol<Bounds>, Elections, Replication, Requests, Safety {

    /// The operator's command: the states of the paused servers, until it has replaced one.
    record Operator(Map<HostId, Server> paused, boolean done) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new RaftService().setup(bounds).shared(new Operator(Map.of(), false));
    }

    record Pause() implements HostSharedAction<Server, Operator> {
        @Override
        public Outcome<Server> step(Server self, Operator operator, Local at) {
            var paused = new TreeMap<>(operator.paused());
            if (operator.done() || paused.size() == at.peers().size()) return skip("is not needed");
            if (paused.ceilingKey(at.self()) != null || at.index() > paused.size() + 1) {
                return skip("servers pause in order");
            }
            paused.put(at.self(), self);
            return to(self).write(new Operator(Map.copyOf(paused), false));
        }
    }

    record PausedServersWait(Operator operator, At<Server> server) implements Constraint {
        @Override
        public boolean holds() {
            return operator.paused().getOrDefault(server.id(), server.state()).equals(server.state());
        }
    }

    record ReplaceDisk(Bounds bounds) implements HostSharedAction<Server, Operator> {
        @Override
        public Outcome<Server> step(Server self, Operator operator, Local at) {
            if (!operator.paused().keySet().containsAll(at.peers())) return skip("peers still run");
            var start = new RaftService().setup(bounds).roles().getFirst().start().apply(at);
            var empty = (Server) ((Outcome.Move<?>) start).next();
            var next = Replacement.rebuild(empty, operator.paused(), at);
            if (next.isEmpty()) return skip("too few members survive");
            return to(next.get()).write(new Operator(Map.of(), true));
        }
    }

    /// Limits terms and candidates as raft-service does.
    record FewElections(StartElection action, Change<Server> server, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            int term = (int) server.after().term();
            return term <= bounds.terms()
                    && (term > bounds.candidates().size()
                            || bounds.candidates().get(term - 1) == server.id().index());
        }
    }

    record CommitsInLastTerm(Operator operator, At<Server> server, Bounds bounds)
            implements Reachable {
        @Override
        public boolean holds() {
            return operator.done()
                    && server.state().part() instanceof Leader
                    && server.state().store().applied() >= bounds.terms();
        }
    }

    record MayStop() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}

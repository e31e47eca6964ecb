package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.KeyValueService;
import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.history.History;
import dev.ironwright.samples.raftservice.RaftMessage.Reply;
import dev.ironwright.samples.raftservice.RaftMessage.Request;

import java.util.Set;
import java.util.stream.Collectors;

/// Servers keep one map for their clients, while servers come and go.
///
/// Raft after Ongaro's dissertation "Consensus: Bridging Theory and Practice" (2014): chapter 3,
/// members that change one at a time (4.1 to 4.3, with the correction of 2015), snapshots (5),
/// clients whose requests are applied once (6.3), reads without an entry in the log (6.4), and votes
/// that are asked for before a term begins (9.6). Each action is what a running server does.
@KeyValueService
@Replicated(Replacement.class)
public final class RaftService
        implements Protocol<Bounds>, Elections, Replication, Requests, Safety, Goals {

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Server.class,
                        bounds.servers(),
                        at -> Outcome.to(first(at, bounds.parameters())))
                .hosts(Client.class, bounds.clients().size(), _ -> Outcome.to(new Client(0, false)))
                .clients(Client.class, Request.class, Reply.class)
                .ghost(new Observer(History.of(bounds.clients().size())))
                .faults(
                        new Faults()
                                .crashes(Server.class, bounds.crashes(), Server::crashed)
                                .drops(bounds.drops()))
                .handlingRetries()
                .boundingSessions()
                .over(Network.ORDERED);
    }

    private static Server first(Local at, Parameters parameters) {
        Set<HostId> members =
                at.role().stream()
                        .limit(parameters.members())
                        .collect(Collectors.toUnmodifiableSet());
        return Server.startingWith(members);
    }

    /// Terms end somewhere, and in each of them may stand who the bounds say.
    record StandsInTurn(Change<Server> server, Bounds bounds) implements StepConstraint {
        @Override
        public boolean holds() {
            var next = server.after();
            return next.term() == server.before().term()
                    || next.votedFor().stream().noneMatch(server.id()::equals)
                    || bounds.mayStand(server.id(), next.term());
        }

        @Override
        public String reason() {
            return "has no term to stand in";
        }
    }

    /// Who waits to hear if it would be elected could ask again for ever.
    record AsksOnce(Elections.StartElection action, Change<Server> server)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return !(server.before().part() instanceof Part.PreCandidate);
        }

        @Override
        public String reason() {
            return "has asked";
        }
    }

    /// The network may lose everything, so it may be over anywhere.
    record Anywhere() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}

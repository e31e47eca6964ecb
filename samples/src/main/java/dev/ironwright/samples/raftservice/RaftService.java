package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.KeyValueService;
import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.history.History;
import dev.ironwright.samples.raftservice.RaftMessage.Reply;
import dev.ironwright.samples.raftservice.RaftMessage.Request;

import java.util.Set;
import java.util.stream.Collectors;

/// A replicated key-value service on Raft, with membership changes.
///
/// It follows Ongaro's dissertation "Consensus: Bridging Theory and Practice" (2014): basic
/// Raft (chapter 3), single-server membership changes (4.1 to 4.3, with the correction of
/// 2015), snapshots (5), client sessions (6.3), reads that bypass the log (6.4) and pre-vote
/// (9.6). Generated servers run the same actions.
@KeyValueService(transactions = true)
@Replicated(Replacement.class)
public final class RaftService
        implements Protocol<Bounds>, Elections, Replication, Requests, Safety, Availability, Goals {

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Server.class,
                        bounds.servers(),
                        at -> Outcome.to(initialServer(at, bounds.parameters())))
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

    private static Server initialServer(Local at, Parameters parameters) {
        Set<HostId> members =
                at.role().stream()
                        .limit(parameters.members())
                        .collect(Collectors.toUnmodifiableSet());
        return Server.initial(members);
    }

    /// Limits elections to the terms and candidates that the bounds allow.
    record StandsInTurn(Change<Server> server, Bounds bounds) implements StepConstraint {
        @Override
        public boolean holds() {
            var next = server.after();
            return next.term() == server.before().term()
                    || next.votedFor().stream().noneMatch(server.id()::equals)
                    || bounds.mayCampaign(server.id(), next.term());
        }

        @Override
        public String reason() {
            return "may not be a candidate in this term";
        }
    }

    /// Prunes repeated pre-vote requests, which would make the state space infinite.
    record AsksOnce(Elections.StartElection action, Change<Server> server)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return !(server.before().part() instanceof Part.PreCandidate);
        }

        @Override
        public String reason() {
            return "has already requested pre-votes";
        }
    }

    /// Allows termination in any state, because the network may lose every packet.
    record Anywhere() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }

    /// Draws a server's role, term and progress.
    record ServerPicture(At<Server> server) implements Picture {
        @Override
        public Shape shape() {
            var state = server.state();
            var role =
                    switch (state.part()) {
                        case Part.Leader _ -> "LEADER";
                        case Part.Candidate _ -> "CANDIDATE";
                        case Part.PreCandidate _ -> "PRE-CANDIDATE";
                        case Part.Follower _, Part.CatchingUp _ -> "FOLLOWER";
                    };
            return column(
                    row(
                            box(role).colour(state.term()).strong(state.leads()),
                            text("term " + state.term())),
                    text(
                            "committed "
                                    + state.commitIndex()
                                    + ", keys "
                                    + state.store().values().size()));
        }
    }
}

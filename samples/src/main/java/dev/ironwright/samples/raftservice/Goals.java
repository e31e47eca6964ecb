package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raftservice.Part.Leader;
import dev.ironwright.samples.raftservice.RaftMessage.InstallSnapshot;

/// Reachability goals that show the check exercises reads, membership changes and snapshots.
interface Goals {

    /// A client has received replies to all its requests.
    record AllAnswered(At<Client> client, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return !client.state().waits()
                    && client.state().number() == bounds.requests(client.id().index()).size();
        }
    }

    /// A client has completed a read.
    @When("hasReads")
    record ReadIsAnswered(Observer observer) implements Reachable {
        @Override
        public boolean holds() {
            return observer.history().clients().stream()
                    .flatMap(client -> client.done().stream())
                    .anyMatch(it -> it.call() instanceof Command.Get);
        }
    }

    /// An entry is committed by a majority that depends on a newly added server.
    @When("addsServer")
    record AddedServerHelps(At<Server> leader, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            var state = leader.state();
            var members = state.log().configuration();
            return state.part() instanceof Leader role
                    && state.commitIndex() >= members.index()
                    && members.members().size() > bounds.parameters().members()
                    && !members.isMajority(
                            members.members().stream()
                                    .filter(host -> host.index() < bounds.parameters().members())
                                    .filter(host ->
                                            host.equals(leader.id())
                                                    || role.progress(host).match()
                                                            >= state.commitIndex())
                                    .toList());
        }
    }

    /// A leader has committed its own removal.
    @When("removesServer")
    record LeaderRemovesItself(At<Server> leader) implements Reachable {
        @Override
        public boolean holds() {
            var state = leader.state();
            var log = state.log();
            return state.isRemoved(leader.id())
                    && state.votedFor().stream().anyMatch(leader.id()::equals)
                    && log.termAt(log.configuration().index()) == state.term();
        }
    }

    /// A leader sends a snapshot to a follower that needs compacted entries.
    @When("compactsLog")
    record SnapshotIsSent(Packet<InstallSnapshot> sent) implements Reachable {
        @Override
        public boolean holds() {
            return true;
        }
    }
}

package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.KeyValueTransaction;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.samples.raftservice.RaftMessage.FromLeader;

import java.util.Map;
import java.util.Optional;

/// Raft's safety properties, which also hold during membership changes.
public interface Safety {

    /// Each term has at most one leader.
    record ElectionSafety(At<Server> leader, Packet<FromLeader> said) implements Invariant {
        @Override
        public boolean holds() {
            return said.source().equals(leader.id())
                    || !leader.state().isLeaderInTerm(said.message().term());
        }
    }

    /// If two logs have the same term at an index, they are identical up to that index.
    record LogMatching(At<Server> one, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.state().log().satisfiesLogMatching(other.state().log());
        }
    }

    /// A server's committed entries are in the log of every leader of the same or a later term.
    record LeaderCompleteness(At<Server> leader, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            return !leader.state().leads()
                    || leader.state().term() < other.state().term()
                    || leader.state().log().hasCommittedEntriesOf(other.state());
        }
    }

    /// Servers with the same applied index have the same values and client sessions.
    record StateMachineSafety(At<Server> one, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            var state = one.state().store();
            return state.applied() != other.state().store().applied()
                    || state.equals(other.state().store());
        }
    }

    /// A leader steps down once its own removal is committed.
    record RemovedLeaderSteps(At<Server> leader) implements Invariant {
        @Override
        public boolean holds() {
            return !leader.state().leads() || !leader.state().isRemoved(leader.id());
        }
    }

    /// The client history is linearizable with respect to a key-value map. A write that the quota
    /// rejects must have no effect.
    record ActsAsOneMap(Observer observer) implements Linearizable {
        @Override
        public History history() {
            return new History(
                    Values.map(observer.history().clients(), ActsAsOneMap::withoutRejectedWrites));
        }

        private static History.Client withoutRejectedWrites(History.Client client) {
            return new History.Client(
                    Values.map(client.done(), ActsAsOneMap::withoutEffectIfRejected),
                    client.pending());
        }

        /// The map has no quota, so a rejected write counts as a read without a result.
        private static History.Operation withoutEffectIfRejected(History.Operation operation) {
            boolean isRejected =
                    operation.result().orElseThrow() instanceof String result
                            && result.startsWith(KeyValueTransaction.rejection("OOM"));
            return isRejected
                    ? new History.Operation(
                            Command.of("get x"),
                            Optional.of(History.Abandoned.ABANDONED),
                            operation.before())
                    : operation;
        }

        @Override
        public OneMap specification() {
            return new OneMap();
        }
    }

    /// The sequential specification of the store, in which membership changes have no effect.
    record OneMap() implements Sequential<Map<String, String>, Command> {
        @Override
        public Map<String, String> initial() {
            return Map.of();
        }

        @Override
        public Answer<Map<String, String>> execute(Map<String, String> values, Command command) {
            if (command.changesMembers()) return new Answer<>(values, "");
            var execution = command.execute(values);
            return new Answer<>(execution.values(), execution.result());
        }
    }
}

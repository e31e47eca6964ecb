package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.samples.raftservice.RaftMessage.FromLeader;

import java.util.Map;

/// What is true at all times, whoever the members are.
public interface Safety {

    /// At most one server leads a term: nobody else has spoken as its leader.
    record ElectionSafety(At<Server> leader, Packet<FromLeader> said) implements Invariant {
        @Override
        public boolean holds() {
            return said.source().equals(leader.id())
                    || !leader.state().leads(said.message().term());
        }
    }

    /// Logs with an entry of the same term at the same place are the same up to there.
    record LogMatching(At<Server> one, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.state().log().matches(other.state().log());
        }
    }

    /// What a server knows to be committed is in the log of every leader of its term or a newer one.
    record LeaderCompleteness(At<Server> leader, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            return !leader.state().leads()
                    || leader.state().term() < other.state().term()
                    || leader.state().log().hasCommitted(other.state());
        }
    }

    /// Servers that have applied equally much have the same state, and answer repeated requests alike.
    record StateMachineSafety(At<Server> one, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            var state = one.state().store();
            return state.applied() != other.state().store().applied()
                    || state.equals(other.state().store());
        }
    }

    /// A leader that has committed its own removal does not lead on.
    record RemovedLeaderSteps(At<Server> leader) implements Invariant {
        @Override
        public boolean holds() {
            return !leader.state().leads() || !leader.state().isRemoved(leader.id());
        }
    }

    /// The servers are to clients as one map: each read gives what was put last.
    record ActsAsOneMap(Observer observer) implements Linearizable {
        @Override
        public History history() {
            return observer.history();
        }

        @Override
        public OneMap specification() {
            return new OneMap();
        }
    }

    /// A map that executes one command after the other. Who the members are is nothing to it.
    record OneMap() implements Sequential<Map<String, String>, Command> {
        @Override
        public Map<String, String> initial() {
            return Map.of();
        }

        @Override
        public Answer<Map<String, String>> execute(Map<String, String> values, Command command) {
            if (command.changesMembers()) return new Answer<>(values, "");
            var done = command.execute(values);
            return new Answer<>(done.values(), done.result());
        }
    }
}

package dev.ironwright.samples.multipaxos;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.multipaxos.PaxosMessage.Accept;
import dev.ironwright.samples.multipaxos.Votes.Command;

/// Reachability goals, which show that the model exercises the protocol's main cases.
interface Goals {

    /// A learner learns the command of every slot.
    record AllSlotsLearned(At<Learner> learner, MultiPaxos.Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return learner.state().learned().size() == bounds.lastSlot();
        }
    }

    /// A leader re-proposes a command that originated with another leader.
    @When("canChangeLeader")
    record VoteIsCarriedOver(Packet<Accept> proposal) implements Reachable {
        @Override
        public boolean holds() {
            var command = proposal.message().command();
            return command != Command.NO_OP && command != Command.of(proposal.source());
        }
    }

    /// A no-op fills a gap before a slot with a chosen command.
    @When("canLeaveLogGaps")
    record GapIsFilled(At<Learner> learner) implements Reachable {
        @Override
        public boolean holds() {
            var learnedCommands = learner.state().learned();
            return learnedCommands.get(1) == Command.NO_OP && learnedCommands.get(2) != null;
        }
    }
}

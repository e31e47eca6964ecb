package dev.ironwright.samples.multipaxos;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.multipaxos.PaxosMessage.*;

import java.util.ArrayList;
import java.util.List;

/// Visualizes Multi-Paxos states.
interface Pictures {
    /// Draws a leader's ballot and phase.
    record LeaderPicture(At<Leader> leader, MultiPaxos.Bounds bounds) implements Picture {
        @Override
        public Shape shape() {
            var state = leader.state();
            if (state.ballot() == 0) {
                return box("IDLE").colour(Colour.GRAY);
            }
            int quorum = bounds.acceptors() / 2 + 1;
            var phase = box(state.leads() ? "LEADING" : "PHASE 1").colour(Colour.BLUE);
            return column(
                    row(phase.strong(state.leads()), text("ballot " + state.ballot())),
                    text(
                            state.leads()
                                    ? "next slot " + state.next()
                                    : "promises: "
                                            + state.promised().size()
                                            + " of "
                                            + quorum
                                            + " needed"));
        }
    }

    /// Draws an acceptor's promise and its vote in each slot.
    record AcceptorPicture(At<Acceptor> acceptor) implements Picture {
        @Override
        public Shape shape() {
            var votes = new ArrayList<Shape>();
            acceptor.state()
                    .votes()
                    .bySlot()
                    .forEach((slot, vote) ->
                            votes.add(
                                    box(slot + ": " + vote.command() + " in " + vote.ballot())
                                            .colour(vote.command())));
            return column(
                    text("promised " + acceptor.state().promised()),
                    votes.isEmpty() ? text("no votes") : row(votes));
        }
    }

    /// Draws the commands that a learner has learned.
    record LearnerPicture(At<Learner> learner) implements Picture {
        @Override
        public Shape shape() {
            var log = new ArrayList<Shape>(List.of(text("log")));
            learner.state()
                    .learned()
                    .forEach((slot, command) ->
                            log.add(box(slot + ": " + command + " ✓").colour(command).strong()));
            return log.size() == 1 ? text("log empty") : row(log);
        }
    }

    /// Draws a message with a short label.
    record MessagePicture(Packet<PaxosMessage> packet) implements Picture {
        @Override
        public Shape shape() {
            return switch (packet.message()) {
                case Prepare it -> text("prepare " + it.ballot());
                case Promise it -> text("promise " + it.ballot());
                case Accept it ->
                        text("accept " + it.slot() + ": " + it.command()).colour(it.command());
                case Accepted it ->
                        text("voted " + it.slot() + ": " + it.command()).colour(it.command());
            };
        }
    }
}

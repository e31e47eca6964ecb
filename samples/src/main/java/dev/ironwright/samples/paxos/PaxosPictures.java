package dev.ironwright.samples.paxos;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.paxos.Paxos.Accept;
import dev.ironwright.samples.paxos.Paxos.Accepted;
import dev.ironwright.samples.paxos.Paxos.Acceptor;
import dev.ironwright.samples.paxos.Paxos.Learner;
import dev.ironwright.samples.paxos.Paxos.PaxosMessage;
import dev.ironwright.samples.paxos.Paxos.Prepare;
import dev.ironwright.samples.paxos.Paxos.Promise;
import dev.ironwright.samples.paxos.Paxos.Proposer;
import dev.ironwright.samples.paxos.Paxos.Vote;
import dev.ironwright.samples.paxos.Paxos.Votes;

/// Visualizes Paxos states, highlighting values that are proposed, voted for or learned.
interface PaxosPictures {

    /// Draws a proposer's own value, the highest vote reported to it, and its promises.
    record ProposerPicture(At<Proposer> proposer, Paxos.Bounds bounds) implements Picture {
        @Override
        public Shape shape() {
            var state = proposer.state();
            return column(
                    text("wants " + state.wants()).colour(state.wants()),
                    text("ballot " + state.ballot()),
                    state.newest()
                            .map(this::drawReportedVote)
                            .orElse(state.promised().isEmpty() ? nothing() : box("heard no vote")),
                    state.proposed() ? nothing() : drawPromises(state.promised().size()));
        }

        private Shape drawPromises(int count) {
            return text("promises: " + count + " of " + (bounds.acceptors() / 2 + 1) + " needed");
        }

        private Shape drawReportedVote(Vote vote) {
            return box("heard " + vote.value() + " in " + vote.ballot()).colour(vote.value());
        }
    }

    /// Draws a proposer's proposal. It reads the value from the sent packet, because a variant may
    /// choose the value by another rule.
    record SentValuePicture(At<Proposer> proposer, Packets<Accept> proposals) implements Picture {
        @Override
        public Shape shape() {
            if (!proposer.state().proposed()) return nothing();
            return proposals
                    .messages()
                    .filter(it -> it.ballot() == proposer.state().ballot())
                    .findFirst()
                    .map(it -> box("proposed " + it.value()).colour(it.value()))
                    .orElse(box("proposed"))
                    .strong();
        }
    }

    /// Draws an acceptor's promise, and its vote in the colour of the value.
    record AcceptorPicture(At<Acceptor> acceptor) implements Picture {
        @Override
        public Shape shape() {
            var state = acceptor.state();
            return column(
                            text("promised " + state.promised()),
                            state.vote().map(this::drawVote).orElse(box("no vote")))
                    .colour(Colour.GRAY);
        }

        private Shape drawVote(Vote vote) {
            return box(vote.value() + " in " + vote.ballot()).colour(vote.value()).strong();
        }
    }

    /// Draws the votes that a learner counts, and the value that it has learned, if any.
    record LearnerPicture(At<Learner> learner) implements Picture {
        @Override
        public Shape shape() {
            var state = learner.state();
            int voteCount = state.voters().size();
            return column(
                    text(
                            voteCount == 0
                                    ? "heard no vote"
                                    : voteCount
                                            + (voteCount == 1 ? " vote in " : " votes in ")
                                            + state.ballot()),
                    state.learned()
                            .map(value -> box("learned " + value).colour(value).strong())
                            .orElse(box("learned nothing")));
        }
    }

    /// Draws the chosen values, which no host needs to know.
    record ChosenPicture(Votes votes) implements Picture {
        @Override
        public Shape shape() {
            var chosenValues =
                    votes.chosen().stream()
                            .sorted()
                            .map(value -> box(value + " chosen").colour(value).strong())
                            .toList();
            return chosenValues.isEmpty() ? box("nothing chosen") : column(chosenValues);
        }
    }

    /// Draws a message in the colour of its value.
    record MessagePicture(Packet<PaxosMessage> packet) implements Picture {
        @Override
        public Shape shape() {
            return switch (packet.message()) {
                case Prepare(int ballot) -> text("prepare " + ballot);
                case Promise(int ballot, var vote) ->
                        text(
                                "promise "
                                        + ballot
                                        + vote.map(it -> ", " + it.value() + " in " + it.ballot())
                                                .orElse(""));
                case Accept(int ballot, var value) ->
                        text("accept " + ballot + " " + value).colour(value);
                case Accepted(int ballot, var value) ->
                        text("accepted " + ballot + " " + value).colour(value);
            };
        }
    }
}

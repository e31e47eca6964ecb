package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Visualizes IronRSL states.
public interface Pictures {
    /// Draws a replica's role, view and log. Executed slots have a check mark.
    record ReplicaPicture(At<Replica> replica, Bounds bounds) implements Picture {
        @Override
        public Shape shape() {
            var state = replica.state();
            var view = state.election().currentView();
            var lines =
                    new ArrayList<>(List.of(row(drawRole(view), text("view " + view)), drawLog()));
            var proposer = state.proposer();
            if (proposer.currentState() == Proposer.Phase.PHASE_1
                    && proposer.maxBallotISent1a().equals(view)) {
                int promises = proposer.received1bPackets().size();
                lines.add(text("promises: " + promises + " of " + bounds.quorum() + " needed"));
            }
            var suspectors = state.election().currentViewSuspectors();
            if (!suspectors.isEmpty()) {
                lines.add(text("leader suspected by " + suspectors).colour(Colour.RED));
            }
            var pendingRequests = state.election().pendingRequests();
            if (!pendingRequests.isEmpty()) {
                lines.add(text("pending " + formatSeqnos(pendingRequests)));
            }
            return column(lines);
        }

        private Shape drawRole(Ballot view) {
            var proposer = replica.state().proposer();
            if (bounds.stopped().contains(replica.id().index())) {
                return box("CRASHED").colour(Colour.RED);
            }
            if (view.proposerId() != replica.id().index()) {
                return box("FOLLOWER").colour(Colour.GRAY);
            }
            boolean isLeader =
                    proposer.currentState() == Proposer.Phase.PHASE_2
                            && proposer.maxBallotISent1a().equals(view);
            return box(isLeader ? "LEADER" : "PHASE 1").colour(Colour.BLUE).strong(isLeader);
        }

        /// Draws the end of the replica's log. An executed entry shows only its index.
        private Shape drawLog() {
            long executedCount = replica.state().executor().opsComplete();
            var slots = new ArrayList<Shape>(List.of(text("log")));
            long first = Math.max(0, executedCount - 8);
            if (first > 0) slots.add(text("…"));
            for (long slot = first; slot < executedCount; slot++) {
                slots.add(box(slot + ": ✓").colour(Colour.GREEN).strong());
            }
            replica.state()
                    .acceptor()
                    .votes()
                    .forEach((slot, vote) -> {
                        if (slot >= executedCount) {
                            slots.add(box(slot + ": " + formatSeqnos(vote.maxVal().requests())));
                        }
                    });
            return slots.size() == 1 ? text("log empty") : row(slots);
        }
    }

    /// Draws each request of a client, with a check mark once it is answered.
    record ClientPicture(At<Client> client) implements Picture {
        @Override
        public Shape shape() {
            var requests = new ArrayList<Shape>();
            for (long seqno = 1; seqno <= client.state().seqno(); seqno++) {
                requests.add(
                        client.state().answered().contains(seqno)
                                ? box("#" + seqno + " answered").colour(Colour.GREEN).strong()
                                : box("#" + seqno + " waiting"));
            }
            return requests.isEmpty() ? text("no request yet") : row(requests);
        }
    }

    /// Draws a message with a short label.
    record MessagePicture(Packet<RslMessage> packet) implements Picture {
        @Override
        public Shape shape() {
            return text(
                    switch (packet.message()) {
                        case MessageRequest it -> "request #" + it.seqno();
                        case MessageReply it -> "reply #" + it.seqno();
                        case Message1a it -> "1a view " + it.bal();
                        case Message1b it -> "1b view " + it.bal();
                        case Message2a it -> "2a slot " + it.opn();
                        case Message2b it -> "2b slot " + it.opn();
                        case Heartbeat it ->
                                (it.suspicious() ? "suspects " : "heartbeat ") + it.bal();
                        case StartingPhase2 it -> "phase 2 of " + it.bal();
                        case AppStateRequest it -> "state request " + it.opn();
                        case AppStateSupply it -> "state up to " + it.opn();
                    });
        }
    }

    private static String formatSeqnos(List<Request> requests) {
        return requests.isEmpty()
                ? "no-op"
                : requests.stream().map(it -> "#" + it.seqno()).collect(Collectors.joining(" "));
    }
}

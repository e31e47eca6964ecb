package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

import java.util.ArrayList;
import java.util.List;

/// Visualizes Viewstamped Replication states.
interface Pictures {
    /// Draws a replica's role, view and log. Committed operations have a check mark.
    record ReplicaPicture(At<Replica> replica, Packets<DoViewChange> logs, Bounds bounds)
            implements Picture {
        @Override
        public Shape shape() {
            var state = replica.state();
            var log = new ArrayList<Shape>(List.of(text("log")));
            for (int i = 1; i <= state.opNumber(); i++) {
                var operation = state.operation(i);
                var name = bounds.clients() == 1 ? "#" + operation.request() : operation.toString();
                log.add(
                        i <= state.commit()
                                ? box(name + " ✓").colour(Colour.GREEN).strong()
                                : box(name));
            }
            return column(
                    row(roleShape(), text("view " + state.view())),
                    state.log().isEmpty() ? text("log empty") : row(log),
                    text(state.commit() + " committed"),
                    state.isNormal()
                            ? nothing()
                            : text("last normal in view " + state.lastNormal()),
                    drawQuorum(state));
        }

        /// Shows how many of the logs that a new primary needs have been sent to it.
        private Shape drawQuorum(Replica state) {
            if (state.status() != Status.VIEW_CHANGE
                    || !bounds.primary(state.view()).equals(replica.id())) {
                return nothing();
            }
            int count = logs.sources(it -> it.view() == state.view()).size();
            return text("logs sent: " + count + " of " + (bounds.f() + 1) + " needed");
        }

        private Shape roleShape() {
            return switch (replica.state().status()) {
                case NORMAL ->
                        bounds.isPrimary(replica.state(), replica.id())
                                ? box("PRIMARY").colour(Colour.BLUE).strong()
                                : box("BACKUP").colour(Colour.GRAY);
                case VIEW_CHANGE -> box("VIEW CHANGE").colour(Colour.ORANGE);
                case RECOVERING -> box("RECOVERING").colour(Colour.RED);
            };
        }
    }

    /// Draws each request of a client, and whether a replica has sent a reply.
    record ClientPicture(At<Client> client, Packets<Reply> replies) implements Picture {
        @Override
        public Shape shape() {
            var requests = new ArrayList<Shape>();
            for (int i = 1; i <= client.state().request(); i++) {
                var operation = new Operation(client.id(), i);
                requests.add(
                        replies.messages().anyMatch(it -> it.operation().equals(operation))
                                ? box("#" + i + " reply sent").colour(Colour.GREEN).strong()
                                : box("#" + i + " waiting"));
            }
            return row(requests);
        }
    }

    /// Draws a message with a short label.
    record MessagePicture(Packet<ReplicationMessage> packet) implements Picture {
        @Override
        public Shape shape() {
            return text(
                    switch (packet.message()) {
                        case Request it -> "Request #" + it.operation().request();
                        case Reply it -> "Reply #" + it.operation().request();
                        case Prepare it -> "Prepare " + it.opNumber();
                        case PrepareOk it -> "PrepareOk " + it.opNumber();
                        case Commit it -> "Commit " + it.commit();
                        case StartViewChange it -> "StartViewChange " + it.view();
                        case DoViewChange it -> "DoViewChange " + it.view();
                        case StartView it -> "StartView " + it.view();
                        default -> packet.message().getClass().getSimpleName();
                    });
        }
    }
}

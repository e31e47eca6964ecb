package dev.ironwright.samples.pbft;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.pbft.Pbft.Bounds;
import dev.ironwright.samples.pbft.Pbft.Commit;
import dev.ironwright.samples.pbft.Pbft.NewView;
import dev.ironwright.samples.pbft.Pbft.PbftMessage;
import dev.ironwright.samples.pbft.Pbft.PrePrepare;
import dev.ironwright.samples.pbft.Pbft.Prepare;
import dev.ironwright.samples.pbft.Pbft.Proposal;
import dev.ironwright.samples.pbft.Pbft.Replica;
import dev.ironwright.samples.pbft.Pbft.ViewChange;

/// Visualizes PBFT states.
interface PbftPictures {

    /// Draws a replica's role and view, its accepted value, and its certificate or decision.
    record ReplicaPicture(At<Replica> replica, Bounds bounds) implements Picture {
        @Override
        public Shape shape() {
            if (bounds.isFaulty(replica.id())) {
                int view =
                        Math.floorMod(
                                replica.id().index() - bounds.firstPrimary(), bounds.replicas());
                return column(
                        box("BYZANTINE").colour(Colour.PURPLE).strong(),
                        text("primary of view " + view));
            }
            var state = replica.state();
            boolean isChangingView = state.view() > 0 && state.accepted().isEmpty();
            boolean isActivePrimary =
                    !isChangingView && bounds.isPrimary(replica.id(), state.view());
            return column(
                    row(
                            box(isActivePrimary ? "PRIMARY" : "BACKUP").strong(isActivePrimary),
                            text("view " + state.view())),
                    state.accepted()
                            .map(it ->
                                    text((isActivePrimary ? "proposed " : "accepted ") + it)
                                            .colour(it))
                            .orElse(text(isChangingView ? "changing view" : "no proposal")),
                    state.decided()
                            .map(it -> box("decided " + it.value()).colour(it.value()).strong())
                            .or(() -> state.prepared().map(this::certificateShape))
                            .orElse(box("not prepared")));
        }

        private Shape certificateShape(Proposal prepared) {
            return box("prepared " + prepared.value() + " in " + prepared.view())
                    .colour(prepared.value());
        }
    }

    /// Draws a message in the colour of its value.
    record MessagePicture(Packet<PbftMessage> packet) implements Picture {
        @Override
        public Shape shape() {
            return switch (packet.message()) {
                case PrePrepare(var it) -> text("pre-prepare " + it.value()).colour(it.value());
                case NewView(var it) ->
                        text("new-view " + it.view() + ", " + it.value()).colour(it.value());
                case Prepare(var it) -> voteShape("prepare ", it);
                case Commit(var it) -> voteShape("commit ", it);
                case ViewChange(int view, var prepared) ->
                        prepared.map(Proposal::value)
                                .map(it -> text("view-change " + view + ", " + it).colour(it))
                                .orElse(text("view-change " + view));
            };
        }

        private Shape voteShape(String kind, Proposal proposal) {
            return text(kind + proposal.value() + ", view " + proposal.view())
                    .colour(proposal.value());
        }
    }
}

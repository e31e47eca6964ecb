package dev.ironwright.samples.chainstore;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.chainstore.ChainStore.*;

/// Visualizes the replicas.
interface Pictures {

    /// Draws a replica's position in its chain, its epoch and its number of keys.
    record ReplicaPicture(At<Replica> replica) implements Picture {
        @Override
        public Shape shape() {
            var state = replica.state();
            return column(
                    role(state.view()),
                    text("epoch " + state.view().epoch()),
                    text("keys: " + state.store().entries().size()));
        }

        private Shape role(View view) {
            if (!replica.state().serving()) return box("IDLE").colour(Colour.GRAY);
            if (view.isHead(replica.id())) return box("HEAD").colour(Colour.BLUE).strong();
            boolean isTail = view.successor(replica.id()).isEmpty();
            return box(isTail ? "TAIL" : "MIDDLE").colour(Colour.GREEN);
        }
    }
}

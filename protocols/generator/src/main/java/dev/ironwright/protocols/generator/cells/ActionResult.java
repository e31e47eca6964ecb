package dev.ironwright.protocols.generator.cells;

import java.util.List;
import java.util.stream.Collectors;

/// The outcome of an action, in a form that allows comparing the model with generated code.
sealed interface ActionResult {

    record Skipped(String reason) implements ActionResult {

        @Override
        public String toString() {
            return "skips: " + reason;
        }
    }

    /// The alternative transitions of an enabled action.
    record Moves(List<Move> moves) implements ActionResult {

        @Override
        public String toString() {
            return moves.stream().map(Move::toString).collect(Collectors.joining(" or "));
        }
    }

    /// An exception thrown by the generated method.
    record Threw(String exception) implements ActionResult {

        @Override
        public String toString() {
            return "throws " + exception;
        }
    }

    /// One transition: the component values of the next state, and the packets sent.
    record Move(List<?> state, List<?> sent) {

        @Override
        public String toString() {
            return "goes to " + state + " and sends " + sent;
        }
    }
}

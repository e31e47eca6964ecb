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

    /// A skipped step that has nevertheless changed the state or sent packets.
    record SkippedWithEffects(ActionResult effects) implements ActionResult {

        @Override
        public String toString() {
            return "skips, but " + effects;
        }
    }

    /// The alternative transitions of an enabled action.
    record Transitions(List<Transition> transitions) implements ActionResult {

        @Override
        public String toString() {
            return transitions.stream()
                    .map(Transition::toString)
                    .collect(Collectors.joining(" or "));
        }
    }

    /// An exception thrown by the generated method.
    record Threw(String exceptionText) implements ActionResult {

        @Override
        public String toString() {
            return "throws " + exceptionText;
        }
    }

    /// One transition: the component values of the next state, and the packets sent.
    record Transition(List<?> nextStateValues, List<?> sentPackets) {

        @Override
        public String toString() {
            return "goes to " + nextStateValues + " and sends " + sentPackets;
        }
    }
}

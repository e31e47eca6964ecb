package dev.ironwright.invariants.scenario;

import java.util.Optional;

/// A line in the body of a scenario file.
public sealed interface Line {

    /// Returns the one-based line number, or 0 if the line is not in a file yet.
    int number();

    /// Parses a single line, such as one typed into a text field.
    ///
    /// @throws ScenarioException if the line is malformed
    static Line parse(String text) {
        return LineReader.read("line", 1, text.strip());
    }

    /// A `start:` line, which selects one of several initial states.
    record Start(int number, Assertion.OfState assertion) implements Line {

        @Override
        public String toString() {
            return "start: " + assertion;
        }
    }

    /// A scenario line that executes one step.
    record Play(int number, StepPattern move) implements Line {

        @Override
        public String toString() {
            return move.toString();
        }
    }

    /// A `note:` line: commentary that is shown at this point of the replay.
    record Note(int number, String text) implements Line {

        @Override
        public String toString() {
            return "note: " + text.replaceAll("\r\n?|\n", "\n      ");
        }
    }

    /// A `check:` line: an assertion about the current state.
    record Check(int number, Assertion assertion) implements Line {

        @Override
        public String toString() {
            return "check: " + assertion;
        }
    }

    /// An `ask:` line: an exercise in which the reader predicts a value and writes it after
    /// `==`.
    ///
    /// @param place the path of the value, as in a [Condition]
    /// @param answer the complete predicted value; empty if unanswered
    record Ask(int number, String place, Optional<ValuePattern> answer) implements Line {

        /// Returns a copy of the question with the given answer.
        public Ask answered(Optional<ValuePattern> value) {
            return new Ask(number, place, value);
        }

        @Override
        public String toString() {
            return "ask: " + place + answer.map(value -> " == " + value).orElse("");
        }
    }

    /// A `lift bounds` line. The steps after it may leave the bounds; see [LiftedBounds].
    record Lift(int number) implements Line {
        static final String TEXT = "lift bounds";

        @Override
        public String toString() {
            return TEXT;
        }
    }

    /// An empty line or a `#` comment in a scenario file.
    record Blank(int number, String text) implements Line {

        @Override
        public String toString() {
            return text;
        }
    }
}

package dev.ironwright.invariants.scenario;

import java.util.Optional;

/// A line in the body of a scenario file.
public sealed interface ScenarioLine {

    /// Returns the one-based line number, or 0 if the line is not in a file yet.
    int lineNumber();

    /// Parses a single line, such as one typed into a text field.
    ///
    /// @throws ScenarioSyntaxException if the line is malformed
    static ScenarioLine parse(String text) {
        return ScenarioLineParser.parseLine("line", 1, text.strip());
    }

    /// A `start:` line, which selects one of several initial states.
    record StartLine(int lineNumber, Assertion.StateAssertion assertion) implements ScenarioLine {

        @Override
        public String toString() {
            return "start: " + assertion;
        }
    }

    /// A scenario line that executes one step.
    record StepLine(int lineNumber, StepPattern stepPattern) implements ScenarioLine {

        @Override
        public String toString() {
            return stepPattern.toString();
        }
    }

    /// A `note:` line: commentary that is shown at this point of the replay.
    record NoteLine(int lineNumber, String text) implements ScenarioLine {

        @Override
        public String toString() {
            return "note: " + text.replaceAll("\r\n?|\n", "\n      ");
        }
    }

    /// A `check:` line: an assertion about the current state.
    record CheckLine(int lineNumber, Assertion assertion) implements ScenarioLine {

        @Override
        public String toString() {
            return "check: " + assertion;
        }
    }

    /// An `ask:` line: an exercise in which the reader predicts a value and writes it after
    /// `==`.
    ///
    /// @param valuePath the path of the value, as in a [FieldCondition]
    /// @param answer the complete predicted value; empty if unanswered
    record QuestionLine(int lineNumber, String valuePath, Optional<ValuePattern> answer)
            implements ScenarioLine {

        /// Returns a copy of the question with the given answer.
        public QuestionLine withAnswer(Optional<ValuePattern> answerPattern) {
            return new QuestionLine(lineNumber, valuePath, answerPattern);
        }

        @Override
        public String toString() {
            return "ask: "
                    + valuePath
                    + answer.map(answerPattern -> " == " + answerPattern).orElse("");
        }
    }

    /// A `lift bounds` line. The steps after it may leave the bounds; see [BoundLifter].
    record LiftBoundsLine(int lineNumber) implements ScenarioLine {
        static final String LINE_TEXT = "lift bounds";

        @Override
        public String toString() {
            return LINE_TEXT;
        }
    }

    /// An empty line or a `#` comment in a scenario file.
    record BlankOrComment(int lineNumber, String text) implements ScenarioLine {

        @Override
        public String toString() {
            return text;
        }
    }
}

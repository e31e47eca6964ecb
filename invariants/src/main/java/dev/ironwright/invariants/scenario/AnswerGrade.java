package dev.ironwright.invariants.scenario;

/// The result of grading the answer to an `ask:` question in a scenario file.
public enum AnswerGrade {
    RIGHT,
    WRONG,
    /// Nobody has answered yet.
    OPEN,
    /// The question is wrong: it asks for what is not in the state.
    NO_SUCH_PLACE
}

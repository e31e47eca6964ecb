package dev.ironwright.invariants.scenario;

/// The result of grading the answer to an `ask:` question in a scenario file.
public enum AnswerGrade {
    RIGHT,
    WRONG,
    /// The question has not been answered.
    OPEN,
    /// The question's path does not exist in the state.
    NO_SUCH_PLACE
}

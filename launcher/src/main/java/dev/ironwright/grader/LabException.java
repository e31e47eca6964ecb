package dev.ironwright.grader;

/// Thrown for an error in a lab's definition, as opposed to a student's submission.
public final class LabException extends RuntimeException {

    private static final long serialVersionUID = 1;

    LabException(String message) {
        super(message);
    }
}

package dev.ironwright.explorer;

/// Thrown when a checkpoint cannot be written or resumed.
public final class CheckpointException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private enum Change {
        NONE,
        MODEL,
        CHECKER
    }

    private final Change change;

    public CheckpointException(String message) {
        super(message);
        change = Change.NONE;
    }

    public CheckpointException(String message, Throwable cause) {
        super(message, cause);
        change = Change.NONE;
    }

    private CheckpointException(Change change, String message) {
        super(message);
        this.change = change;
    }

    /// Returns an exception for a checkpoint of a different or modified model.
    public static CheckpointException ofChange(String message) {
        return new CheckpointException(Change.MODEL, message);
    }

    /// Returns the error for a checkpoint of a release that explored other steps of the same model.
    public static CheckpointException checkerChanged(String changeDescription) {
        return new CheckpointException(
                Change.CHECKER,
                "The checkpoint cannot be resumed, because %s.".formatted(changeDescription));
    }

    /// Returns true if no change of the model or the options could make the checkpoint fit.
    public boolean isOfEarlierChecker() {
        return change == Change.CHECKER;
    }

    /// Returns the error for a checkpoint that does not match the current model.
    public static CheckpointException modelChanged(String changeDescription) {
        return ofChange(
                "the model has changed since the checkpoint: %s. The checkpoint is kept in its folder. Undo the change, or start a new check in another folder."
                        .formatted(changeDescription));
    }

    /// Returns true if the checkpoint does not match the current model or options.
    public boolean isOfChange() {
        return change != Change.NONE;
    }
}

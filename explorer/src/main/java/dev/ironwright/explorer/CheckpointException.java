package dev.ironwright.explorer;

/// Thrown when a checkpoint cannot be written or resumed.
public final class CheckpointException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean isModelChanged;

    public CheckpointException(String message) {
        super(message);
        isModelChanged = false;
    }

    public CheckpointException(String message, Throwable cause) {
        super(message, cause);
        isModelChanged = false;
    }

    private CheckpointException(boolean isModelChanged, String message) {
        super(message);
        this.isModelChanged = isModelChanged;
    }

    /// Returns an exception for a checkpoint of a different or modified model.
    public static CheckpointException ofChange(String message) {
        return new CheckpointException(true, message);
    }

    /// Returns the error for a checkpoint that does not match the current model.
    public static CheckpointException modelChanged(String changeDescription) {
        return ofChange(
                "the model has changed since the checkpoint: %s. The checkpoint is kept in its folder. Undo the change, or start a new check in another folder."
                        .formatted(changeDescription));
    }

    /// Returns true if the checkpoint does not match the current model or options.
    public boolean isOfChange() {
        return isModelChanged;
    }
}

package dev.ironwright.explorer;

/// Thrown when a checkpoint cannot be written or resumed.
public final class CheckpointException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean changed;

    public CheckpointException(String why) {
        super(why);
        changed = false;
    }

    public CheckpointException(String why, Throwable cause) {
        super(why, cause);
        changed = false;
    }

    private CheckpointException(boolean changed, String why) {
        super(why);
        this.changed = changed;
    }

    /// Returns an exception for a checkpoint of a different or modified model.
    public static CheckpointException ofChange(String why) {
        return new CheckpointException(true, why);
    }

    /// Returns the error for a checkpoint that does not match the current model.
    public static CheckpointException modelChanged(String difference) {
        return ofChange(
                "the model has changed since the checkpoint: %s. Undo the change, or start a new check in another folder."
                        .formatted(difference));
    }

    /// Returns true if the checkpoint does not match the current model or options.
    public boolean isOfChange() {
        return changed;
    }
}

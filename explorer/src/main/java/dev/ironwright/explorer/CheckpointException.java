package dev.ironwright.explorer;

/// A checkpoint cannot be written here, or the search cannot go on from it; the message says why.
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

    /// Something else was searched, or the model has changed since.
    public static CheckpointException ofChange(String why) {
        return new CheckpointException(true, why);
    }

    /// Returns the error for a checkpoint that does not match the current model.
    public static CheckpointException modelChanged(String difference) {
        return ofChange(
                "the model has changed since the checkpoint: %s. Undo the change, or start a new check in another folder."
                        .formatted(difference));
    }

    /// True when what is to be searched is not what the checkpoint is of.
    public boolean isOfChange() {
        return changed;
    }
}

package dev.ironwright.explorer.store;

/// Thrown when stored states are truncated or corrupt.
public final class CorruptStateDataException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public CorruptStateDataException(String problem) {
        super(
                problem
                        + ". Restore the files from a backup, or start a new check in another"
                        + " folder.");
    }
}

package dev.ironwright.explorer.checkpoint;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.store.CorruptStateDataException;
import dev.ironwright.explorer.store.DiskException;

import java.io.IOException;
import java.nio.file.Path;

/// Creates the errors for damaged or inaccessible checkpoints, each with a remedy.
public final class CheckpointErrors {

    private CheckpointErrors() {}

    public static CheckpointException damagedError(String problem) {
        return damagedError(new CorruptStateDataException(problem));
    }

    public static CheckpointException damagedError(CorruptStateDataException cause) {
        return new CheckpointException("a checkpoint is damaged: " + cause.getMessage(), cause);
    }

    static CheckpointException accessError(String failedOperation, Path folder, IOException cause) {
        var problem = "cannot %s the checkpoint in %s".formatted(failedOperation, folder);
        return new CheckpointException(DiskException.describeFailure(problem, cause), cause);
    }
}

package dev.ironwright.explorer.checkpoint;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.store.DamageException;
import dev.ironwright.explorer.store.DiskException;

import java.io.IOException;
import java.nio.file.Path;

/// Creates the errors for damaged or inaccessible checkpoints, each with a remedy.
public final class CheckpointErrors {

    private CheckpointErrors() {}

    public static CheckpointException damaged(String problem) {
        return damaged(new DamageException(problem));
    }

    public static CheckpointException damaged(DamageException cause) {
        return new CheckpointException("a checkpoint is damaged: " + cause.getMessage(), cause);
    }

    static CheckpointException inaccessible(String verb, Path folder, IOException cause) {
        var problem = "cannot %s the checkpoint in %s".formatted(verb, folder);
        return new CheckpointException(DiskException.message(problem, cause), cause);
    }
}

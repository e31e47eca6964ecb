package dev.ironwright.workbench.bounds;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Checkpoints.Origin;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.reports.options.ProgramName;
import dev.ironwright.reports.options.SavedCheckArguments;
import dev.ironwright.reports.options.SearchOptions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Adds checkpointing to a search plan, resuming an existing checkpoint if its options match.
final class CheckpointSettings {

    private static final Duration CHECKPOINT_INTERVAL = Duration.ofMinutes(5);

    /// The files of a checkpoint, other than its manifest.
    private static final List<String> CHECKPOINT_FILES =
            List.of("journal", "states", "lock", "manifest.new");

    private CheckpointSettings() {}

    /// Returns the plan with checkpoints in the folder. Reductions apply only if requested.
    ///
    /// @param arguments the arguments of the equivalent `./ironwright check` command
    /// @throws IllegalArgumentException if the folder's checkpoint is unreadable or belongs to
    /// a different search
    static Plan withCheckpoints(Path folder, List<String> arguments, Plan plan) {
        var checkpoints =
                new Checkpoints(
                        folder,
                        CHECKPOINT_INTERVAL,
                        checkpointOrigin(folder, arguments),
                        arguments);
        return SearchOptions.withCheckpoints(plan, checkpoints);
    }

    private static Origin checkpointOrigin(Path folder, List<String> arguments) {
        if (!Files.exists(folder.resolve("manifest"))) {
            var unrelatedFile =
                    CHECKPOINT_FILES.stream()
                            .map(folder::resolve)
                            .filter(Files::exists)
                            .findFirst();
            if (unrelatedFile.isPresent()) {
                throw new IllegalArgumentException(
                        ("A checkpoint would overwrite the unrelated file %s. Choose"
                                        + " another folder.")
                                .formatted(unrelatedFile.get()));
            }
            return Origin.ANEW;
        }
        var savedArguments = savedArguments(folder);
        if (!new SavedCheckArguments(savedArguments).matches(new SavedCheckArguments(arguments))) {
            throw new IllegalArgumentException(
                    ("The folder %s contains a checkpoint of a different search (%s)."
                                    + " Choose another folder, or run %s resume %s")
                            .formatted(
                                    folder,
                                    String.join(" ", savedArguments),
                                    ProgramName.COMMAND,
                                    Shell.current().quote(folder)));
        }
        return Origin.SAVED;
    }

    private static List<String> savedArguments(Path folder) {
        try {
            return CheckpointFolder.readManifest(folder).commandArguments();
        } catch (CheckpointException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}

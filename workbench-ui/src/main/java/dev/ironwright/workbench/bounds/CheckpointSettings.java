package dev.ironwright.workbench.bounds;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Checkpoints.Origin;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.invariants.options.Program;
import dev.ironwright.invariants.options.SavedRequest;
import dev.ironwright.invariants.options.SearchOptions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Adds checkpointing to a search plan, resuming an existing checkpoint if its options match.
final class CheckpointSettings {

    private static final Duration EVERY = Duration.ofMinutes(5);

    /// What a search writes beside its manifest.
    private static final List<String> WRITTEN =
            List.of("journal", "states", "lock", "manifest.new");

    private CheckpointSettings() {}

    /// The plan, kept in the folder. What is kept is reduced only when that was asked for.
    ///
    /// @param words what is asked for, as `./ironwright check` is asked for it
    /// @throws IllegalArgumentException when another search is kept there, or none can be read
    static Plan in(Path folder, List<String> words, Plan plan) {
        var kept = new Checkpoints(folder, EVERY, origin(folder, words), words);
        return SearchOptions.saved(plan, kept);
    }

    private static Origin origin(Path folder, List<String> words) {
        if (!Files.exists(folder.resolve("manifest"))) {
            var foreign = WRITTEN.stream().map(folder::resolve).filter(Files::exists).findFirst();
            if (foreign.isPresent()) {
                throw new IllegalArgumentException(
                        ("A checkpoint would overwrite the unrelated file %s. Choose"
                                        + " another folder.")
                                .formatted(foreign.get()));
            }
            return Origin.ANEW;
        }
        var request = request(folder);
        if (!new SavedRequest(request).matches(new SavedRequest(words))) {
            throw new IllegalArgumentException(
                    ("The folder %s contains a checkpoint of a different search (%s)."
                                    + " Choose another folder, or run %s resume %s")
                            .formatted(folder, String.join(" ", request), Program.COMMAND, folder));
        }
        return Origin.SAVED;
    }

    private static List<String> request(Path folder) {
        try {
            return CheckpointFolder.read(folder).request();
        } catch (CheckpointException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}

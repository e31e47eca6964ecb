package dev.ironwright.explorer;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Specifies where and how often a search writes checkpoints, from which it can be resumed.
///
/// @param folder a folder reserved for this search
/// @param every the interval between checkpoints
/// @param origin whether to start a new search or resume one
/// @param request the command-line arguments, stored for use on resume
public record Checkpoints(Path folder, Duration every, Origin origin, List<String> request) {

    public Checkpoints {
        request = List.copyOf(request);
    }

    /// Specifies whether a search starts from the initial states or resumes from a checkpoint.
    public enum Origin {
        /// Starts from the initial states. The folder must not contain a checkpoint.
        ANEW,
        /// Resumes from the checkpoint in the folder.
        SAVED
    }
}

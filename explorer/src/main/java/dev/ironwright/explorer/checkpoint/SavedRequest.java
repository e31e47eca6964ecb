package dev.ironwright.explorer.checkpoint;

import java.util.ArrayList;
import java.util.List;

/// Migrates the command-line arguments stored in older checkpoints to the current syntax.
final class SavedRequest {

    private static final List<String> TIMES = List.of("--max-time", "--every");

    private SavedRequest() {}

    /// Adds the unit to durations, which earlier versions of the workbench stored as plain
    /// seconds.
    static List<String> read(List<String> words) {
        var read = new ArrayList<String>();
        for (var word : words) {
            boolean seconds =
                    !read.isEmpty() && TIMES.contains(read.getLast()) && word.matches("\\d+");
            read.add(seconds ? word + "s" : word);
        }
        return read;
    }
}

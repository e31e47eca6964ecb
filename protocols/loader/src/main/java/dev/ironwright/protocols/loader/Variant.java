package dev.ironwright.protocols.loader;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A named variation of a model: either a patch of the source, usually a seeded bug, or a
/// configuration, which only selects bounds and goals.
///
/// @param story a description of the change and its effect
/// @param expect the expected verdict, such as `violated Agreement 7`
/// @param settings the bounds to check it with
/// @param goals the reachability goals to check; all if empty
/// @param hunks the source changes
/// @param symbolic whether checks use symbolic search by default
public record Variant(
        String name,
        String story,
        Optional<String> expect,
        Map<String, String> settings,
        List<String> goals,
        List<Hunk> hunks,
        boolean symbolic) {

    /// A replacement of source lines. The old lines are matched ignoring indentation.
    ///
    /// @param line the first line of the hunk in the variant file
    public record Hunk(int line, List<String> oldLines, List<String> newLines) {

        public Hunk {
            oldLines = List.copyOf(oldLines);
            newLines = List.copyOf(newLines);
        }
    }

    public Variant {
        settings = Map.copyOf(settings);
        goals = List.copyOf(goals);
        hunks = List.copyOf(hunks);
    }

    /// Returns true if this variant does not change the source.
    public boolean isConfiguration() {
        return hunks.isEmpty();
    }

    /// Returns true if this variant changes the source, and is not expected to pass its check.
    public boolean isSeededBug() {
        return !isConfiguration() && expect.filter(it -> it.startsWith("holds")).isEmpty();
    }
}

package dev.ironwright.explorer.checkpoint;

import java.util.ArrayList;
import java.util.List;

/// Migrates the command-line arguments stored in older checkpoints to the current syntax.
final class SavedArgumentMigration {

    private static final List<String> DURATION_OPTIONS = List.of("--max-time", "--every");

    private SavedArgumentMigration() {}

    /// Adds the unit to durations, which earlier versions of the workbench stored as plain
    /// seconds.
    static List<String> migrateArguments(List<String> arguments) {
        var migratedArguments = new ArrayList<String>();
        for (var argument : arguments) {
            boolean isUnitlessDuration =
                    !migratedArguments.isEmpty()
                            && DURATION_OPTIONS.contains(migratedArguments.getLast())
                            && argument.matches("\\d+");
            migratedArguments.add(isUnitlessDuration ? argument + "s" : argument);
        }
        return migratedArguments;
    }
}

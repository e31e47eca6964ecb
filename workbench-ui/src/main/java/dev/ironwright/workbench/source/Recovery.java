package dev.ironwright.workbench.source;

import dev.ironwright.workbench.services.Threads;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Backs up unsaved edits, and finds backups left by workbench processes that crashed.
public final class Recovery {

    private static final String EXTENSION = ".unsaved";

    private final Path folder;
    private final SourceViewModel source;
    private final Threads threads;
    private UnsavedEdits backedUp = new UnsavedEdits("", List.of());
    private final List<Path> handledBackups = new ArrayList<>();
    private boolean writeInProgress;

    public Recovery(Path folder, SourceViewModel source, Threads threads) {
        this.folder = folder;
        this.source = source;
        this.threads = threads;
    }

    /// Backs up the unsaved edits if they have changed. Called periodically.
    public void backUp() {
        var current =
                UnsavedEdits.of(source.modelNameOrPathProperty().get(), source.unsavedFiles());
        var nothingUnsaved = current.texts().isEmpty() && backedUp.texts().isEmpty();
        if (writeInProgress
                || handledBackups.isEmpty() && (current.equals(backedUp) || nothingUnsaved)) {
            return;
        }
        writeInProgress = true;
        var obsoleteBackups = List.copyOf(handledBackups);
        threads.submit(
                () -> {
                    if (current.texts().isEmpty()) {
                        Files.deleteIfExists(backupFile());
                    } else {
                        current.write(backupFile());
                    }
                    for (var file : obsoleteBackups) {
                        Files.deleteIfExists(file);
                    }
                    return obsoleteBackups;
                },
                _ -> {
                    writeInProgress = false;
                    backedUp = current;
                    handledBackups.removeAll(obsoleteBackups);
                },
                thrown -> {
                    // Report the failure once for each edit, not at every poll.
                    writeInProgress = false;
                    backedUp = current;
                    threads.failed().accept(thrown);
                });
    }

    /// Deletes this window's backup, once the user has confirmed closing it.
    public void deleteBackup() {
        // Prevent further backups.
        writeInProgress = true;
        try {
            Files.deleteIfExists(backupFile());
        } catch (IOException _) {
            // The next start offers to recover the backup, which is harmless.
        }
    }

    /// Schedules a backup for deletion, after the user has recovered or discarded it.
    public void markHandled(Path backup) {
        handledBackups.add(backup);
    }

    /// Passes the backups of processes that no longer run to the callback, by file.
    public void findOrphanedBackups(Consumer<Map<Path, UnsavedEdits>> callback) {
        threads.submit(this::findOrphanedBackups, callback);
    }

    private Map<Path, UnsavedEdits> findOrphanedBackups() throws IOException {
        var backups = new LinkedHashMap<Path, UnsavedEdits>();
        if (Files.isDirectory(folder)) {
            try (var files = Files.list(folder)) {
                for (var file : files.filter(Recovery::isOrphaned).sorted().toList()) {
                    backups.put(file, UnsavedEdits.read(file));
                }
            }
        }
        return backups;
    }

    /// Returns this process's backup file, which is named after its process id and start time.
    private Path backupFile() {
        return folder.resolve(name(ProcessHandle.current()));
    }

    private static String name(ProcessHandle process) {
        var start = process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        return process.pid() + "-" + start + EXTENSION;
    }

    private static boolean isOrphaned(Path file) {
        var name = String.valueOf(file.getFileName());
        if (!name.matches("\\d+-\\d+\\" + EXTENSION)) {
            return false;
        }
        var pid = Long.parseLong(name.substring(0, name.indexOf('-')));
        return ProcessHandle.of(pid).map(Recovery::name).filter(name::equals).isEmpty();
    }

    /// Returns a recovery that stores backups in the settings folder, if there is one.
    public static Optional<Recovery> inSettingsFolder(
            Optional<Path> settings, SourceViewModel source, Threads threads) {
        return settings.map(folder -> new Recovery(folder.resolve("unsaved"), source, threads));
    }
}

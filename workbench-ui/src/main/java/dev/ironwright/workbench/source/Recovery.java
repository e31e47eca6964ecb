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
    private Unsaved backedUp = new Unsaved("", List.of());
    private final List<Path> handledBackups = new ArrayList<>();
    private boolean writing;

    public Recovery(Path folder, SourceViewModel source, Threads threads) {
        this.folder = folder;
        this.source = source;
        this.threads = threads;
    }

    /// Keeps what is not saved now, unless it is kept already. Called again and again.
    public void backUp() {
        var current = Unsaved.of(source.specProperty().get(), source.unsavedFiles());
        var nothingUnsaved = current.texts().isEmpty() && backedUp.texts().isEmpty();
        if (writing || handledBackups.isEmpty() && (current.equals(backedUp) || nothingUnsaved)) {
            return;
        }
        writing = true;
        var obsolete = List.copyOf(handledBackups);
        threads.submit(
                () -> {
                    if (current.texts().isEmpty()) {
                        Files.deleteIfExists(backupFile());
                    } else {
                        current.write(backupFile());
                    }
                    for (var file : obsolete) {
                        Files.deleteIfExists(file);
                    }
                    return obsolete;
                },
                _ -> {
                    writing = false;
                    backedUp = current;
                    handledBackups.removeAll(obsolete);
                },
                thrown -> {
                    // Told once for each text, not every second.
                    writing = false;
                    backedUp = current;
                    threads.failed().accept(thrown);
                });
    }

    /// Forgets what was kept, because the user has decided about it and the window closes.
    public void deleteBackup() {
        // Nothing is written any more.
        writing = true;
        try {
            Files.deleteIfExists(backupFile());
        } catch (IOException _) {
            // The next window offers it, and loses nothing by that.
        }
    }

    /// Notes that the editor has what was kept there, or that the user has given it up.
    public void markHandled(Path backup) {
        handledBackups.add(backup);
    }

    /// Hands over what windows that are no longer there have not saved, by where it is kept.
    public void findOrphanedBackups(Consumer<Map<Path, Unsaved>> callback) {
        threads.submit(this::findOrphanedBackups, callback);
    }

    private Map<Path, Unsaved> findOrphanedBackups() throws IOException {
        var backups = new LinkedHashMap<Path, Unsaved>();
        if (Files.isDirectory(folder)) {
            try (var files = Files.list(folder)) {
                for (var file : files.filter(Recovery::isOrphaned).sorted().toList()) {
                    backups.put(file, Unsaved.read(file));
                }
            }
        }
        return backups;
    }

    /// A file is named after the process that wrote it, and when that began.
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

    /// Where it is kept when settings have a folder.
    public static Optional<Recovery> inSettingsFolder(
            Optional<Path> settings, SourceViewModel source, Threads threads) {
        return settings.map(folder -> new Recovery(folder.resolve("unsaved"), source, threads));
    }
}

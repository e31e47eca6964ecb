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

    private static final String ENDING = ".unsaved";

    private final Path folder;
    private final SourceViewModel source;
    private final Threads threads;
    private Unsaved kept = new Unsaved("", List.of());
    private final List<Path> taken = new ArrayList<>();
    private boolean writing;

    public Recovery(Path folder, SourceViewModel source, Threads threads) {
        this.folder = folder;
        this.source = source;
        this.threads = threads;
    }

    /// Keeps what is not saved now, unless it is kept already. Called again and again.
    public void keep() {
        var now = Unsaved.of(source.specProperty().get(), source.unsavedFiles());
        var nothing = now.texts().isEmpty() && kept.texts().isEmpty();
        if (writing || taken.isEmpty() && (now.equals(kept) || nothing)) {
            return;
        }
        writing = true;
        var old = List.copyOf(taken);
        threads.ask(
                () -> {
                    if (now.texts().isEmpty()) {
                        Files.deleteIfExists(place());
                    } else {
                        now.write(place());
                    }
                    for (var file : old) {
                        Files.deleteIfExists(file);
                    }
                    return old;
                },
                _ -> {
                    writing = false;
                    kept = now;
                    taken.removeAll(old);
                },
                thrown -> {
                    // Told once for each text, not every second.
                    writing = false;
                    kept = now;
                    threads.failed().accept(thrown);
                });
    }

    /// Forgets what was kept, because the user has decided about it and the window closes.
    public void forget() {
        // Nothing is written any more.
        writing = true;
        try {
            Files.deleteIfExists(place());
        } catch (IOException _) {
            // The next window offers it, and loses nothing by that.
        }
    }

    /// Notes that the editor has what was kept there, or that the user has given it up.
    public void settled(Path place) {
        taken.add(place);
    }

    /// Hands over what windows that are no longer there have not saved, by where it is kept.
    public void lost(Consumer<Map<Path, Unsaved>> found) {
        threads.ask(this::lost, found);
    }

    private Map<Path, Unsaved> lost() throws IOException {
        var lost = new LinkedHashMap<Path, Unsaved>();
        if (Files.isDirectory(folder)) {
            try (var files = Files.list(folder)) {
                for (var file : files.filter(Recovery::isLost).sorted().toList()) {
                    lost.put(file, Unsaved.read(file));
                }
            }
        }
        return lost;
    }

    /// A file is named after the process that wrote it, and when that began.
    private Path place() {
        return folder.resolve(name(ProcessHandle.current()));
    }

    private static String name(ProcessHandle process) {
        var start = process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        return process.pid() + "-" + start + ENDING;
    }

    private static boolean isLost(Path file) {
        var name = String.valueOf(file.getFileName());
        if (!name.matches("\\d+-\\d+\\" + ENDING)) {
            return false;
        }
        var pid = Long.parseLong(name.substring(0, name.indexOf('-')));
        return ProcessHandle.of(pid).map(Recovery::name).filter(name::equals).isEmpty();
    }

    /// Where it is kept when settings have a folder.
    public static Optional<Recovery> beside(
            Optional<Path> settings, SourceViewModel source, Threads threads) {
        return settings.map(folder -> new Recovery(folder.resolve("unsaved"), source, threads));
    }
}

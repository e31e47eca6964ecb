package dev.ironwright.workbench.sampling;

import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.UndecodableException;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Reads exported files in the background, and delivers only the one that was requested last.
final class FilePreview {

    private static final long MAX_BYTES = 2 << 20;

    private final BackgroundJob<Void> job;

    /// The text of a file, or the reason why it is not shown.
    record Content(String text, boolean isJava) {}

    FilePreview(Threads threads) {
        job = new BackgroundJob<>(threads);
    }

    void load(Path file, Consumer<Content> onLoaded) {
        job.start(() -> read(file), onLoaded);
    }

    private static Content read(Path file) {
        try {
            return Files.size(file) > MAX_BYTES
                    ? new Content("This file is too large for a preview.", false)
                    : new Content(TextFile.read(file), file.toString().endsWith(".java"));
        } catch (UndecodableException e) {
            return new Content(e.getMessage(), false);
        } catch (IOException _) {
            return new Content(
                    "This file cannot be read. It may have been moved or deleted.", false);
        }
    }
}

package dev.ironwright.workbench.files;

import dev.ironwright.workbench.questions.QuestionsViewModel;
import dev.ironwright.workbench.questions.QuestionsViewModel.Answer;
import dev.ironwright.workbench.questions.QuestionsViewModel.Question;
import dev.ironwright.workbench.services.SafeFileWriter;
import dev.ironwright.workbench.services.Threads;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Writes exported files. Overwriting a file requires confirmation unless this window wrote it
/// and it has not changed since.
public final class Outputs {

    private final Threads threads;
    private final QuestionsViewModel questions;
    private final Map<Path, byte[]> lastWrittenContents = new ConcurrentHashMap<>();

    public Outputs(Threads threads, QuestionsViewModel questions) {
        this.threads = threads;
        this.questions = questions;
    }

    /// Callbacks for a successful write, a failed write and a request to choose another name.
    public record Callbacks(
            Runnable done, Consumer<Throwable> failed, Runnable chooseAnotherFile) {}

    /// Writes each text to its file in UTF-8. Writes none if the user declines to overwrite.
    public void write(Map<Path, String> texts, Callbacks callbacks) {
        var bytes = new LinkedHashMap<Path, byte[]>();
        texts.forEach((file, text) -> bytes.put(file, text.getBytes(StandardCharsets.UTF_8)));
        writeBytes(bytes, callbacks);
    }

    /// Like [#write], for binary contents.
    public void writeBytes(Map<Path, byte[]> bytes, Callbacks callbacks) {
        threads.submit(
                () -> {
                    var conflicts = findConflicts(bytes);
                    if (conflicts.isEmpty()) {
                        writeAll(bytes);
                    }
                    return conflicts;
                },
                conflicts -> {
                    if (conflicts.isEmpty()) {
                        callbacks.done().run();
                    } else {
                        confirmReplace(conflicts, bytes, callbacks);
                    }
                },
                callbacks.failed());
    }

    /// Returns the files in which writing would destroy someone else's data. These files
    /// exist, and hold neither the new contents nor the contents that this window last wrote.
    private List<Path> findConflicts(Map<Path, byte[]> contents) throws IOException {
        var onDisk = new HashMap<Path, byte[]>();
        for (var file : contents.keySet()) {
            if (Files.exists(file)) {
                onDisk.put(file, Files.readAllBytes(file));
            }
        }
        return contents.keySet().stream()
                .filter(onDisk::containsKey)
                .filter(file -> !Arrays.equals(onDisk.get(file), contents.get(file)))
                .filter(file ->
                        !Arrays.equals(onDisk.get(file), lastWrittenContents.get(normalize(file))))
                .toList();
    }

    private void writeAll(Map<Path, byte[]> contents) throws IOException {
        for (var each : contents.entrySet()) {
            SafeFileWriter.write(each.getKey(), each.getValue());
            lastWrittenContents.put(normalize(each.getKey()), each.getValue());
        }
    }

    private static Path normalize(Path file) {
        return file.toAbsolutePath().normalize();
    }

    private void confirmReplace(
            List<Path> conflicts, Map<Path, byte[]> contents, Callbacks callbacks) {
        var singleFile = conflicts.size() == 1;
        var names = conflicts.stream().map(Path::toString).collect(Collectors.joining("\n"));
        questions.show(
                new Question(
                        singleFile
                                ? "Replace %s?".formatted(conflicts.getFirst().getFileName())
                                : "Replace %d files?".formatted(conflicts.size()),
                        "%s\n\n%s with different contents, which will be lost."
                                .formatted(
                                        names,
                                        singleFile
                                                ? "This file already exists"
                                                : "These files already exist"),
                        List.of(
                                Answer.safe("Choose another name…", callbacks.chooseAnotherFile()),
                                Answer.destructive(
                                        "Replace", () -> replace(contents, callbacks)))));
    }

    private void replace(Map<Path, byte[]> contents, Callbacks callbacks) {
        threads.submit(
                () -> {
                    writeAll(contents);
                    return contents;
                },
                _ -> callbacks.done().run(),
                callbacks.failed());
    }
}

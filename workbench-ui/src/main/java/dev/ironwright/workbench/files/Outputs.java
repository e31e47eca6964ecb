package dev.ironwright.workbench.files;

import dev.ironwright.workbench.questions.QuestionsViewModel;
import dev.ironwright.workbench.questions.QuestionsViewModel.Answer;
import dev.ironwright.workbench.questions.QuestionsViewModel.Question;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.services.WholeFile;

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
    private final Map<Path, byte[]> written = new ConcurrentHashMap<>();

    public Outputs(Threads threads, QuestionsViewModel questions) {
        this.threads = threads;
        this.questions = questions;
    }

    /// Callbacks for a successful write, a failed write and a request to choose another name.
    public record After(Runnable done, Consumer<Throwable> failed, Runnable elsewhere) {}

    /// Writes these texts in UTF-8, each to its file: all of them, or none when the user says no.
    public void write(Map<Path, String> texts, After after) {
        var bytes = new LinkedHashMap<Path, byte[]>();
        texts.forEach((file, text) -> bytes.put(file, text.getBytes(StandardCharsets.UTF_8)));
        writeBytes(bytes, after);
    }

    /// As above, for what is not text.
    public void writeBytes(Map<Path, byte[]> bytes, After after) {
        threads.ask(
                () -> {
                    var foreign = foreign(bytes);
                    if (foreign.isEmpty()) {
                        put(bytes);
                    }
                    return foreign;
                },
                foreign -> {
                    if (foreign.isEmpty()) {
                        after.done().run();
                    } else {
                        ask(foreign, bytes, after);
                    }
                },
                after.failed());
    }

    /// The files whose present content would be lost.
    private List<Path> foreign(Map<Path, byte[]> wanted) throws IOException {
        var found = new HashMap<Path, byte[]>();
        for (var file : wanted.keySet()) {
            if (Files.exists(file)) {
                found.put(file, Files.readAllBytes(file));
            }
        }
        return wanted.keySet().stream()
                .filter(found::containsKey)
                .filter(file -> !Arrays.equals(found.get(file), wanted.get(file)))
                .filter(file -> !Arrays.equals(found.get(file), written.get(place(file))))
                .toList();
    }

    private void put(Map<Path, byte[]> wanted) throws IOException {
        for (var each : wanted.entrySet()) {
            WholeFile.write(each.getKey(), each.getValue());
            written.put(place(each.getKey()), each.getValue());
        }
    }

    private static Path place(Path file) {
        return file.toAbsolutePath().normalize();
    }

    private void ask(List<Path> foreign, Map<Path, byte[]> wanted, After after) {
        var one = foreign.size() == 1;
        var names = foreign.stream().map(Path::toString).collect(Collectors.joining("\n"));
        questions.ask(
                new Question(
                        one
                                ? "Replace %s?".formatted(foreign.getFirst().getFileName())
                                : "Replace %d files?".formatted(foreign.size()),
                        "%s\n\n%s with different contents, which will be lost."
                                .formatted(
                                        names,
                                        one
                                                ? "This file already exists"
                                                : "These files already exist"),
                        List.of(
                                Answer.safe("Choose another name…", after.elsewhere()),
                                Answer.harmful("Replace", () -> replace(wanted, after)))));
    }

    private void replace(Map<Path, byte[]> wanted, After after) {
        threads.ask(
                () -> {
                    put(wanted);
                    return wanted;
                },
                _ -> after.done().run(),
                after.failed());
    }
}

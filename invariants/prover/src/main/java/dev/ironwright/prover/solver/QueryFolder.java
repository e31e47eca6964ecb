package dev.ironwright.prover.solver;

import com.google.common.base.Ascii;
import com.google.common.collect.HashMultiset;
import com.google.gson.GsonBuilder;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.SmtLib;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A folder with the solver queries of one proof, and an index of its obligations.
public final class QueryFolder {
    public static final String INDEX_NAME = "index.json";

    private static final String INDEX_FORMAT = "ironwright-obligations-1";
    private static final int MAX_FILE_NAME_LENGTH = 120;
    private static final int HEADER_BYTES = 4096;

    /// An obligation in the index.
    ///
    /// @param status `proved`, or the solver's answer if the obligation is open
    /// @param premises the invariants that it assumes
    /// @param queries the files that prove it if all are unsatisfiable
    public record Entry(
            String obligation, String status, List<String> premises, List<String> queries) {}

    private record Index(String format, String verdict, List<Entry> obligations) {}

    private final Path directory;

    /// Creates the folder, and deletes the files of an earlier proof from it. Other files stay.
    ///
    /// @throws UncheckedIOException if that fails, or if another file has the name of the index
    public QueryFolder(Path directory) {
        this.directory = directory;
        var index = directory.resolve(INDEX_NAME);
        try {
            Files.createDirectories(directory);
            if (Files.exists(index) && !headerContains(index, INDEX_FORMAT)) {
                throw new IOException(
                        index + " is not the index of a proof; emit to another folder");
            }
            Files.deleteIfExists(index);
            try (var files = Files.newDirectoryStream(directory, "[0-9]*-*.smt2")) {
                for (var file : files) {
                    if (headerContains(file, "\n; Z3 answered ")) {
                        Files.delete(file);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean headerContains(Path file, String text) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEADER_BYTES), StandardCharsets.UTF_8).contains(text);
        }
    }

    /// Returns distinct names for the assertions of a query's premises, and then of its goal.
    static List<String> assertionNames(List<String> premiseNames) {
        var counts = HashMultiset.<String>create();
        var names = new ArrayList<String>();
        for (var name : premiseNames) {
            int earlierCount = counts.add(name, 1);
            var suffix = earlierCount == 0 ? "" : " (" + (earlierCount + 1) + ")";
            names.add("premise " + SmtLib.escape(name).replace("%20%", " ") + suffix);
        }
        return Values.append(names, "negated goal");
    }

    /// Writes a query, and returns the name of its file.
    String writeQuery(int number, String title, String script, Answer answer) {
        var baseName = String.format(Locale.ROOT, "%04d-%s", number, title.replaceAll("\\W+", "-"));
        var fileName = Ascii.truncate(baseName, MAX_FILE_NAME_LENGTH, "") + ".smt2";
        var answerText =
                answer == Answer.RESOURCE_LIMIT
                        ? "unknown.\n; It reached its resource limit"
                        : answer.label();
        write(
                fileName,
                "; " + title + "\n; Z3 answered " + answerText + ".\n" + script + "(check-sat)\n");
        return fileName;
    }

    public void writeIndex(String verdict, List<Entry> entries) {
        var gson = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
        write(INDEX_NAME, gson.toJson(new Index(INDEX_FORMAT, verdict, entries)) + "\n");
    }

    private void write(String fileName, String text) {
        try {
            Files.writeString(directory.resolve(fileName), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.ironwright.workbench.source;

import dev.ironwright.workbench.files.FileText;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A snapshot of a source file on disk.
///
/// @param text the contents, or empty if the file is missing or unreadable
/// @param problem the read error, or empty if the file was read or is missing
record FileSnapshot(String name, Optional<FileText> text, String problem) {

    private static final int MOST_FILES = 200;

    static FileSnapshot of(String name, String text) {
        return new FileSnapshot(name, Optional.of(FileText.of(text)), "");
    }

    static FileSnapshot read(Path file) {
        try {
            return new FileSnapshot(file.toString(), Optional.of(FileText.read(file)), "");
        } catch (NoSuchFileException _) {
            return new FileSnapshot(file.toString(), Optional.empty(), "");
        } catch (IOException e) {
            var why = e.getClass().getSimpleName().replace("Exception", "");
            return new FileSnapshot(file.toString(), Optional.empty(), why + ": " + e.getMessage());
        }
    }

    /// The file itself, or the Java files in a folder and below it, as a model is made of them.
    static List<FileSnapshot> in(Path home) throws IOException {
        if (!Files.isDirectory(home)) {
            return List.of(read(home));
        }
        var main = home.resolve("src/main/java");
        var root = Files.isDirectory(main) ? main : home;
        try (var all = Files.walk(root)) {
            var files =
                    all.filter(file -> isJava(file) && !hidden(root.relativize(file)))
                            .sorted()
                            .limit(MOST_FILES)
                            .toList();
            return new ArrayList<>(files.stream().map(FileSnapshot::read).toList());
        }
    }

    private static boolean isJava(Path path) {
        var name = path.toString().toLowerCase(Locale.ROOT);
        return name.endsWith(".java") && !name.endsWith("-info.java") && Files.isRegularFile(path);
    }

    private static boolean hidden(Path below) {
        for (var part : below) {
            if (part.toString().startsWith(".")) {
                return true;
            }
        }
        return false;
    }

    boolean gone() {
        return text.isEmpty() && problem.isEmpty();
    }
}

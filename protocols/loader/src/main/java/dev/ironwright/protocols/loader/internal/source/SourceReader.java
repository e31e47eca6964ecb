package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.UndecodableException;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Reads source files and folders, and reports I/O and encoding errors as [LoadException]s.
public final class SourceReader {

    private static final Pattern PROTOCOL =
            Pattern.compile("\\bimplements\\b[^{]*\\bProtocol\\s*<");

    /// Supplies the contents of a file.
    @FunctionalInterface
    public interface ByteSource {
        byte[] read() throws IOException;
    }

    private SourceReader() {}

    /// One file, under the name that the user gave it.
    public static SourceFile read(Path file) {
        return read(file, file.toString());
    }

    public static SourceFile read(Path file, String name) {
        return read(name, () -> Files.readAllBytes(file));
    }

    public static SourceFile read(String name, ByteSource file) {
        try {
            return new SourceFile(name, TextFile.decode(file.read()));
        } catch (NoSuchFileException e) {
            throw new LoadException("no such file: " + name, e);
        } catch (UndecodableException e) {
            throw new LoadException(
                    "the file cannot be read: %s, %s".formatted(name, e.getMessage()),
                    List.of(new Diagnostic(name, e.line(), e.column(), e.rule(), "")));
        } catch (IOException e) {
            throw new LoadException(
                    "the file cannot be read: %s (%s); check its permissions"
                            .formatted(name, e.getMessage()),
                    e);
        }
    }

    /// The name of a Java file without its ending.
    static String stem(Path javaFile) {
        var name = String.valueOf(javaFile.getFileName());
        return name.substring(0, name.length() - ".java".length());
    }

    /// Returns the Java files in a folder and its subfolders, with the protocol's file first.
    ///
    /// For a Maven or Gradle project, only the main sources are read, because its tests need
    /// libraries that a model cannot use.
    public static List<SourceFile> sources(Path folder) {
        var main = folder.resolve("src/main/java");
        // Appending "." makes the walk follow a symbolic link to the folder.
        var paths =
                below(
                                (Files.isDirectory(main) ? main : folder).resolve("."),
                                SourceReader::isSource)
                        .stream()
                        .map(file -> read(file, file.normalize().toString()))
                        .sorted(Comparator.comparing(file -> !PROTOCOL.matcher(file.text()).find()))
                        .toList();
        if (paths.isEmpty()) {
            throw new LoadException(
                    "the folder %s contains no .java files; specify the folder that"
                                    .formatted(folder)
                            + " contains the model's source");
        }
        return paths;
    }

    /// The files of the variants of a Java file: `Paxos.forgets-vote.variant` beside `Paxos.java`;
    /// those of a folder: any in it.
    public static List<SourceFile> variants(Path model) {
        return Files.isDirectory(model)
                ? inside(model, SourceReader::isVariant).stream().map(SourceReader::read).toList()
                : variantsBeside(model);
    }

    private static List<SourceFile> variantsBeside(Path javaFile) {
        var stem = stem(javaFile) + ".";
        return inside(javaFile.resolveSibling(""), SourceReader::isVariant).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith(stem))
                .map(SourceReader::read)
                .toList();
    }

    static boolean isVariant(Path file) {
        return isVariant(nameOf(file)) && !Files.isDirectory(file);
    }

    /// Returns whether a file name, without its folder, is that of a variant.
    public static boolean isVariant(String name) {
        return isVisible(name) && name.endsWith(".variant");
    }

    /// Returns true for a Java file, except `module-info.java` and `package-info.java`.
    public static boolean isSource(Path file) {
        return isSource(nameOf(file)) && !Files.isDirectory(file);
    }

    /// Returns whether a file name, without its folder, is that of a Java class.
    public static boolean isSource(String name) {
        var lowerCase = name.toLowerCase(Locale.ROOT);
        return isVisible(name) && lowerCase.endsWith(".java") && !lowerCase.endsWith("-info.java");
    }

    /// Returns false for hidden files, such as the Emacs lock `.#Lock.java`, which is often a
    /// dangling link, or the macOS metadata file `._Lock.java`.
    private static boolean isVisible(String name) {
        return !name.startsWith(".");
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }

    /// Returns the matching files directly in a folder, sorted.
    public static List<Path> inside(Path folder, Predicate<Path> filter) {
        try (var files = Files.list(folder)) {
            return files.filter(filter).sorted().toList();
        } catch (IOException e) {
            throw unreadableFolderError(folder, e);
        }
    }

    /// Returns the matching files in a folder and its visible subfolders, sorted.
    public static List<Path> below(Path folder, Predicate<Path> filter) {
        var paths = new ArrayList<Path>();
        try {
            Files.walkFileTree(folder, new Collector(folder, filter, paths));
        } catch (IOException e) {
            throw unreadableFolderError(folder, e);
        }
        return paths.stream().sorted().toList();
    }

    private static LoadException unreadableFolderError(Path folder, IOException cause) {
        return new LoadException(
                "the folder cannot be read: %s (%s); check its permissions"
                        .formatted(folder, cause.getMessage()),
                cause);
    }

    private static final class Collector extends SimpleFileVisitor<Path> {

        private final Path root;
        private final Predicate<Path> filter;
        private final List<Path> paths;

        Collector(Path root, Predicate<Path> filter, List<Path> paths) {
            this.root = root;
            this.filter = filter;
            this.paths = paths;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            var isHidden = String.valueOf(folder.getFileName()).startsWith(".");
            return isHidden && !folder.equals(root)
                    ? FileVisitResult.SKIP_SUBTREE
                    : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (filter.test(file)) {
                paths.add(file);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}

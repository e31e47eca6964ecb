package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.internal.FileNames;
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
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Reads source files and folders, and reports I/O and encoding errors as [LoadException]s.
public final class SourceReader {

    /// The folder of a generated project that holds a copy of its model.
    public static final String MODEL_COPY_FOLDER = "model-sources";

    /// The file that lists the generated files of a project.
    public static final String GENERATED_MANIFEST = ".ironwright-generated";

    private static final Pattern IMPLEMENTS_PROTOCOL =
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

    public static SourceFile read(Path file, String fileName) {
        return read(fileName, () -> Files.readAllBytes(file));
    }

    public static SourceFile read(String fileName, ByteSource byteSource) {
        try {
            return new SourceFile(fileName, TextFile.decode(byteSource.read()));
        } catch (NoSuchFileException e) {
            throw new LoadException("no such file: " + fileName, e);
        } catch (UndecodableException e) {
            throw new LoadException(
                    "the file cannot be read: %s, %s".formatted(fileName, e.getMessage()),
                    List.of(new Diagnostic(fileName, e.line(), e.column(), e.rule(), "")));
        } catch (IOException e) {
            throw new LoadException(
                    "the file cannot be read: %s (%s); check its permissions"
                            .formatted(fileName, e.getMessage()),
                    e);
        }
    }

    /// The name of a Java file without its ending.
    static String baseName(Path javaFile) {
        var fileName = String.valueOf(javaFile.getFileName());
        return fileName.substring(0, fileName.length() - ".java".length());
    }

    /// Returns the Java files in a folder and its subfolders, with the protocol's file first.
    ///
    /// For a Maven or Gradle project, only the main sources are read, because its tests need
    /// libraries that a model cannot use.
    public static List<SourceFile> readSources(Path folder) {
        var mainSourceFolder = folder.resolve("src/main/java");
        // Appending "." makes the walk follow a symbolic link to the folder.
        var sourceFiles =
                listFilesRecursively(
                                (Files.isDirectory(mainSourceFolder) ? mainSourceFolder : folder)
                                        .resolve("."),
                                SourceReader::isSource)
                        .stream()
                        .map(file -> read(file, file.normalize().toString()))
                        .sorted(
                                Comparator.comparing(
                                        file -> !IMPLEMENTS_PROTOCOL.matcher(file.text()).find()))
                        .toList();
        if (sourceFiles.isEmpty()) {
            throw new LoadException(
                    "the folder %s contains no .java files; specify the folder that"
                                    .formatted(folder)
                            + " contains the model's source");
        }
        return sourceFiles;
    }

    /// The files of the variants of a Java file: `Paxos.forgets-vote.variant` beside `Paxos.java`;
    /// those of a folder: any in it.
    public static List<SourceFile> readVariants(Path modelPath) {
        return Files.isDirectory(modelPath)
                ? listFiles(modelPath, SourceReader::isVariant).stream()
                        .map(SourceReader::read)
                        .toList()
                : readSiblingVariants(modelPath);
    }

    private static List<SourceFile> readSiblingVariants(Path javaFile) {
        var variantNamePrefix = baseName(javaFile) + ".";
        return listFiles(javaFile.resolveSibling(""), SourceReader::isVariant).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith(variantNamePrefix))
                .map(SourceReader::read)
                .toList();
    }

    static boolean isVariant(Path file) {
        return isVariant(fileNameOf(file)) && !Files.isDirectory(file);
    }

    /// Returns whether a file name, without its folder, is that of a variant.
    public static boolean isVariant(String fileName) {
        return isVisible(fileName) && FileNames.hasExtension(fileName, ".variant");
    }

    /// Returns whether a file name is `variantName.variant`, with or without a model's name as
    /// its prefix.
    public static boolean isVariantNamed(String fileName, String variantName) {
        return FileNames.hasExtension(fileName, ".variant")
                && ("." + FileNames.withoutExtension(fileName, ".variant"))
                        .endsWith("." + variantName);
    }

    /// Returns true for a Java file, except `module-info.java` and `package-info.java`.
    public static boolean isSource(Path file) {
        return isSource(fileNameOf(file)) && !Files.isDirectory(file);
    }

    /// Returns whether a file name, without its folder, is that of a Java class.
    public static boolean isSource(String fileName) {
        return isVisible(fileName)
                && FileNames.hasExtension(fileName, ".java")
                && !FileNames.hasExtension(fileName, "-info.java");
    }

    /// Returns true unless the file name starts with a dot. This excludes Emacs lock files
    /// such as `.#Lock.java`, which are often dangling links, and macOS metadata files such as
    /// `._Lock.java`.
    private static boolean isVisible(String fileName) {
        return !fileName.startsWith(".");
    }

    private static String fileNameOf(Path file) {
        return String.valueOf(file.getFileName());
    }

    /// Returns the matching files directly in a folder, sorted.
    public static List<Path> listFiles(Path folder, Predicate<Path> filter) {
        try (var files = Files.list(folder)) {
            return files.filter(filter).sorted().toList();
        } catch (IOException e) {
            throw unreadableFolderError(folder, e);
        }
    }

    /// Returns the matching files in a folder and its visible subfolders, sorted.
    public static List<Path> listFilesRecursively(Path folder, Predicate<Path> filter) {
        var matchingPaths = new ArrayList<Path>();
        try {
            Files.walkFileTree(folder, new FileCollector(folder, filter, matchingPaths));
        } catch (IOException e) {
            throw unreadableFolderError(folder, e);
        }
        return matchingPaths.stream().sorted().toList();
    }

    private static LoadException unreadableFolderError(Path folder, IOException cause) {
        return new LoadException(
                "the folder cannot be read: %s (%s); check its permissions"
                        .formatted(folder, cause.getMessage()),
                cause);
    }

    private static final class FileCollector extends SimpleFileVisitor<Path> {

        private final Path root;
        private final Predicate<Path> filter;
        private final List<Path> matchingPaths;

        FileCollector(Path root, Predicate<Path> filter, List<Path> matchingPaths) {
            this.root = root;
            this.filter = filter;
            this.matchingPaths = matchingPaths;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            var isHidden = String.valueOf(folder.getFileName()).startsWith(".");
            // An export inside a model's folder is not part of that model.
            boolean isExport =
                    (folder.endsWith(MODEL_COPY_FOLDER)
                                    || (folder.endsWith("src") && !root.equals(folder.getParent())))
                            && Files.exists(folder.resolveSibling(GENERATED_MANIFEST));
            return (isHidden || isExport) && !folder.equals(root)
                    ? FileVisitResult.SKIP_SUBTREE
                    : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (filter.test(file)) {
                matchingPaths.add(file);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}

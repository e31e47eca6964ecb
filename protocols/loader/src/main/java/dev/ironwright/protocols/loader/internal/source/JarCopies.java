package dev.ironwright.protocols.loader.internal.source;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.protocols.loader.LoadException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Lets class loaders read the current content of jars that were replaced in this process's
/// lifetime.
///
/// The JDK shares open jars between loaders: by path for resources, and by inode and
/// modification time for classes. An earlier load of the model may still be in use, so its
/// jars cannot be closed. Later versions are therefore read from temporary copies.
public final class JarCopies {

    private static final Map<Path, String> FIRST_HASHES = new HashMap<>();
    private static final Set<Path> REPLACED_JARS = new HashSet<>();
    private static final Map<String, Path> COPIES_BY_HASH = new HashMap<>();

    private JarCopies() {}

    /// Returns the entries that a new class loader must use for this class path.
    public static synchronized List<Path> currentEntries(List<Path> classPath) {
        var entries = ClassPath.withManifestEntries(classPath);
        for (var entry : entries) {
            var hash = FileVersion.of(entry).contentHash();
            if (!hash.equals(FIRST_HASHES.computeIfAbsent(entry, _ -> hash))) {
                REPLACED_JARS.add(entry);
            }
        }
        if (entries.stream().noneMatch(REPLACED_JARS::contains)) {
            return classPath;
        }
        // The manifest of an unchanged jar may refer to a replaced one, so all are copied.
        return entries.stream().map(it -> Files.isRegularFile(it) ? copyOf(it) : it).toList();
    }

    private static Path copyOf(Path jar) {
        var existingCopy = COPIES_BY_HASH.get(FileVersion.of(jar).contentHash());
        if (existingCopy != null && Files.exists(existingCopy)) {
            return existingCopy;
        }
        try {
            var folder = Files.createTempDirectory("ironwright-jar-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
            // At the original's depth, relative paths in the manifest stay inside the folder.
            var copy = folder.resolve(jar.subpath(0, jar.getNameCount()));
            MoreFiles.createParentDirectories(copy);
            Files.copy(jar, copy);
            COPIES_BY_HASH.put(FileVersion.of(copy).contentHash(), copy);
            return copy;
        } catch (IOException e) {
            throw new LoadException(
                    "the jar %s cannot be copied for reloading (%s); restart Ironwright"
                            .formatted(jar, e.getMessage()),
                    e);
        }
    }

    private static void delete(Path folder) {
        try {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException _) {
            // Windows cannot delete an open jar, which then stays in the temporary folder.
        }
    }
}

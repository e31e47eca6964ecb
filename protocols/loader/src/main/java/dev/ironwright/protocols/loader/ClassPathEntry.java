package dev.ironwright.protocols.loader;

import com.google.common.collect.ImmutableListMultimap;

import dev.ironwright.protocols.loader.internal.source.SourceReader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

/// A class path entry, either a folder or a jar, from which text resources can be listed and
/// read.
sealed interface ClassPathEntry {

    /// The names of the files in a folder, sorted; none when there is no such folder.
    ///
    /// @param folder from the root, with slashes
    List<String> fileNamesIn(String folder);

    /// Reads a file in a folder.
    SourceFile read(String folder, String name);

    /// Opens an entry of this process's class path. A jar stays open, because it is read often
    /// and does not change.
    static ClassPathEntry open(Path path) {
        return Files.isDirectory(path)
                ? new Folder(path)
                : OpenJar.OPEN_JARS.computeIfAbsent(path, OpenJar::open);
    }

    /// A class folder on the class path.
    record Folder(Path root) implements ClassPathEntry {

        @Override
        public List<String> fileNamesIn(String folder) {
            var directory = root.resolve(folder);
            return Files.isDirectory(directory)
                    ? SourceReader.listFiles(directory, Files::isRegularFile).stream()
                            .map(file -> String.valueOf(file.getFileName()))
                            .toList()
                    : List.of();
        }

        @Override
        public SourceFile read(String folder, String name) {
            return SourceReader.read(root.resolve(folder).resolve(name), name);
        }
    }

    /// A jar that stays open. It is not read as a zip file system, which closes permanently
    /// when a reading thread is interrupted.
    ///
    /// @param fileNamesByFolder the file names in each folder
    record OpenJar(JarFile jar, ImmutableListMultimap<String, String> fileNamesByFolder)
            implements ClassPathEntry {

        private static final ConcurrentMap<Path, OpenJar> OPEN_JARS = new ConcurrentHashMap<>();

        private static OpenJar open(Path file) {
            try {
                var jar = new JarFile(file.toFile());
                var fileNamesByFolder = ImmutableListMultimap.<String, String>builder();
                jar.stream()
                        .filter(entry -> !entry.isDirectory())
                        .map(ZipEntry::getName)
                        .sorted()
                        .forEach(name -> {
                            int lastSlashIndex = name.lastIndexOf('/');
                            fileNamesByFolder.put(
                                    name.substring(0, Math.max(0, lastSlashIndex)),
                                    name.substring(lastSlashIndex + 1));
                        });
                return new OpenJar(jar, fileNamesByFolder.build());
            } catch (IOException e) {
                throw new LoadException(
                        "the jar cannot be read: %s (%s); check that it is a valid jar file"
                                .formatted(file, e.getMessage()),
                        e);
            }
        }

        @Override
        public List<String> fileNamesIn(String folder) {
            return fileNamesByFolder.get(folder);
        }

        @Override
        public SourceFile read(String folder, String name) {
            return SourceReader.read(
                    name,
                    () -> {
                        var entry = jar.getJarEntry(folder + "/" + name);
                        try (var in = jar.getInputStream(entry)) {
                            return in.readAllBytes();
                        }
                    });
        }
    }
}

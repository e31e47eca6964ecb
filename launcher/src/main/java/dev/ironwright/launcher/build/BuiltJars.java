package dev.ironwright.launcher.build;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;

/// The jars of a finished build. They are updated in place, so that the commands which copy
/// them, such as `new` and `package`, get the same classes as those which run.
record BuiltJars(Path appFolder) {

    List<Path> classPath() throws IOException {
        var jars = new ArrayList<Path>();
        for (var folder : List.of("lib", "javafx")) {
            try (var files = Files.newDirectoryStream(appFolder.resolve(folder), "*.jar")) {
                files.forEach(jars::add);
            }
        }
        return jars;
    }

    /// Returns the classes that were compiled from the given Java files.
    List<CompiledClass> classesOf(Set<SourceFile> sources) throws IOException {
        var folders = sources.stream().map(it -> folderOf(it.name())).collect(Collectors.toSet());
        var modules = sources.stream().map(SourceFile::module).collect(Collectors.toSet());
        return classesIn(modules, entry -> folders.contains(folderOf(entry))).stream()
                .filter(it -> sources.contains(it.source()))
                .toList();
    }

    List<CompiledClass> classesIn(Collection<String> modules, Predicate<String> entryFilter)
            throws IOException {
        var classes = new ArrayList<CompiledClass>();
        for (var module : modules) {
            try (var jar = new ZipFile(jarOf(module).toFile())) {
                for (var entry : jar.stream().toList()) {
                    if (entry.getName().endsWith(".class") && entryFilter.test(entry.getName())) {
                        try (var in = jar.getInputStream(entry)) {
                            classes.add(new CompiledClass(module, in.readAllBytes()));
                        }
                    }
                }
            }
        }
        return classes;
    }

    /// Replaces everything that was built from the patch's files.
    void apply(Patch patch, Path root) throws IOException {
        var oldClasses = classesOf(patch.files());
        for (var module : patch.files().stream().map(SourceFile::module).distinct().toList()) {
            Predicate<SourceFile> isHere = file -> file.module().equals(module);
            try (var jar = FileSystems.newFileSystem(jarOf(module))) {
                for (var old : oldClasses) {
                    if (isHere.test(old.source())) {
                        Files.delete(jar.getPath("/" + old.name() + ".class"));
                    }
                }
                for (var compiled : patch.classes()) {
                    if (isHere.test(compiled.source())) {
                        write(jar.getPath("/" + compiled.name() + ".class"), compiled.bytes());
                    }
                }
                for (var file : patch.files()) {
                    if (isHere.test(file) && file.isResource()) {
                        var entry = jar.getPath("/" + file.name());
                        Files.deleteIfExists(entry);
                        if (Files.isRegularFile(file.in(root))) {
                            write(entry, Files.readAllBytes(file.in(root)));
                        }
                    }
                }
            }
        }
    }

    private static void write(Path entry, byte[] bytes) throws IOException {
        Files.createDirectories(entry.getParent());
        Files.write(entry, bytes);
    }

    private Path jarOf(String module) throws IOException {
        var pattern = "ironwright-" + Path.of(module).getFileName() + "-*.jar";
        try (var jars = Files.newDirectoryStream(appFolder.resolve("lib"), pattern)) {
            var iterator = jars.iterator();
            if (!iterator.hasNext()) {
                throw new NoSuchFileException(appFolder + "/lib/" + pattern);
            }
            return iterator.next();
        }
    }

    private static String folderOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }
}

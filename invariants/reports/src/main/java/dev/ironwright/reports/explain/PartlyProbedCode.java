package dev.ironwright.reports.explain;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.JarCopies;
import dev.ironwright.protocols.loader.internal.source.ParsedFile;
import dev.ironwright.protocols.model.Model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A model's classes, of which only some files are compiled with probes. The others keep the
/// model's own class files, because a step runs few of the files of a large model.
///
/// @param unprobedFiles the file of each class without probes, by internal name
record PartlyProbedCode(ProbedCode code, Map<String, SourceFile> unprobedFiles) {

    /// Returns code with probes only in the files whose classes are unknown.
    static PartlyProbedCode of(Loaded loaded) {
        if (loaded.sources().files().size() == 1) {
            // The first request would need this file anyway.
            return withAllProbes(loaded);
        }
        var classes = new HashMap<String, byte[]>();
        var unprobedFiles = new HashMap<String, SourceFile>();
        var probedFiles = new ArrayList<SourceFile>();
        for (var file : loaded.sources().parsedFiles()) {
            var found = classesOf(file, loaded.model().type().getClassLoader());
            if (found.isEmpty()) {
                probedFiles.add(file.file());
            }
            found.orElse(Map.of())
                    .forEach((name, classFile) -> {
                        classes.put(name, classFile);
                        unprobedFiles.put(name.replace('.', '/'), file.file());
                    });
        }
        return new PartlyProbedCode(
                new ProbedCode(probedFiles, librariesOf(loaded.model()), classes), unprobedFiles);
    }

    static PartlyProbedCode withAllProbes(Loaded loaded) {
        return new PartlyProbedCode(
                new ProbedCode(loaded.sources().files(), librariesOf(loaded.model()), Map.of()),
                Map.of());
    }

    /// Returns false if any of these internal names belongs to a file without probes.
    boolean hasProbesIn(Set<String> classes) {
        return Collections.disjoint(unprobedFiles.keySet(), classes);
    }

    /// Adds probes to the files of the classes with these internal names.
    PartlyProbedCode withProbesIn(Set<String> classes, Model model) {
        var files =
                classes.stream()
                        .sorted()
                        .filter(unprobedFiles::containsKey)
                        .map(unprobedFiles::get)
                        .distinct()
                        .toList();
        return new PartlyProbedCode(
                code.with(files, librariesOf(model)),
                Map.copyOf(Maps.filterValues(unprobedFiles, file -> !files.contains(file))));
    }

    private static List<Path> librariesOf(Model model) {
        var libraries = new ArrayList<>(JarCopies.currentEntries(Loader.classPath(model)));
        ClassPath.codeLocationOf(model.type()).ifPresent(libraries::add);
        return libraries;
    }

    /// Returns all class files of a source file by binary name, or empty if any may be missing.
    private static Optional<Map<String, byte[]>> classesOf(ParsedFile file, ClassLoader loader) {
        if (!file.parseProblems().isEmpty()) {
            return Optional.empty();
        }
        var classes = new HashMap<String, byte[]>();
        var pending = new ArrayDeque<String>();
        file.declaredTypes().forEach(type -> pending.add(type.binaryName()));
        while (!pending.isEmpty()) {
            var name = pending.remove();
            if (classes.containsKey(name)) {
                continue;
            }
            var classFile = compiledClassFile(name, loader).orElse(null);
            var type = classFile == null ? null : ClassFile.of().parse(classFile);
            // Older class files do not list their local and anonymous classes as nest members.
            if (type == null || type.majorVersion() < ClassFile.JAVA_11_VERSION) {
                return Optional.empty();
            }
            classes.put(name, classFile);
            type.findAttribute(Attributes.nestMembers()).stream()
                    .flatMap(nest -> nest.nestMembers().stream())
                    .forEach(member -> pending.add(member.asInternalName().replace('/', '.')));
        }
        return Optional.of(classes);
    }

    private static Optional<byte[]> compiledClassFile(String className, ClassLoader loader) {
        if (loader instanceof ModelClassLoader modelLoader) {
            return modelLoader.compiledClassFile(className);
        }
        // Any other loader may serve the files of a built-in protocol instead of its variant's.
        if (!loader.equals(Protocol.class.getClassLoader())) {
            return Optional.empty();
        }
        // The build keeps the original of each built-in class that it rewrites.
        var path = className.replace('.', '/');
        var original = loader.getResourceAsStream(path + ".compiled");
        try (var in = original != null ? original : loader.getResourceAsStream(path + ".class")) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.ironwright.launcher;

import com.google.common.base.Splitter;

import dev.ironwright.explorer.reference.RandomSource;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.testing.Seeds;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/// Models in many styles: the samples, the course's handouts and solutions, ports of published
/// specifications, and random sources.
///
/// `-Dtests.models=PATH` adds folders, in which every Java file and every subfolder is a model.
final class ModelCorpus {
    static final Path ROOT = Path.of(System.getProperty("tests.root", "../.."));
    static final Path PORTS = ROOT.resolve("launcher/system-tests/src/test/resources/ports");
    static final Path SHORT_PORTS = PORTS.resolveSibling("short-ports");

    private static final Path SOLUTIONS = ROOT.resolve("launcher/src/test/resources/course");
    private static final int RANDOM_SOURCES = 5;

    /// Writes a model's files, if it needs any, and returns the model's command-line argument.
    interface Writer {
        String writeTo(Path folder) throws IOException;
    }

    record Entry(String name, Writer writer) {
        @Override
        public String toString() {
            return name;
        }
    }

    private ModelCorpus() {}

    static List<Entry> entries() throws IOException {
        var entries = new ArrayList<Entry>();
        for (var sample : Library.builtIn().entries()) {
            entries.add(new Entry("sample " + sample.name(), _ -> sample.name()));
        }
        for (var lab : children(ROOT.resolve("course"))) {
            var handout = lab.resolve("handout");
            if (Files.isDirectory(handout)) {
                var name = lab.getFileName().toString();
                entries.add(new Entry("handout " + name, folder -> merge(folder, handout)));
                entries.add(
                        new Entry(
                                "solution " + name,
                                folder -> merge(folder, handout, SOLUTIONS.resolve(name))));
            }
        }
        addModels("port", PORTS, entries);
        addModels("short port", SHORT_PORTS, entries);
        for (int i = 0; i < RANDOM_SOURCES; i++) {
            long seed = Seeds.of(6L * i);
            entries.add(new Entry("random " + seed, folder -> writeRandomSource(folder, seed)));
        }
        var extraFolders = System.getProperty("tests.models", "");
        for (var name : Splitter.on(File.pathSeparator).omitEmptyStrings().split(extraFolders)) {
            addModels("extra", Path.of(name), entries);
        }
        return entries;
    }

    private static void addModels(String kind, Path folder, List<Entry> entries)
            throws IOException {
        for (var model : children(folder)) {
            if (Files.isDirectory(model) || model.toString().endsWith(".java")) {
                entries.add(
                        new Entry(
                                kind + " " + model.getFileName(),
                                _ -> model.toAbsolutePath().toString()));
            }
        }
    }

    private static String writeRandomSource(Path folder, long seed) throws IOException {
        var file = Files.createDirectory(folder.resolve("model")).resolve("Generated.java");
        return Files.writeString(file, RandomSource.withIdioms(seed).text()).toString();
    }

    /// Copies the files of several folders into one. Later files replace earlier ones.
    private static String merge(Path folder, Path... sources) throws IOException {
        var target = Files.createDirectory(folder.resolve("model"));
        for (var source : sources) {
            for (var file : children(source)) {
                Files.copy(
                        file,
                        target.resolve(file.getFileName()),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return target.toString();
    }

    private static List<Path> children(Path folder) throws IOException {
        try (var children = Files.list(folder)) {
            return children.sorted().toList();
        }
    }
}

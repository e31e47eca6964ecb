package dev.ironwright.launcher.grading;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A course exercise, with its source files and its graded parts, called levels.
///
/// @param files the names of the files that students submit
/// @param handout the source files that students receive
/// @param hidden files whose claims count only in hidden levels; they replace handout files of
///   the same name
public record Lab(
        Path folder,
        String title,
        List<String> files,
        List<Level> levels,
        List<SourceFile> handout,
        List<SourceFile> hidden) {

    static final String FILE = "lab.json";

    private static final Pattern PROTOCOL =
            Pattern.compile("\\bimplements\\b[^{]*\\bProtocol\\s*<");

    public Lab {
        files = List.copyOf(files);
        levels = List.copyOf(levels);
        handout = List.copyOf(handout);
        hidden = List.copyOf(hidden);
    }

    /// Reads a lab.
    ///
    /// @param folder a folder with `lab.json`, `handout/` and `hidden/`, or an unpacked student
    ///   archive
    /// @throws LabException when it is none
    public static Lab read(Path folder) throws IOException {
        var file = folder.resolve(FILE);
        if (!Files.isRegularFile(file) && Files.isDirectory(folder.resolve(PublicLab.FOLDER))) {
            return PublicLab.read(folder);
        }
        if (!Files.isRegularFile(file)) {
            throw new LabException(
                    ("%s was not found in %s; specify a lab folder, which contains"
                                    + " %1$s, handout/ and hidden/")
                            .formatted(FILE, folder));
        }
        var json = new LabJson(file.toString(), TextFile.read(file));
        var lab =
                new Lab(
                        folder.toAbsolutePath(),
                        json.title(),
                        json.files(),
                        json.levels(),
                        sources(folder.resolve("handout")),
                        sources(folder.resolve("hidden")));
        lab.check();
        return lab;
    }

    /// Returns the total points of all levels.
    public int points() {
        return levels.stream().mapToInt(Level::points).sum();
    }

    /// Returns the model's source files, with submitted files replacing their starter
    /// versions. The course's protocol comes first, because the loader uses the first protocol
    /// it finds.
    ///
    /// @param submittedTexts the submitted texts by file name
    List<SourceFile> sources(Map<String, String> submittedTexts) {
        var allSources = new ArrayList<>(hidden);
        handout.stream().filter(file -> !isHidden(file.name())).forEach(allSources::add);
        allSources.sort(
                Comparator.comparing((SourceFile file) -> !PROTOCOL.matcher(file.text()).find())
                        .thenComparing(SourceFile::name));
        allSources.replaceAll(file ->
                new SourceFile(file.name(), submittedTexts.getOrDefault(file.name(), file.text())));
        return allSources;
    }

    /// Returns true if a hidden file has this name.
    boolean isHidden(String name) {
        return hidden.stream().anyMatch(file -> file.name().equals(name));
    }

    private void check() {
        for (var name : files) {
            if (!name.endsWith(".java")) {
                continue;
            }
            if (handout.stream().noneMatch(file -> file.name().equals(name))) {
                throw new LabException(
                        ("the lab %s has no starter version of a file that students"
                                        + " submit; add handout/%s")
                                .formatted(folder, name));
            }
            if (isHidden(name)) {
                throw new LabException(
                        ("in the lab %s, hidden/%s would replace a submitted file;"
                                        + " rename or remove it")
                                .formatted(folder, name));
            }
        }
    }

    private static List<SourceFile> sources(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        var sources = new ArrayList<SourceFile>();
        try (var paths = Files.list(folder)) {
            for (var file : paths.filter(Lab::isJava).toList()) {
                sources.add(new SourceFile(nameOf(file), TextFile.read(file)));
            }
        }
        return sources;
    }

    static boolean isJava(Path file) {
        return nameOf(file).endsWith(".java")
                && !nameOf(file).startsWith(".")
                && Files.isRegularFile(file);
    }

    static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }
}

package dev.ironwright.grader;

import dev.ironwright.protocols.internal.FileNames;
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
/// @param requiredFileNames the names of the files that students submit
/// @param handoutSources the source files that students receive
/// @param hiddenSources files whose claims count only in hidden levels; they replace handout
///     files of the same name
public record CourseLab(
        Path folder,
        String title,
        List<String> requiredFileNames,
        List<LabLevel> levels,
        List<SourceFile> handoutSources,
        List<SourceFile> hiddenSources) {

    static final String DEFINITION_FILE = "lab.json";

    private static final Pattern PROTOCOL_DECLARATION =
            Pattern.compile("\\bimplements\\b[^{]*\\bProtocol\\s*<");

    public CourseLab {
        requiredFileNames = List.copyOf(requiredFileNames);
        levels = List.copyOf(levels);
        handoutSources = List.copyOf(handoutSources);
        hiddenSources = List.copyOf(hiddenSources);
    }

    /// Reads a lab.
    ///
    /// @param folder a folder with `lab.json`, `handout/` and `hidden/`, or an unpacked student
    ///   archive
    /// @throws LabException when it is none
    public static CourseLab read(Path folder) throws IOException {
        var file = folder.resolve(DEFINITION_FILE);
        if (!Files.isRegularFile(file)
                && Files.isDirectory(folder.resolve(PublicLab.GRADING_FOLDER))) {
            return PublicLab.read(folder);
        }
        if (!Files.isRegularFile(file)) {
            throw new LabException(
                    ("%s was not found in %s; specify a lab folder, which contains"
                                    + " %1$s, handout/ and hidden/")
                            .formatted(DEFINITION_FILE, folder));
        }
        var json = new LabJsonParser(file.toString(), TextFile.read(file));
        var lab =
                new CourseLab(
                        folder.toAbsolutePath(),
                        json.title(),
                        json.requiredFileNames(),
                        json.levels(),
                        readSources(folder.resolve("handout")),
                        readSources(folder.resolve("hidden")));
        lab.validateRequiredFiles();
        lab.levels().forEach(lab::requireHiddenRulesInHiddenLevel);
        return lab;
    }

    CourseLab withTimeFactor(int factor) {
        var slowerLevels = levels.stream().map(it -> it.withTimeFactor(factor)).toList();
        return new CourseLab(
                folder, title, requiredFileNames, slowerLevels, handoutSources, hiddenSources);
    }

    /// Returns the total points of all levels.
    public int totalPoints() {
        return levels.stream().mapToInt(LabLevel::maxPoints).sum();
    }

    /// Returns the model's source files, with submitted files replacing their starter
    /// versions. The course's protocol comes first, because the loader uses the first protocol
    /// it finds.
    ///
    /// @param submittedTexts the submitted texts by file name
    List<SourceFile> sourcesWithSubmission(Map<String, String> submittedTexts) {
        var allSources = new ArrayList<>(hiddenSources);
        handoutSources.stream().filter(file -> !isHiddenFile(file.name())).forEach(allSources::add);
        allSources.sort(
                Comparator.comparing((SourceFile file) ->
                                !PROTOCOL_DECLARATION.matcher(file.text()).find())
                        .thenComparing(SourceFile::name));
        allSources.replaceAll(file ->
                new SourceFile(file.name(), submittedTexts.getOrDefault(file.name(), file.text())));
        return allSources;
    }

    /// Returns true if a hidden file has this name.
    boolean isHiddenFile(String fileName) {
        return hiddenSources.stream().anyMatch(file -> file.name().equals(fileName));
    }

    private void validateRequiredFiles() {
        for (var fileName : requiredFileNames) {
            if (!FileNames.hasExtension(fileName, ".java")) {
                continue;
            }
            if (handoutSources.stream().noneMatch(file -> file.name().equals(fileName))) {
                throw new LabException(
                        ("the lab %s has no starter version of a file that students"
                                        + " submit; add handout/%s")
                                .formatted(folder, fileName));
            }
            if (isHiddenFile(fileName)) {
                throw new LabException(
                        ("in the lab %s, hidden/%s would replace a submitted file;"
                                        + " rename or remove it")
                                .formatted(folder, fileName));
            }
        }
    }

    /// Throws if a level of the lab that students can see uses a check that is declared in the
    /// instructor's hidden sources. Students do not receive those sources, so they could not
    /// run that level.
    private void requireHiddenRulesInHiddenLevel(LabLevel level) {
        if (level.usesHiddenClaims() || !(level.task() instanceof StudentTask.ModelTask task)) {
            return;
        }
        for (var ruleName : task.ruleNames()) {
            if (PublicLab.declaresRecord(hiddenSources, ruleName)) {
                throw new LabException(
                        ("in the lab %s, the public level “%s” uses the hidden rule check %s; add"
                                        + " \"hidden\": true to the level")
                                .formatted(folder, level.name(), ruleName));
            }
        }
    }

    private static List<SourceFile> readSources(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        var sources = new ArrayList<SourceFile>();
        try (var paths = Files.list(folder)) {
            for (var file : paths.filter(CourseLab::isJavaFile).toList()) {
                sources.add(new SourceFile(fileNameOf(file), TextFile.read(file)));
            }
        }
        return sources;
    }

    static boolean isJavaFile(Path file) {
        return FileNames.hasExtension(fileNameOf(file), ".java")
                && !fileNameOf(file).startsWith(".")
                && Files.isRegularFile(file);
    }

    static String fileNameOf(Path file) {
        return String.valueOf(file.getFileName());
    }
}

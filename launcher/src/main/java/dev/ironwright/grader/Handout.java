package dev.ironwright.grader;

import com.google.common.collect.Streams;

import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.invariants.scenario.ScenarioSyntaxException;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.model.MistakeException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The files of a lab that students receive, with solutions and answers removed.
///
/// @param contentsByPath the contents by path, relative to the lab
/// @param instructorNotes messages for the instructor about the levels that students can grade
public record Handout(Map<String, byte[]> contentsByPath, List<String> instructorNotes) {

    private static final String INSTRUCTIONS_FILE = "lab.md";
    private static final String HANDOUT_FOLDER = "handout";

    /// Hidden files, editor backups and compiled classes, any of which may contain a solution.
    private static final Pattern PRIVATE_FILE_NAME =
            Pattern.compile("(?i)[.#].*|.*(~|\\.(bak|orig|swp|class))");

    /// Removes the solutions from a lab, and adds its public levels.
    ///
    /// @throws LabException if a gap has no end marker, or the result is not a valid model
    public static Handout of(CourseLab lab) throws IOException {
        var contentsByPath = new TreeMap<String, byte[]>();
        var instructionsFile = lab.folder().resolve(INSTRUCTIONS_FILE);
        if (!Files.isRegularFile(instructionsFile)) {
            throw new LabException(
                    "the lab has no instructions for students; create " + instructionsFile);
        }
        contentsByPath.put(INSTRUCTIONS_FILE, Files.readAllBytes(instructionsFile));
        var javaFiles = new ArrayList<SourceFile>();
        for (var file : publicFilesUnder(lab.folder().resolve(HANDOUT_FOLDER))) {
            rejectLinkToHidden(lab, file);
            var relativePath = lab.folder().relativize(file).toString().replace('\\', '/');
            if (FileNames.hasExtension(relativePath, ".java")) {
                javaFiles.add(new SourceFile(relativePath, TextFile.read(file)));
            } else if (FileNames.hasExtension(relativePath, ".scenario")) {
                contentsByPath.put(
                        relativePath, utf8Bytes(removeAnswers(relativePath, TextFile.read(file))));
            } else {
                contentsByPath.put(relativePath, Files.readAllBytes(file));
            }
        }
        var sourcesWithGaps = new SolutionStripper().replaceSolutionsWithGaps(javaFiles);
        if (!sourcesWithGaps.equals(javaFiles)) {
            requireValidModel(sourcesWithGaps);
        }
        sourcesWithGaps.forEach(file -> contentsByPath.put(file.name(), utf8Bytes(file.text())));
        var publicLab = new PublicLab(lab, contentsByPath.keySet(), sourcesWithGaps);
        for (var relativePath : List.copyOf(contentsByPath.keySet())) {
            if (relativePath.startsWith(HANDOUT_FOLDER + "/")) {
                contentsByPath.put(
                        PublicLab.GRADING_FOLDER + "/" + relativePath,
                        contentsByPath.get(relativePath));
            }
        }
        contentsByPath.put(
                PublicLab.GRADING_FOLDER + "/" + CourseLab.DEFINITION_FILE,
                utf8Bytes(publicLab.toJson()));
        return new Handout(contentsByPath, publicLab.instructorNotes());
    }

    private static void rejectLinkToHidden(CourseLab lab, Path file) throws IOException {
        var hiddenFolder = lab.folder().resolve("hidden");
        if (Files.isDirectory(hiddenFolder)
                && file.toRealPath().startsWith(hiddenFolder.toRealPath())) {
            throw new LabException(
                    "%s links to a hidden file; replace the link with a public version"
                            .formatted(file));
        }
    }

    private static List<Path> publicFilesUnder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var paths = Files.walk(folder)) {
            return paths.filter(Files::isRegularFile)
                    .filter(file ->
                            Streams.stream(folder.relativize(file))
                                    .noneMatch(name ->
                                            PRIVATE_FILE_NAME.matcher(name.toString()).matches()))
                    .sorted()
                    .toList();
        }
    }

    /// Returns the text of a scenario with the answers to its questions removed.
    private static String removeAnswers(String fileName, String text) {
        try {
            var scenario = Scenario.parse(fileName, text);
            var linesWithoutAnswers =
                    scenario.lines().stream()
                            .map(line ->
                                    line instanceof ScenarioLine.QuestionLine question
                                            ? question.withAnswer(Optional.empty())
                                            : line)
                            .toList();
            return linesWithoutAnswers.equals(scenario.lines())
                    ? text
                    : scenario.withLines(linesWithoutAnswers).toText();
        } catch (ScenarioSyntaxException e) {
            throw new LabException(String.valueOf(e.getMessage()));
        }
    }

    private static void requireValidModel(List<SourceFile> sourcesWithGaps) {
        try {
            Loader.compile(sourcesWithGaps);
        } catch (LoadException e) {
            var firstError =
                    e.diagnostics().stream().findFirst().map(diagnostic -> diagnostic.render());
            throw new LabException(
                    "the handout does not compile with its gaps; specify a"
                            + " placeholder with `// end: return …;`. First error: "
                            + firstError.orElse(String.valueOf(e.getMessage())));
        } catch (MistakeException e) {
            throw new LabException(
                    "the handout is not a valid model once its solutions are removed: "
                            + e.getMessage());
        }
    }

    private static byte[] utf8Bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

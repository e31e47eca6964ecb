package dev.ironwright.launcher.grading;

import com.google.common.collect.Streams;

import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioException;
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
/// @param files the contents by path, relative to the lab
/// @param notes messages for the instructor about the levels that students can grade
public record Handout(Map<String, byte[]> files, List<String> notes) {

    private static final String INSTRUCTIONS = "lab.md";
    private static final String FOLDER = "handout";

    /// Hidden files, editor backups and compiled classes, any of which may contain a solution.
    private static final Pattern PRIVATE =
            Pattern.compile("(?i)[.#].*|.*(~|\\.(bak|orig|swp|class))");

    /// Removes the solutions from a lab, and adds its public levels.
    ///
    /// @throws LabException if a gap has no end marker, or the result is not a valid model
    public static Handout of(Lab lab) throws IOException {
        var files = new TreeMap<String, byte[]>();
        var text = lab.folder().resolve(INSTRUCTIONS);
        if (!Files.isRegularFile(text)) {
            throw new LabException("the lab has no instructions for students; create " + text);
        }
        files.put(INSTRUCTIONS, Files.readAllBytes(text));
        var javaFiles = new ArrayList<SourceFile>();
        for (var file : publicFilesUnder(lab.folder().resolve(FOLDER))) {
            rejectLinkToHidden(lab, file);
            var name = lab.folder().relativize(file).toString().replace('\\', '/');
            if (name.endsWith(".java")) {
                javaFiles.add(new SourceFile(name, TextFile.read(file)));
            } else if (name.endsWith(".scenario")) {
                files.put(name, bytes(removeAnswers(name, TextFile.read(file))));
            } else {
                files.put(name, Files.readAllBytes(file));
            }
        }
        var withGaps = new Gaps().cut(javaFiles);
        if (!withGaps.equals(javaFiles)) {
            requireValidModel(withGaps);
        }
        withGaps.forEach(file -> files.put(file.name(), bytes(file.text())));
        var publicLab = new PublicLab(lab, files.keySet(), withGaps);
        for (var name : List.copyOf(files.keySet())) {
            if (name.startsWith(FOLDER + "/")) {
                files.put(PublicLab.FOLDER + "/" + name, files.get(name));
            }
        }
        files.put(PublicLab.FOLDER + "/" + Lab.FILE, bytes(publicLab.json()));
        return new Handout(files, publicLab.notes());
    }

    private static void rejectLinkToHidden(Lab lab, Path file) throws IOException {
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
                                    .noneMatch(name -> PRIVATE.matcher(name.toString()).matches()))
                    .sorted()
                    .toList();
        }
    }

    /// Returns the text of a scenario with the answers to its questions removed.
    private static String removeAnswers(String name, String text) {
        try {
            var scenario = Scenario.parse(name, text);
            var unanswered =
                    scenario.lines().stream()
                            .map(line ->
                                    line instanceof Line.Ask ask
                                            ? ask.answered(Optional.empty())
                                            : line)
                            .toList();
            return unanswered.equals(scenario.lines())
                    ? text
                    : scenario.withLines(unanswered).text();
        } catch (ScenarioException e) {
            throw new LabException(String.valueOf(e.getMessage()));
        }
    }

    private static void requireValidModel(List<SourceFile> withGaps) {
        try {
            Loader.compile(withGaps);
        } catch (LoadException e) {
            var firstError = e.diagnostics().stream().findFirst().map(each -> each.render());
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

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

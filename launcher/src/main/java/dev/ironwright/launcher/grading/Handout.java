package dev.ironwright.launcher.grading;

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

/// The files of a lab that students receive, with solutions and answers removed.
///
/// @param files the contents by path, relative to the lab
public record Handout(Map<String, byte[]> files) {

    private static final String TEXT = "lab.md";
    private static final String FOLDER = "handout";

    /// Cuts the gaps of a lab.
    ///
    /// @throws LabException when a mark stands alone, or the handout is no model any more
    public static Handout of(Lab lab) throws IOException {
        var files = new TreeMap<String, byte[]>();
        var text = lab.folder().resolve(TEXT);
        if (!Files.isRegularFile(text)) {
            throw new LabException("the lab has no instructions for students; create " + text);
        }
        files.put(TEXT, Files.readAllBytes(text));
        var java = new ArrayList<SourceFile>();
        for (var file : below(lab.folder().resolve(FOLDER))) {
            var name = lab.folder().relativize(file).toString().replace('\\', '/');
            if (name.endsWith(".java")) {
                java.add(new SourceFile(name, TextFile.read(file)));
            } else if (name.endsWith(".scenario")) {
                files.put(name, bytes(unanswered(name, TextFile.read(file))));
            } else {
                files.put(name, Files.readAllBytes(file));
            }
        }
        var cut = new Gaps().cut(java);
        if (!cut.equals(java)) {
            check(cut);
        }
        cut.forEach(file -> files.put(file.name(), bytes(file.text())));
        return new Handout(files);
    }

    private static List<Path> below(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> !Lab.nameOf(file).startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    /// The scenario with every question open.
    private static String unanswered(String name, String text) {
        try {
            var scenario = Scenario.parse(name, text);
            var open =
                    scenario.lines().stream()
                            .map(line ->
                                    line instanceof Line.Ask ask
                                            ? ask.answered(Optional.empty())
                                            : line)
                            .toList();
            return open.equals(scenario.lines()) ? text : scenario.withLines(open).text();
        } catch (ScenarioException e) {
            throw new LabException(String.valueOf(e.getMessage()));
        }
    }

    private static void check(List<SourceFile> cut) {
        try {
            Loader.compile(cut);
        } catch (LoadException e) {
            var first = e.diagnostics().stream().findFirst().map(each -> each.render());
            throw new LabException(
                    "the handout does not compile with its gaps; specify a"
                            + " placeholder with `// end: return …;`. First error: "
                            + first.orElse(String.valueOf(e.getMessage())));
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

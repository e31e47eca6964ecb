package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Tests that a student archive contains the public levels and nothing that is hidden.
class PublicLabTest {

    private static final Pattern RECORD = Pattern.compile("\\brecord (\\w+)\\(");

    @TempDir private Path folder;

    static List<Path> labs() throws IOException {
        try (var folders = Files.list(Path.of("../course"))) {
            return folders.filter(each -> Files.exists(each.resolve(CourseLab.DEFINITION_FILE)))
                    .sorted()
                    .toList();
        }
    }

    private static String contents(Handout handout) {
        return handout.contentsByPath().entrySet().stream()
                .map(file -> file.getKey() + "\n" + new String(file.getValue(), UTF_8))
                .collect(joining("\n"));
    }

    private Handout pack(String levels, Map<String, String> files) throws IOException {
        var definition =
                "{\"title\": \"Lab\", \"files\": [\"a.scenario\"], \"levels\": [" + levels + "]}";
        var lab = Zips.write(folder.resolve("lab"), files);
        Zips.write(lab, Map.of("lab.md", "Task", CourseLab.DEFINITION_FILE, definition));
        return Handout.of(CourseLab.read(lab));
    }

    private CourseLab unpack(Handout handout) throws IOException {
        return CourseLab.read(Zips.write(folder.resolve("student"), handout.contentsByPath()));
    }

    @ParameterizedTest
    @MethodSource("labs")
    void studentCopyOfALabKeepsPublicLevelsAndOmitsHiddenContent(Path path) throws IOException {
        var lab = CourseLab.read(path);
        var handout = Handout.of(lab);
        var contents = contents(handout);
        var publicSources = lab.handoutSources().toString();
        for (var file : lab.hiddenSources()) {
            RECORD.matcher(file.text())
                    .results()
                    .map(match -> match.group(1))
                    .filter(name -> !publicSources.contains("record " + name + "("))
                    .forEach(name -> assertFalse(contents.contains(name), name));
        }
        if (Files.isDirectory(path.resolve("hidden"))) {
            try (var files = Files.list(path.resolve("hidden"))) {
                files.map(CourseLab::fileNameOf)
                        .filter(name -> name.endsWith(".variant"))
                        .map(name -> name.replaceAll("^\\w+\\.|\\.variant$", ""))
                        .forEach(name -> assertFalse(contents.contains(name), name));
            }
        }
        var expected =
                lab.levels().stream()
                        .filter(level ->
                                !level.usesHiddenClaims()
                                        && level.task() instanceof StudentTask.ModelTask)
                        .toList();
        if (!expected.isEmpty()) {
            var student = unpack(handout);
            assertEquals(List.of(), student.hiddenSources());
            assertTrue(student.levels().containsAll(expected), student.levels()::toString);
            assertTrue(student.levels().stream().noneMatch(LabLevel::usesHiddenClaims));
        }
    }

    @Test
    void studentCopyOmitsHiddenSeededBugsWithTheirPointsAndHints() throws IOException {
        var handout =
                pack(
                        """
                        {"name": "Bugs", "points": 30, "bugs": ["open", "secret-1", "secret-2"],
                         "right": ["fine", "secret-3"],
                         "hints": {"open": "Look", "secret-1": "secret", "SecretClaim": "secret"}},
                        {"name": "secret", "points": 70, "hidden": true, "hints": {"violated": "secret"}}
                        """,
                        Map.of(
                                "handout/M.open.variant", "",
                                "handout/fine.variant", "",
                                "hidden/M.secret-1.variant", "secret",
                                "hidden/More.java", "record SecretClaim() {}"));
        assertFalse(contents(handout).matches("(?is).*secret.*"), contents(handout));
        var lab = unpack(handout);
        assertEquals("Lab (public levels, worth 10 of the lab's 100)", lab.title());
        var level = lab.levels().getFirst();
        assertEquals(new StudentTask.ClaimsTask(List.of("open"), List.of("fine")), level.task());
        assertEquals(Map.of("open", "Look"), level.hintsByClaimOrVerdict());
    }

    @Test
    void studentCopyOmitsTraceExercisesWhoseModelIsHidden() throws IOException {
        var level =
                "{\"name\": \"L\", \"points\": 1, \"execution\": \"a.scenario\", \"model\":"
                        + " \"%s\"}";
        var models = List.of("lock:keeps-the-lock", "hidden", "handout:secret", "broken/*.jar");
        var handout =
                pack(
                        models.stream().map(level::formatted).collect(joining(",")),
                        Map.of("handout/notes.txt", ""));
        assertEquals(
                List.of(
                        new StudentTask.ExecutionTask(
                                "a.scenario", "lock:keeps-the-lock", Optional.empty()),
                        new StudentTask.ExecutionTask(
                                "a.scenario", "../own-model.jar", Optional.empty())),
                unpack(handout).levels().stream().map(LabLevel::task).toList());
    }

    @Test
    void studentCopyExplainsWhenALabHasNoPublicLevels() throws IOException {
        var handout = pack("{\"name\": \"L\", \"points\": 1, \"hidden\": true}", Map.of());
        assertTrue(
                handout.instructorNotes().getLast().startsWith("Students cannot grade this lab"));
        var error = assertThrows(LabException.class, () -> unpack(handout));
        assertEquals(
                "this lab has no public levels; only the instructor can grade it",
                error.getMessage());
    }

    @Test
    void studentCopyOmitsBackupsAndHiddenFolders() throws IOException {
        var files =
                Map.of(
                        "handout/A.java~", "secret",
                        "handout/A.java.orig", "secret",
                        "handout/out/A.class", "secret",
                        "handout/.history/A.txt", "secret");
        var contents = contents(pack("{\"name\": \"L\", \"points\": 1}", files));
        assertFalse(contents.contains("secret"), contents);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void packingALabFailsIfTheHandoutHasASymbolicLinkToAHiddenFile() throws IOException {
        var lab =
                Zips.write(folder.resolve("lab"), Map.of("hidden/a.txt", "", "handout/b.txt", ""));
        Files.createSymbolicLink(lab.resolve("handout/a.txt"), lab.resolve("hidden/a.txt"));
        var error =
                assertThrows(
                        LabException.class,
                        () -> pack("{\"name\": \"L\", \"points\": 1}", Map.of()));
        assertTrue(String.valueOf(error.getMessage()).contains("links to a hidden file"));
    }
}

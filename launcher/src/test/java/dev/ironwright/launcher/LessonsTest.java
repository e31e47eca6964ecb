package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs every command in the course pages, and compares its output with the `#` comment.
class LessonsTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path SOLUTIONS = Path.of("src/test/resources/course");
    private static final Pattern ANSWER = Pattern.compile("^(ask: \\S+) == .*$", Pattern.MULTILINE);
    private static final Pattern COMMAND =
            Pattern.compile("^ *\\./ironwright +([^#\n]*)(?:# *(.*))?$", Pattern.MULTILINE);
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
    private static final Set<String> WRITES =
            Set.of("--trace", "--scenario", "--save-as", "--out", "--log", "new");

    /// Commands that are slow or start processes. `LabsTest` grades the same solutions
    /// in-process.
    private static final Set<String> SLOW = Set.of("conform", "generate", "grade", "mutate", "run");

    /// Matches commands that need a lecturer's own student files.
    private static final Pattern CLASS = Pattern.compile("students\\.txt|submissions|anna");

    /// Exit codes from this value up indicate an invalid command or model.
    private static final int REFUSED = 150;

    @TempDir private Path folder;

    static Stream<Path> pages() throws IOException {
        return files("{lesson,lab}.md");
    }

    private static Stream<Path> files(String name) throws IOException {
        var wanted = FileSystems.getDefault().getPathMatcher("glob:" + name);
        try (var files = Files.walk(ROOT.resolve("course"))) {
            return files
                    .filter(file -> wanted.matches(file.getFileName()))
                    .sorted()
                    .toList()
                    .stream()
                    .map(ROOT::relativize);
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void quickLessonCommandsGiveTheDocumentedResults(Path page) throws IOException {
        follow(page, command -> !SLOW.contains(command));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("pages")
    void allLessonCommandsGiveTheDocumentedResults(Path page) throws IOException {
        follow(page, _ -> true);
    }

    private void follow(Path page, Predicate<String> wanted) throws IOException {
        var text = Files.readString(ROOT.resolve(page));
        for (var line : COMMAND.matcher(text).results().toList()) {
            var words = words(line.group(1), page);
            if (!wanted.test(words.getFirst()) || CLASS.matcher(line.group()).find()) {
                continue;
            }
            if (words.getFirst().equals("window")) {
                assertFalse(Loader.load(words.get(1)).model().actions().isEmpty());
                continue;
            }
            var run = Run.of(words.toArray(String[]::new));
            assertTrue(run.exit() < REFUSED, () -> line.group() + "\n" + run.err());
            var printed = (run.out() + run.err()).replaceAll("\\s+", " ");
            var said = line.group(2) == null ? "" : line.group(2).strip();
            assertTrue(printed.contains(said), () -> line.group() + "\n" + run.out());
        }
    }

    static Stream<Path> scenarios() throws IOException {
        return files("*.scenario");
    }

    /// The questions of a scenario are in the order of the answers in its lesson.
    @ParameterizedTest
    @MethodSource("scenarios")
    void lessonAnswersMatchTheModel(Path file) throws IOException {
        var scenario = ROOT.resolve(file);
        var lesson = ROOT.resolve("course").resolve(file.getName(1));
        var text = Files.readString(scenario);
        if (text.contains("\nask: ")) {
            var page = Files.readString(lesson.resolve("lesson.md"));
            for (var answer : ANSWER.matcher(answers(page, file)).results().toList()) {
                var question = answer.group(1) + "\n";
                assertTrue(text.contains(question), question);
                text =
                        text.replaceFirst(
                                Pattern.quote(question),
                                Matcher.quoteReplacement(answer.group() + "\n"));
            }
        }
        text = text.replace("model: ../handout", "model: " + lesson.resolve("handout"));
        var answered = Files.writeString(folder.resolve("answered.scenario"), text);
        var run = Run.of("scenario", answered.toString());
        assertEquals(0, run.exit(), run.out());
    }

    /// Returns the code block that starts with `# NAME.scenario`, or else the entire page.
    private static String answers(String page, Path scenario) {
        int start = page.indexOf("```\n# " + scenario.getFileName() + "\n");
        return start < 0 ? page : page.substring(start, page.indexOf("```", start + 3));
    }

    private List<String> words(String command, Path page) {
        var words = new ArrayList<String>();
        for (var match : WORD.matcher(command).results().toList()) {
            var word = match.group(1) == null ? match.group() : match.group(1);
            var writes = !words.isEmpty() && WRITES.contains(words.getLast());
            words.add(writes ? folder.resolve(word).toString() : place(word, page));
        }
        return words;
    }

    /// Resolves a command argument that names a file: next to the lesson page, in the
    /// repository, written by an earlier command, or the reference solution.
    private String place(String word, Path page) {
        var beside = ROOT.resolve(page).resolveSibling(word);
        var solved = SOLUTIONS.resolve(page.getName(1));
        var solution = word.equals("submission") ? solved : solved.resolve(word);
        return Stream.of(beside, ROOT.resolve(word), folder.resolve(word), solution)
                .filter(Files::exists)
                .findFirst()
                .map(Path::toString)
                .orElse(word);
    }
}

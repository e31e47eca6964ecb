package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;

import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("pages")
    void quickLessonCommandsGiveTheDocumentedResults(Path page) throws IOException {
        runLessonCommands(page, command -> !SLOW.contains(command));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("pages")
    void allLessonCommandsGiveTheDocumentedResults(Path page) throws IOException {
        runLessonCommands(page, _ -> true);
    }

    @Tag("long")
    @Test
    void commandsOfTheByzantineGuideGiveTheDocumentedResults() throws IOException {
        var section = ManualPages.section("stronger-claims", "Byzantine faults");
        runCommands(section, Path.of("docs/stronger-claims.md"), _ -> true);
    }

    private void runLessonCommands(Path page, Predicate<String> wanted) throws IOException {
        runCommands(Files.readString(ROOT.resolve(page)), page, wanted);
    }

    private void runCommands(String text, Path page, Predicate<String> wanted) throws IOException {
        for (var line : COMMAND.matcher(text).results().toList()) {
            var words = parseArguments(line.group(1), page);
            if (!wanted.test(words.getFirst()) || CLASS.matcher(line.group()).find()) {
                continue;
            }
            if (words.getFirst().equals("window")) {
                assertFalse(Loader.load(words.get(1)).model().actions().isEmpty());
                continue;
            }
            var run = Run.of(words.toArray(String[]::new));
            assertTrue(run.exit() < REFUSED, () -> line.group() + "\n" + run.err());
            var output = (run.out() + run.err()).replaceAll("\\s+", " ");
            var expectedText = line.group(2) == null ? "" : line.group(2).strip();
            assertTrue(output.contains(expectedText), () -> line.group() + "\n" + run.out());
        }
    }

    static Stream<Path> scenarios() throws IOException {
        return files("*.scenario");
    }

    /// The questions of a scenario are in the order of the answers in its lesson.
    @Tag("integration")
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
        var answeredScenario = Files.writeString(folder.resolve("answered.scenario"), text);
        var run = Run.of("scenario", answeredScenario.toString());
        assertEquals(0, run.exit(), run.out());
    }

    @Tag("integration")
    @ParameterizedTest
    @MethodSource("scenarios")
    void everyQuestionHasAPromptAndAHiddenReason(Path file) throws IOException {
        var lines = Files.readAllLines(ROOT.resolve(file));
        var output =
                Run.of("scenario", ROOT.resolve(file).toString()).out().replaceAll("\\s+", " ");
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith("ask: ")) {
                var prompt = lines.get(i - 1);
                var reason = lines.get(i + 1);
                assertTrue(prompt.matches("note: .{1,129}\\?"), prompt);
                assertTrue(reason.matches("note: .{1,129}\\."), reason);
                assertTrue(output.contains(prompt.substring("note: ".length())), output);
                assertFalse(output.contains(reason.substring("note: ".length())), output);
            }
        }
    }

    static Stream<Path> labs() throws IOException {
        return files("lab.json");
    }

    /// A hint accompanies the counterexamples of all bounds and walks of its level.
    @ParameterizedTest
    @MethodSource("labs")
    void hintsNameNoParticularBallotHostOrSize(Path file) throws IOException {
        var particular =
                Pattern.compile(
                        "(?i)\\d|\\b(three|third|four|fourth|five|fifth|six|(with|of) two)\\b");
        var lab = JsonParser.parseString(Files.readString(ROOT.resolve(file))).getAsJsonObject();
        for (var level : lab.getAsJsonArray("levels")) {
            var hints = String.valueOf(level.getAsJsonObject().get("hints"));
            var withoutKeys = hints.replaceAll("\"[\\w.-]+\":", "");
            assertFalse(particular.matcher(withoutKeys).find(), hints);
        }
    }

    /// Returns the part of a lesson page that has the answers for a scenario. This is the code
    /// block whose first line is `#` followed by the scenario's file name, or the entire page
    /// if there is no such block.
    private static String answers(String page, Path scenario) {
        int start = page.indexOf("```\n# " + scenario.getFileName() + "\n");
        return start < 0 ? page : page.substring(start, page.indexOf("```", start + 3));
    }

    private List<String> parseArguments(String command, Path page) {
        var words = new ArrayList<String>();
        for (var match : WORD.matcher(command).results().toList()) {
            var argument = match.group(1) == null ? match.group() : match.group(1);
            var writes = !words.isEmpty() && WRITES.contains(words.getLast());
            words.add(
                    writes
                            ? folder.resolve(argument).toString()
                            : resolveFileArgument(argument, page));
        }
        return words;
    }

    /// Returns the path of the file that a lesson's command argument names, or the argument
    /// itself if there is no such file. Looks next to the lesson page, in the repository, in
    /// the temporary folder and among the reference solutions, in that order.
    private String resolveFileArgument(String argument, Path page) {
        var nextToPage = ROOT.resolve(page).resolveSibling(argument);
        var solutionFolder = SOLUTIONS.resolve(page.getName(1));
        var solution =
                argument.equals("submission") ? solutionFolder : solutionFolder.resolve(argument);
        return Stream.of(nextToPage, ROOT.resolve(argument), folder.resolve(argument), solution)
                .filter(Files::exists)
                .findFirst()
                .map(Path::toString)
                .orElse(argument);
    }
}

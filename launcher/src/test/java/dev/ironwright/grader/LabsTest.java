package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Tests that each lab gives full marks to two different solutions, and deducts points for each
/// incorrect solution in its `mistakes.txt`.
class LabsTest {

    static final List<String> LABS =
            List.of(
                    "lock",
                    "claims",
                    "two-phase-commit",
                    "paxos",
                    "raft",
                    "view-changes",
                    "sharding");
    static final Path DATA = Path.of("src/test/resources/labs");
    static final int MAX_STATES = 2_000_000;

    /// An entry of a lab's `mistakes.txt`, whose header describes the format.
    record Mistake(String lab, List<String> lines) {

        List<String> marked(String mark) {
            return lines.stream()
                    .filter(it -> it.startsWith(mark + " "))
                    .map(it -> it.substring(2))
                    .toList();
        }

        String applyTo(String solution) {
            var text = solution;
            for (int i = 0; i < marked("-").size(); i++) {
                var removed = marked("-").get(i);
                assertTrue(text.contains(removed), removed);
                text = text.replace(removed, marked("+").get(i));
            }
            return text;
        }

        @Override
        public String toString() {
            return lab + ": " + lines.getFirst();
        }
    }

    /// Reads the blocks of lines that blank lines separate, without comments.
    static List<List<String>> entries(Path file) throws IOException {
        return Splitter.onPattern("\\R\\R")
                .splitToStream(Files.readString(file))
                .map(block -> block.lines().filter(line -> !line.startsWith("#")).toList())
                .filter(lines -> !lines.isEmpty())
                .toList();
    }

    static Stream<Mistake> mistakes() throws IOException {
        var all = new ArrayList<Mistake>();
        for (var lab : LABS) {
            entries(DATA.resolve(lab).resolve("mistakes.txt"))
                    .forEach(lines -> all.add(new Mistake(lab, lines)));
        }
        return all.stream();
    }

    @Tag("extended")
    @ParameterizedTest
    @FieldSource("LABS")
    void theReferenceSolutionPassesEveryLevel(String name) throws IOException {
        var lab = Answers.to(name, MAX_STATES);
        assertAllPassed(lab.outcomes(lab.solution()));
    }

    @Tag("long")
    @ParameterizedTest
    @FieldSource("LABS")
    void alternativeCorrectSolutionPassesEveryGradingLevel(String name) throws IOException {
        var lab = Answers.to(name, MAX_STATES);
        var alternativeSolution = Files.readString(DATA.resolve(name).resolve(lab.file()));
        assertNotEquals(lab.solution(), alternativeSolution);
        assertAllPassed(lab.outcomes(alternativeSolution));
    }

    @Tag("long")
    @ParameterizedTest
    @FieldSource("LABS")
    void uneditedStarterCodeFailsEveryLevelThatChecksCode(String name) throws IOException {
        var lab = Answers.to(name, MAX_STATES);
        var starter = Files.readString(lab.lab().folder().resolve("handout").resolve(lab.file()));
        var outcomes = lab.outcomes(starter);
        for (int i = 0; i < outcomes.size(); i++) {
            var outcome = outcomes.get(i);
            assertFalse(outcome.isRejected(), outcome::toString);
            boolean questions =
                    lab.lab().levels().get(i).task() instanceof StudentTask.QuestionsTask;
            assertEquals(questions, outcome.hasPassed(), outcome::toString);
        }
    }

    @Tag("integration")
    @Test
    void feedbackOnUneditedStarterCodeExplainsThatNoStepLeavesTheInitialState() throws IOException {
        var answers = Answers.to("paxos", 1_000);
        var message =
                GradedModel.compile(answers.lab(), Map.of())
                        .checkLevel(answers.lab().levels().getFirst(), answers.plan())
                        .outcome()
                        .message();
        assertTrue(
                message.contains(
                        "are false in the initial state, and no step within the bounds leads to"
                                + " another state."),
                message);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("mistakes")
    void buggySolutionFailsExactlyTheExpectedLevels(Mistake mistake) throws IOException {
        var lab = Answers.to(mistake.lab(), MAX_STATES);
        var outcomes = lab.outcomes(mistake.applyTo(lab.solution()));
        var first = outcomes.stream().filter(it -> !it.hasPassed()).findFirst();
        var feedback = first.map(LevelOutcome::message).orElse("full marks");
        var verdicts = String.join(" ", outcomes.stream().map(LevelOutcome::verdict).toList());
        assertEquals(mistake.marked("=").getFirst(), verdicts, mistake + ": " + feedback);
        for (var expected : mistake.marked("?")) {
            assertTrue(feedback.contains(expected), mistake + ": " + feedback);
        }
    }

    @ParameterizedTest
    @FieldSource("LABS")
    void labHasAtLeastAsManyBuggySolutionTestsAsItsLessonListsTypicalMistakes(String name)
            throws IOException {
        var lesson = Files.readString(Path.of("../course", name, "lesson.md"));
        var table = lesson.substring(lesson.indexOf("## Typical mistakes"));
        long listed = table.lines().filter(line -> line.startsWith("| ")).count() - 1;
        long tested = mistakes().filter(it -> it.toString().startsWith(name + ": Lesson:")).count();
        assertTrue(listed > 0 && tested >= listed, tested + " tests for " + listed + " mistakes");
    }

    private static void assertAllPassed(List<LevelOutcome> outcomes) {
        assertTrue(outcomes.stream().allMatch(LevelOutcome::hasPassed), outcomes::toString);
    }
}

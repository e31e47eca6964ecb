package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests the grading of submitted scenarios: answers to questions, and counterexamples.
class ScenarioGraderTest {

    private static final String LAB =
            """
            {"title": "Scenarios", "files": ["explain.scenario", "found.scenario"], "levels": [
              {"name": "Explain", "points": 10, "questions": "explain.scenario",
               "hints": {"host1.epoch": "Which epoch did the transfer name?"}},
              {"name": "Break it", "points": 5, "execution": "found.scenario",
               "model": "lock:keeps-the-lock", "claim": "MutualExclusion", "bounds": {"hosts": 2}}
            ]}
            """;

    private static final String ASKED =
            """
            The lock moves

            model: lock

            host0: Grant
            ask: host0.held
            host1: Accept <- host0 Transfer
            ask: host1.epoch
            ask: host0.held
            """;

    @TempDir private Path folder;

    private List<LevelOutcome> outcomes(String file, String text) throws IOException {
        return outcomes(LAB, file, text);
    }

    private List<LevelOutcome> outcomes(String description, String file, String text)
            throws IOException {
        Files.writeString(folder.resolve("lab.json"), description);
        var handout = Files.createDirectories(folder.resolve("handout"));
        Files.writeString(handout.resolve("explain.scenario"), ASKED);
        var studentFolder = Files.createDirectories(folder.resolve("anna"));
        Files.writeString(studentFolder.resolve(file), text);
        var lab = CourseLab.read(folder);
        var outcomes = new ArrayList<LevelOutcome>();
        new SubmissionGrader(lab, Submission.read(studentFolder, lab), Plan.DEFAULT)
                .gradeAllLevels(outcomes::add);
        return outcomes;
    }

    private static String scenarioWithAnswers(String... answers) {
        var text = ASKED;
        for (var answer : answers) {
            var expression = answer.split(" ", 2)[0];
            text = text.replaceFirst("(?m)^ask: " + expression + "$", "ask: " + answer);
        }
        return text;
    }

    @Test
    void eachRightAnswerGivesItsShareOfThePoints() throws IOException {
        var allCorrect =
                scenarioWithAnswers(
                        "host0.held == false", "host1.epoch == 2", "host0.held == false");
        assertEquals(10, outcomes("explain.scenario", allCorrect).getFirst().earnedPoints(10));
        var partlyCorrect = scenarioWithAnswers("host0.held == false", "host1.epoch == 1");
        var outcome = outcomes("explain.scenario", partlyCorrect).getFirst();
        assertEquals(3, outcome.earnedPoints(10));
        assertEquals("1 of 3 answers are correct.", outcome.message());
        assertEquals("Which epoch did the transfer name?", outcome.hint());
        assertEquals(
                List.of(
                        "  right  host0.held == false",
                        "  wrong  host1.epoch == 1",
                        "  open   host0.held"),
                outcome.detail());
        assertEquals(
                "The submission is incomplete.",
                outcomes("explain.scenario", allCorrect).get(1).message());
    }

    @Test
    void deletingAQuestionOrChangingTheModelEarnsNoPoints() throws IOException {
        var deleted = ASKED.replaceAll("ask: .*\n", "");
        assertEquals(0, outcomes("explain.scenario", deleted).getFirst().earnedPoints(10));
        var editedScenario = "Mine\n\nmodel: lock\nset: hosts=5\n\nask: host0.held == true\n";
        assertEquals(0, outcomes("explain.scenario", editedScenario).getFirst().earnedPoints(10));
    }

    @Test
    void malformedScenarioIsReportedWithItsLineNumber() throws IOException {
        var outcome = outcomes("explain.scenario", ASKED + "ask host0").getFirst();
        assertTrue(outcome.isRejected());
        assertTrue(outcome.detail().getFirst().startsWith("explain.scenario:10: "));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    host0: Grant; host1: Accept <- host0 Transfer; check: violates MutualExclusion | 5 | The scenario violates MutualExclusion, as required.
                    host0: Grant; host1: Accept <- host0 Transfer                                  | 5 | The scenario violates MutualExclusion, as required.
                    host0: Grant                                                                   | 0 | The scenario must violate MutualExclusion, but does not.
                    host1: Grant; check: violates MutualExclusion                                  | 0 | The model does not allow this execution.
                    """)
    void submittedScenarioEarnsPointsOnlyIfItViolatesTheClaim(
            String lines, int points, String message) throws IOException {
        var text = "Found\n\nmodel: lock\nset: hosts=3\n\n" + lines.replace("; ", "\n");
        var outcome = outcomes("found.scenario", text).getLast();
        assertEquals(message, outcome.message());
        assertEquals(points, outcome.earnedPoints(5));
    }

    @Test
    void perStudentModelIsSelectedByStudentName() throws IOException {
        var perStudentLab = LAB.replace("lock:keeps-the-lock", "broken/*.jar");
        var outcome = outcomes(perStudentLab, "found.scenario", "Found\n\nmodel: lock\n").getLast();
        assertEquals(List.of("the lab has no broken/anna.jar for anna"), outcome.detail());
    }

    @Test
    void unanswerableQuestionIsReportedAsAnInvalidLab() throws IOException {
        var outcome =
                outcomes(
                                LAB.replace(
                                        "\"points\": 10,",
                                        "\"points\": 10, \"bounds\": {\"hosts\": 1},"),
                                "explain.scenario",
                                ASKED)
                        .getFirst();
        assertEquals(LevelOutcome.VERDICT_INVALID_LAB, outcome.verdict());
        assertThrows(
                LabException.class,
                () -> outcomes(LAB.replace("\"explain.scenario\", \"found", "\"found"), "a", "b"));
    }
}

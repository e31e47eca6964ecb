package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.Map;

/// Tests levels whose `bounds` list several configurations.
class ConfigurationsTest {

    private static LabLevel level(String keys) {
        var json =
                """
                {"title": "T", "files": ["a.scenario"], "levels": [{"name": "L", "points": 1, %s}]}
                """
                        .formatted(keys);
        return new LabJsonParser("lab.json", json).levels().getFirst();
    }

    /// Grades a faulty solution of the lock assignment with the given bounds. The solution
    /// accepts duplicate messages, which causes a violation only if the bounds let the lock
    /// change hands more than once.
    private static LevelOutcome check(String bounds) throws IOException {
        var lab = Answers.to("lock", 20_000);
        var buggySource = lab.with("turn <= self.turn()", "turn < self.turn()");
        var model = GradedModel.compile(lab.lab(), Map.of(lab.file(), buggySource));
        return model.checkLevel(level("\"bounds\": " + bounds), lab.plan()).outcome();
    }

    @Test
    void gradingLevelPassesIfTheModelHoldsForEveryConfiguredSetOfBounds() throws IOException {
        var outcome = check("[{hosts: 2, lastTurn: 2}, {hosts: 3, lastTurn: 2}]");
        assertTrue(outcome.hasPassed());
        assertEquals("Holds in all 2 configurations.", outcome.message());
    }

    @Test
    void theFeedbackNamesTheFirstFailingConfiguration() throws IOException {
        var outcome = check("[{hosts: 2, lastTurn: 2}, {hosts: 3, lastTurn: 5}, {hosts: 4}]");
        assertEquals(0, outcome.earnedPoints(10));
        var start = "With hosts=3, lastTurn=5: Violated: OneHolder";
        assertTrue(outcome.message().startsWith(start), outcome.message());
    }

    @Test
    void misspeltBoundNameIsReportedEvenIfAnEarlierConfigurationFails() {
        var thrown = assertThrows(LabException.class, () -> check("[{hosts: 3}, {hots: 3}]"));
        assertTrue(String.valueOf(thrown.getMessage()).contains("hots"), thrown::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    hiden: true          | hiden must be one of the keys [bounds, bugs, claim,
                    hidden: "yes"        | hidden must be true or false
                    hidden: null         | hidden must be true or false
                    depth: null          | depth must be a string, number or boolean
                    depth: 1.5           | depth must be a whole number, at least 1
                    rules: "A"           | rules must be a list
                    rules: [null]        | rules must be a string, number or boolean
                    bugs: []             | bugs must be a non-empty list of seeded bug names
                    walks: [null]        | each entry of walks must be a JSON object
                    walks: [{steps: 1}]  | steps must be one of the keys [bounds, count, depth]
                    hints: ["a"]         | hints must be a JSON object
                    """)
    void malformedKeyIsNamed(String keys, String expected) {
        var thrown = assertThrows(LabException.class, () -> level(keys));
        assertTrue(thrown.getMessage().contains("lab.json: " + expected), thrown::getMessage);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    bounds: []                            | a JSON object or a non-empty list of objects
                    bounds: [3]                           | a JSON object
                    bounds: [{}], questions: "a.scenario" | a single JSON object in a level that replays a scenario
                    """)
    void malformedBoundsAreRejected(String keys, String expected) {
        var thrown = assertThrows(LabException.class, () -> level(keys));
        assertEquals(
                "invalid lab definition in lab.json: bounds must be " + expected,
                thrown.getMessage());
    }
}

package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import java.util.Map;

/// Tests two solutions and the typical mistakes of the lab in which students submit a
/// counterexample. Seeded bugs of the sample stand in for the students' mutants.
@Tag("integration")
class BrokenPaxosLabTest {

    private static final Path LAB = Path.of("../course/broken-paxos");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    16 | 100 | The scenario violates PromiseIsTruthful, as required.
                    11 | 100 | The scenario violates PromiseIsTruthful, as required.
                    10 | 0   | The scenario must violate a claim, but does not.
                    """)
    void submittedTraceEarnsPointsOnlyIfItReachesTheViolation(
            int steps, int points, String message, @TempDir Path folder) throws IOException {
        var lines = Files.readAllLines(LAB.resolve("forgotten.scenario"));
        var stepLines =
                lines.stream().filter(it -> it.matches("[a-z]+\\d: .*")).limit(steps).toList();
        var outcome = grade(folder, "forgets-vote", String.join("\n", stepLines));
        assertEquals(message, outcome.message());
        assertEquals(points, outcome.earnedPoints(100));
    }

    @ParameterizedTest
    @CsvSource({"small-quorum, 100", "forgets-vote, 0"})
    void submittedTraceEarnsPointsOnlyForTheBugThatItExposes(
            String bug, int points, @TempDir Path folder) throws IOException {
        var steps =
                """
                proposer0: StartBallot
                acceptor0: GivePromise <- proposer0 Prepare
                proposer0: HearPromise <- acceptor0 Promise
                proposer0: Propose
                acceptor0: CastVote <- proposer0 Accept
                acceptor1: CastVote <- proposer0 Accept
                proposer1: StartBallot
                acceptor2: GivePromise <- proposer1 Prepare
                proposer1: HearPromise <- acceptor2 Promise
                proposer1: Propose
                acceptor1: CastVote <- proposer1 Accept
                acceptor2: CastVote <- proposer1 Accept
                """;
        var outcome = grade(folder, bug, steps);
        assertEquals(points, outcome.earnedPoints(100), outcome::toString);
        assertEquals(
                points == 0, outcome.message().equals("The model does not allow this execution."));
    }

    @Test
    void submittedTraceEarnsPointsOnlyWithinTheBounds(@TempDir Path folder) throws IOException {
        var steps =
                Files.readAllLines(LAB.resolve("forgotten.scenario")).stream()
                        .filter(it -> it.matches("[a-z]+\\d: .*"))
                        .toList();
        var outcome = grade(folder, "forgets-vote", "lift bounds\n" + String.join("\n", steps));
        assertEquals("The scenario leaves the bounds of the model.", outcome.message());
        assertEquals(0, outcome.earnedPoints(100));
    }

    private static LevelOutcome grade(Path folder, String bug, String steps) throws IOException {
        var json =
                Files.readString(LAB.resolve("lab.json")).replace("broken/*.jar", "paxos:" + bug);
        Files.writeString(folder.resolve("lab.json"), json);
        var files = Map.of("found.scenario", "Found\n\nmodel: paxos\n\n" + steps + "\n");
        var outcomes = new ArrayList<LevelOutcome>();
        new SubmissionGrader(
                        CourseLab.read(folder),
                        new Submission("anna", files, Map.of()),
                        Plan.DEFAULT)
                .gradeAllLevels(outcomes::add);
        return outcomes.getFirst();
    }
}

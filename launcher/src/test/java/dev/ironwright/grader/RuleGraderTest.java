package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Tests rule checks and walks in a lab as an instructor would write it.
@Tag("integration")
class RuleGraderTest {

    private static final String PROTOCOL =
            """
            import dev.ironwright.protocols.*;

            public final class Count implements Protocol<Count.Bounds>, Steps {
                public record Bounds(@Default("2") int limit) {}

                public record Host(int count) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(0)));
                }

                record WithinLimit(At<Host> host, Bounds bounds) implements Invariant {
                    public boolean holds() { return host.state().count() <= bounds.limit(); }
                }

                record MayEnd() implements Final {
                    public boolean holds() { return true; }
                }
            }
            """;

    private static final String CHECKS =
            """
            import dev.ironwright.protocols.grading.*;

            public interface Checks {
                record AddsOne() implements RuleCheck {
                    public void check(Trial trial) {
                        trial.useBounds(new Count.Bounds(50));
                        int count = trial.between(0, 49);
                        var host = trial.pick(trial.hosts(Count.Host.class));
                        var next = trial.step(host, new Count.Host(count)).next();
                        trial.require(next.count() <= count + 1, "A step adds at most one.");
                    }
                }

                record Endless() implements RuleCheck {
                    public void check(Trial trial) { new AddsOne().check(trial); }

                    public int trialCount() { return Integer.MAX_VALUE; }
                }
            }
            """;

    private static final String HIDDEN_RULE = "hidden: true, rules: [AddsOne]";
    private static final String WALKS = "walks: [{bounds: {limit: 8}, count: 5}]";
    private static final String CORRECT_STEP = "to(new Count.Host(n + 1))";
    private static final String STEP_THAT_JUMPS_AT_SEVEN = "to(new Count.Host(n == 7 ? 9 : n + 1))";

    @TempDir private Path folder;

    /// Returns the source of a student submission with one action for a counter model. The
    /// action is disabled once the counter reaches its limit, and otherwise returns the
    /// expression `outcome`.
    private static String submission(String actionName, String outcome) {
        return """
        import dev.ironwright.protocols.*;

        public interface Steps {
            record %s(Count.Bounds bounds) implements HostAction<Count.Host> {
                public Outcome<Count.Host> step(Count.Host self, Local at) {
                    int n = self.count();
                    return n >= bounds.limit() ? skip("is at the limit") : %s;
                }
            }
        }
        """
                .formatted(actionName, outcome);
    }

    private CourseLab writeLab(String levelKeys) throws IOException {
        var definition =
                "{title: Lab, files: [Steps.java], levels: [{name: L, points: 1, %s}]}"
                        .formatted(levelKeys);
        return CourseLab.read(
                Zips.write(
                        folder,
                        Map.of(
                                "lab.json",
                                definition,
                                "lab.md",
                                "Count.",
                                "handout/Count.java",
                                PROTOCOL,
                                "handout/Steps.java",
                                submission("Gap", "skip(\"open\")"),
                                "hidden/Checks.java",
                                CHECKS)));
    }

    private LevelOutcome grade(String levelKeys, String outcome) throws IOException {
        var outcomes = new ArrayList<LevelOutcome>();
        var files = Map.of("Steps.java", submission("Increment", outcome));
        new SubmissionGrader(
                        writeLab(levelKeys), new Submission("anna", files, Map.of()), Plan.DEFAULT)
                .gradeAllLevels(outcomes::add);
        return outcomes.getFirst();
    }

    @Test
    void correctSubmissionPassesRandomWalksAndSingleStepChecks() throws IOException {
        var outcome = grade(HIDDEN_RULE + ", " + WALKS, CORRECT_STEP);
        assertTrue(outcome.hasPassed(), outcome::toString);
    }

    @Test
    void singleStepCheckFindsABugBeyondTheSearchBoundsAndShowsItsInput() throws IOException {
        var outcome = grade(HIDDEN_RULE + ", hints: {AddsOne: Look}", STEP_THAT_JUMPS_AT_SEVEN);
        assertEquals(
                List.of(
                        "Violated: AddsOne. A step adds at most one.",
                        "Hint: Look",
                        "Generated input, with Bounds(limit=50)",
                        "host0: Increment",
                        "  state     (count=7)",
                        "  next      (count=9)"),
                outcome.feedbackLines());
        assertEquals(0, outcome.earnedPoints(1));
    }

    @Test
    void singleStepCheckFindsABugInOneBranchOfANondeterministicChoice() throws IOException {
        var choice = "oneOf(%s, %s)".formatted(CORRECT_STEP, STEP_THAT_JUMPS_AT_SEVEN);
        assertEquals("violated", grade(HIDDEN_RULE, choice).verdict());
    }

    @Test
    void exceptionInSubmittedCodeIsReportedWithItsInput() throws IOException {
        var outcome = grade(HIDDEN_RULE, "to(new Count.Host(n + (n - 7) / (n - 7)))");
        assertEquals("error", outcome.verdict());
        assertTrue(outcome.message().contains("the submitted code threw"), outcome::message);
        assertEquals("  state     (count=7)", outcome.detail().getLast());
    }

    @Test
    void singleStepCheckFailsIfNoSubmittedActionIsEverEnabled() throws IOException {
        assertEquals("unreached", grade(HIDDEN_RULE, "skip(\"open\")").verdict());
    }

    @Test
    void unfinishedRuleCheckEarnsNoPoints() throws IOException {
        var outcome = grade("hidden: true, rules: [Endless], time: 2s", CORRECT_STEP);
        assertTrue(outcome.message().startsWith("Endless did not finish"), outcome::message);
        assertFalse(outcome.hasPassed());
    }

    @Test
    void failedRandomWalkShowsItsCounterexampleUnlessTheGradingLevelIsHidden() throws IOException {
        var publicOutcome = grade(WALKS, STEP_THAT_JUMPS_AT_SEVEN);
        assertEquals(
                "With limit=8: Violated: WithinLimit. This comes from random walks with larger"
                        + " bounds.",
                publicOutcome.message());
        assertTrue(
                publicOutcome.detail().toString().contains("Increment"), publicOutcome::toString);
        var hiddenOutcome = grade(WALKS + ", hidden: true", STEP_THAT_JUMPS_AT_SEVEN);
        assertEquals(List.of(publicOutcome.message()), hiddenOutcome.feedbackLines());
    }

    @Test
    void longRunsOfEqualElementsAreAbbreviatedInTheFeedback() {
        assertEquals(
                "log=[2, 2, 1 (100000 times), 12]",
                RecordedTrial.abbreviateRuns("log=[2, 2, " + "1, ".repeat(100_000) + "12]"));
    }

    @Test
    void unknownRuleCheckMakesTheLabInvalid() throws IOException {
        var outcome = grade("hidden: true, rules: [AddsTwo]", CORRECT_STEP);
        assertEquals(LevelOutcome.VERDICT_INVALID_LAB, outcome.verdict());
        assertTrue(outcome.message().contains("no rule check named AddsTwo"), outcome::message);
    }

    @Test
    void labIsInvalidIfAPublicGradingLevelUsesAHiddenRule() {
        var error = assertThrows(LabException.class, () -> writeLab("rules: [AddsOne]"));
        assertTrue(
                error.toString().contains("uses the hidden rule check AddsOne"), error::toString);
    }

    @Test
    void studentArchiveOmitsRuleChecks() throws IOException {
        Handout.of(writeLab(HIDDEN_RULE))
                .contentsByPath()
                .forEach((path, bytes) ->
                        assertFalse(
                                new String(bytes, StandardCharsets.UTF_8).contains("AddsOne"),
                                path));
    }
}

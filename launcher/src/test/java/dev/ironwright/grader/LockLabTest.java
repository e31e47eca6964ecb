package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Tests the grader's feedback and restrictions on the lock lab.
class LockLabTest {

    @Test
    void uneditedStarterCodeFailsEveryLevelAndGetsExactlyOneHint() throws IOException {
        var lab = Answers.to("lock", 20_000);
        var handout = lab.lab().sourcesWithSubmission(Map.of()).stream();
        var gaps = handout.filter(file -> file.name().equals(lab.file())).findFirst().orElseThrow();
        var outcomes = lab.outcomes(gaps.text());
        assertTrue(outcomes.stream().noneMatch(LevelOutcome::hasPassed));
        assertEquals(1, outcomes.stream().filter(each -> !each.hint().isEmpty()).count());
    }

    @Tag("integration")
    @Test
    void gradingASolutionWithUnboundedTurnsStopsAtTheDepthLimit() throws IOException {
        var lab = Answers.to("lock", 20_000);
        var outcomes = lab.outcomes(lab.with("self.turn() == bounds.lastTurn()", "false"));
        assertTrue(outcomes.stream().allMatch(each -> each.verdict().equals("holds-within")));
        var first = outcomes.getFirst().message();
        assertTrue(first.endsWith("stopped at --max-depth 200. This is not a proof."), first);
    }

    @Test
    void hiddenClaimsAreReportedByNameWithoutATrace() throws IOException {
        var lab = Answers.to("lock", 20_000);
        var outcome =
                lab.outcomes(lab.with("new LockLab.Taken(turn)", "new LockLab.Taken(turn - 1)"))
                        .getLast();
        assertEquals("Violated: TakenWasGranted.", outcome.message());
        assertEquals(List.of(), outcome.detail());
        assertTrue(
                outcome.hint().startsWith("Read the comments on Grant and Taken"), outcome.hint());
    }

    /// Each record would hide the violation of a lock that accepts stale packets.
    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    record Few(At<LockLab.Host> h) implements Constraint { public boolean holds() { return h.state().turn() < 3; } } | HandOver.java: Few is a Constraint, which would prune states; remove it from the submission
                    record End() implements Final { public boolean holds() { return true; } } | HandOver.java: End is a Final, which would hide a deadlock; remove it from the submission
                    interface Invariant { boolean holds(); } | a name used by the course's OneHolder is shadowed by a declaration in HandOver.java; rename that declaration
                    """)
    void submissionThatAddsDeclarationsToWeakenGradingIsRejected(String record, String reason)
            throws IOException {
        var lab = Answers.to("lock", 20_000);
        var answer = lab.with("if (turn <= self.turn())", "if (false)");
        var end = answer.lastIndexOf('}');
        var outcomes = lab.outcomes(answer.substring(0, end) + record + "}");
        assertTrue(outcomes.getFirst().detail().contains(reason), outcomes.toString());
        assertTrue(outcomes.stream().allMatch(each -> each.verdict().equals("refused")));
    }

    @Tag("integration")
    @Test
    void extraStudentClaimsCostNoPoints() throws IOException {
        var lab = Answers.to("lock", 20_000);
        var claim =
                "record Never() implements Invariant { public boolean holds() { return false; } }";
        var end = lab.solution().lastIndexOf('}');
        var verdicts = lab.verdicts(lab.solution().substring(0, end) + claim + "}");
        assertEquals(List.of("holds", "holds", "holds", "holds"), verdicts);
    }
}

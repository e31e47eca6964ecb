package dev.ironwright.launcher.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.text.AnsiStyle;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

class VerdictSentenceTest {

    record Claimed(At<Integer> a, int n) implements Invariant {
        @Override
        public boolean holds() {
            return false;
        }
    }

    record Row(Verdict verdict, String sentence) {}

    static Stream<Row> rows() {
        var tuple = new Claimed(new At<>(new HostId("host", 2), 7), 3);
        var modelError =
                new Mistake(Mistake.Kind.UNSTABLE, Mistake.Site.of(Claimed.class), "it varies", "");
        return Stream.of(
                new Row(
                        new Verdict.Holds(),
                        "Holds: all 288 states within the bounds satisfy 8 claims, and 2 goals"
                                + " are met."),
                new Row(
                        new Verdict.HoldsWithin(Limit.DEPTH, 14, List.of()),
                        "No violation in all behaviours of up to 14 states; stopped at --max-depth"
                                + " 14. This is not a proof."),
                new Row(
                        new Verdict.HoldsWithin(Limit.STATES, 3, List.of("Goal")),
                        "No violation in all behaviours of up to 3 states; stopped at --max-states"
                                + " 1000."
                                + " This is not a proof. Goals not reached so far: Goal."),
                new Row(
                        new Verdict.HoldsWithin(Limit.CANCELLED, 0, List.of()),
                        "No violation so far, but some initial states were not checked;"
                                + " stopped on request. This is not a proof."),
                new Row(
                        new Verdict.Violated("Claimed", tuple, Reports.trace(3)),
                        "Violated: Claimed[a=host2, n=3] is false after 2 steps."),
                new Row(
                        new Verdict.Violated("Claimed", tuple, Reports.trace(1)),
                        "Violated: Claimed[a=host2, n=3] is false in an initial state."),
                new Row(
                        new Verdict.Deadlock(Reports.trace(2)),
                        "Deadlock: after 1 step no action is enabled, and the state is not declared"
                                + " Final. If every state is a valid end, add .mayStop() to the"
                                + " setup."),
                new Row(
                        new Verdict.Unreached(List.of("One", "Two")),
                        "Not reached: One and Two are true in none of the 288 states within the"
                                + " bounds."),
                new Row(new Verdict.Failed(modelError, Optional.empty()), "Error: it varies."));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void eachVerdictIsWordedAsItsExpectedSentence(Row row) {
        assertEquals(row.sentence(), sentence(row.verdict(), AnsiStyle.NONE));
    }

    @Test
    void holdsVerdictIsPrintedInGreenAndIncompleteVerdictInYellow() {
        assertEquals("\033[1;32mHolds: ", start(new Verdict.Holds()));
        assertEquals(
                "\033[1;33mNo violation ",
                start(new Verdict.HoldsWithin(Limit.TIME, 5, List.of())));
    }

    @Test
    void verdictMentionsThatTheModelHasNoClaims() {
        var lock = Reports.LOCK.model();
        var modelWithoutClaims =
                new Model(lock.type(), lock.bounds(), lock.actions(), List.of())
                        .within(Map.of(), Optional.empty());
        var report = Reports.of(new Verdict.Holds(), Reports.EVERYTHING, modelWithoutClaims);
        assertEquals(
                "Holds: all 288 states within the bounds were explored without a deadlock; the"
                        + " model has no claims to check.",
                new VerdictSentence(report).fullSentence().toString());
    }

    @Test
    void moreMemoryIsAdvisedOnlyBelowTheLimitOnStates() {
        assertTrue(sentenceAtMemoryLimit(FingerprintSet.capacity() / 2).contains("--memory 8g"));
        assertEquals(
                "No violation in all behaviours of up to 11 states; stopped at this system's limit"
                        + " on states. This is not a proof. More memory would not help."
                        + " Use smaller bounds.",
                sentenceAtMemoryLimit(FingerprintSet.capacity() / 1000 * 997));
    }

    private static String sentenceAtMemoryLimit(long stateCount) {
        var report =
                new Report(
                        Reports.LOCK,
                        Plan.DEFAULT,
                        new Verdict.HoldsWithin(Limit.MEMORY, 11, List.of()),
                        new Census(stateCount, stateCount, 11, 0, 0, Duration.ZERO),
                        new Report.Reached(Reports.EVERYTHING, Map.of(), List.of(), List.of()),
                        Report.Manner.WHOLE);
        return new VerdictSentence(report).fullSentence().toString();
    }

    private static String start(Verdict verdict) {
        return sentence(verdict, AnsiStyle.ANSI).split("\033\\[0m", 2)[0];
    }

    private static String sentence(Verdict verdict, AnsiStyle style) {
        return style.styleSentence(new VerdictSentence(Reports.of(verdict)).fullSentence());
    }
}

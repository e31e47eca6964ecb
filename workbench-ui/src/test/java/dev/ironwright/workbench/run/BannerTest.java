package dev.ironwright.workbench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.fixtures.Relays;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

class BannerTest {

    @Test
    void bannerOfAVacuousSearchShowsStatisticsDoubtAndWarnings() {
        var summary = bannerFor(new Verdict.Holds());
        assertEquals(Severity.CAUTION, summary.severity());
        assertEquals(
                "relay · Holds: all 288 states within the bounds satisfy 1 claim, and 1 goal is"
                        + " met.",
                summary.headline());
        assertEquals(
                "288 distinct states, 864 generated, 144 left on the queue, depth 7, 0.21 s;"
                        + " fingerprint collision probability 2.2e-15. Goals reached: Started.",
                summary.detailText());
        assertEquals(
                "288 distinct states, 864 generated, 144 left on the queue, depth 7, 0.21 s.",
                summary.summary());
        assertEquals(
                "In doubt: NeverTwice holds only vacuously, and may be false where it applies."
                    + " Correct the claim or the model, or choose bounds that exercise it.\n"
                    + "Warning: Take was never enabled.\n"
                    + "Warning: NeverTwice was never evaluated: no explored state has values for"
                    + " its parameters.",
                summary.warnings());
    }

    @Test
    void cancelledSearchBannerWarnsThatItIsNotAProof() {
        var summary = bannerFor(new Verdict.HoldsWithin(Limit.CANCELLED, 14, List.of("Done")));
        assertEquals(Severity.CAUTION, summary.severity());
        assertEquals(
                "relay · No violation in all behaviours of up to 14 states; stopped on request.",
                summary.headline());
        assertTrue(summary.detailText().contains("This is not a proof"), summary::detailText);
        assertTrue(
                summary.detailText().contains("Goals not reached so far: Done."),
                summary::detailText);
    }

    @Test
    void violationBannerShowsTheClaimArguments() {
        var summary = bannerFor(Relays.violated());
        assertEquals(Severity.BAD, summary.severity());
        assertEquals(
                "relay · Violated: NeverTwice[runner=runner1] is false after 4 steps.",
                summary.headline());
        assertEquals("runner=runner1 (token=true, had=2)", summary.monospacedText());
    }

    @Test
    void deadlockBannerExplainsThatTheStateIsNotFinal() {
        assertEquals(
                "relay · Deadlock: after 4 steps no action is enabled,"
                        + " and the state is not declared Final.",
                bannerFor(new Verdict.Deadlock(Relays.lostToken())).headline());
    }

    @Test
    void unreachedGoalsAreShownAsAFailure() {
        var summary = bannerFor(new Verdict.Unreached(List.of("Won", "Lost")));
        assertEquals(Severity.BAD, summary.severity());
        assertEquals(
                "relay · Not reached: Won and Lost are true"
                        + " in none of the 288 states within the bounds.",
                summary.headline());
    }

    @Test
    void modelErrorBannerShowsLocationAndLikelyCause() {
        var error =
                new Mistake(
                        Mistake.Kind.STEP_THREW,
                        new Mistake.Site(
                                "Relay$Hand",
                                "step",
                                7,
                                Optional.of("Hand"),
                                Optional.of("runner0")),
                        "a step throws nothing: thrown=ArithmeticException",
                        "Guard the division.");
        var summary = bannerFor(new Verdict.Failed(error, Optional.empty()));
        assertEquals(
                "relay · Error: a step throws nothing: thrown=ArithmeticException.",
                summary.headline());
        assertEquals("Guard the division.", summary.detailText());
        assertEquals("in Hand   runner0", summary.monospacedText());
    }

    private static Banner bannerFor(Verdict verdict) {
        var subject = Relays.subject();
        return Banner.of(
                subject.name(),
                subject.toCheckDocument(Relays.withoutLiveness(Relays.report(verdict)))
                        .summaryReport());
    }
}

package dev.ironwright.invariants.prover;

import static dev.ironwright.invariants.prover.TestModels.edited;
import static dev.ironwright.invariants.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests which steps count as enabled under assumed constraints and with real clocks.
@Tag("integration")
class EnablednessProofsTest {
    private static final ProofRequest REQUEST =
            ProofRequest.DEFAULT.withProperties(List.of("Starts")).withCounterexampleSearch(false);
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Beat implements Protocol<Beat.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int hosts) {
                    List<Long> clocks() { return List.of(0L, 5L); }
                }
                record Host(boolean started, long since) {}
                record Total(int starts) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, bounds.hosts(), _ -> Outcome.to(new Host(false, 0)))
                            .shared(new Total(0)).weaklyFair(Start.class);
                }
                record Start(@Now long clock) implements HostSharedAction<Host, Total> {
                    public Outcome<Host> step(Host self, Total total, Local at) {
                        if (self.started) return skip("has started");
                        return to(new Host(true, clock)).write(new Total(total.starts + 1));
                    }
                }
                record Starts(At<Host> host) implements Eventually {
                    public boolean holds() { return host.state().started; }
                }
            }
            """;

    private static String withHelpfulStep(String source) {
        return edited(source, "record Starts", "@Helpful(Start.class) record Starts");
    }

    private static void assertVerdict(String verdict, String source) {
        var outcome = prove(source, REQUEST).outcome();
        assertEquals(verdict, outcome.label(), outcome::toString);
    }

    /// The columns are the components of a constraint, its kind, its condition and the verdict.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    Change<Host> it ~ StepConstraint ~ !it.before().started ~ proved
                    Change<Host> it ~ StepConstraint ~ it.id().index() < 7 ~ unknown
                    Start it ~ StepConstraint ~ it.clock > 0 ~ proved
                    Start it ~ StepConstraint ~ it.clock > 5 ~ unknown
                    Change<Total> it ~ StepConstraint ~ it.after().starts > it.before().starts ~ proved
                    Change<Total> it ~ StepConstraint ~ it.after().starts < 7 ~ unknown
                    At<Host> it ~ Constraint ~ it.id().index() >= 0 ~ proved
                    Total it ~ Constraint ~ it.starts < 7 ~ unknown
                    """)
    void stepThatAnAssumedConstraintExcludesIsNotEnabled(
            String components, String kind, String condition, String verdict) {
        var source =
                TestModels.withMembers(
                        edited(
                                MODEL,
                                ".weaklyFair(Start.class)",
                                ".weaklyFair(Start.class).assume(\"few\", Few.class)"),
                        "record Few(%s) implements %s { public boolean holds() { return %s; } }"
                                .formatted(components, kind, condition));

        assertVerdict(verdict, source);
        assertVerdict(verdict, withHelpfulStep(source));
    }

    /// The columns are a guard, and the verdicts without and with a helpful step.
    @ParameterizedTest
    @CsvSource({
        "false, proved, proved",
        "clock < 5, unknown, proved",
        "clock == 9, unknown, proved",
        "clock < 6, unknown, unknown"
    })
    void withAnyClockOnlyAHelpfulStepMayWaitForAReading(
            String guard, String automatic, String helped) {
        var source =
                edited(
                        edited(
                                MODEL,
                                "public class",
                                "@Theorem(value = Beat.Starts.class, anyClock = true) public"
                                        + " class"),
                        "if (self.started)",
                        "if (self.started || " + guard + ")");

        assertVerdict(automatic, source);
        assertVerdict(helped, withHelpfulStep(source));
    }
}

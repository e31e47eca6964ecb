package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Set;

/// Proves time bounds of a model that reads `@Now` and declares no clocks.
@Tag("integration")
class NowBindingTest {
    /// `StartIsNatural` is true of a clock, and false of the readings that the checker tries.
    private static final String ALARM =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            @Theorem(value = Alarm.RingsOnlyIfSet.class, anyClock = true)
            public class Alarm implements Protocol<Alarm.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int hosts, @Default("1") @Range(min = 1) int period) {
                    List<Long> nows() { return List.of(-1L, 99L); }
                    int large() { return hosts > 30 ? 1 : 0; }
                }
                record Host(boolean isSet, long start, boolean rings) {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Host.class, bounds.hosts(), at -> Outcome.to(new Host(false, 0, false)))
                        .weaklyFair(Ring.class).mayStop();
                }
                record Start(@Now long now, Bounds bounds) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return self.isSet ? skip("is set") : to(new Host(true, now, false));
                    }
                }
                record Ring(@Now long now, Bounds bounds) implements HostAction<Host> {
                    Ring(Bounds bounds) { this(0, bounds); }
                    public Outcome<Host> step(Host self, Local at) {
                        if (!self.isSet || now < self.start + 2) return skip("is not due");
                        return to(new Host(true, self.start, true));
                    }
                }
                @Proof
                record RingsOnlyIfSet(At<Host> host) implements Invariant {
                    public boolean holds() { return host.state().isSet || !host.state().rings; }
                }
                @Proof
                record StartIsNatural(At<Host> host) implements Invariant {
                    public boolean holds() { return host.state().start >= 0; }
                }
                @ProofOnly
                interface Lemmas {
                    @Assumed("Steps take bounded time.")
                    record Synchrony(Bounds bounds) implements Timely {
                        public int period() { return bounds.period; }
                        public int delay() { return 1; }
                    }
                    @Proof(uses = {Synchrony.class, StartIsNatural.class})
                    @Helpful(Ring.class)
                    record Rings(At<Host> host, Environment time, Bounds bounds) implements Deadline {
                        public HostId clock() { return host.id(); }
                        public boolean pending() {
                            return host.state().isSet && !host.state().rings
                                && time.clock(host.id()).tick() >= host.state().start + 2;
                        }
                        public long due() { return host.state().start + 2 + bounds.period; }
                    }
                    @Proof(uses = Synchrony.class)
                    record StartIsPast(At<Host> host, At<Host> other, Environment time, Bounds bounds) implements Timed {
                        public boolean holds() { return host.state().start <= time.clock(host.id()).tick(); }
                    }
                }
            }
            """;

    private static ProofReport prove(String source, String... claims) {
        var request = ProofRequest.DEFAULT.withCounterexampleSearch(false);
        return TestModels.prove(source, request.withProperties(List.of(claims)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void timeBoundsAreProvedButCoverNeitherInvariantsNorServers(boolean readsInt) {
        var withInts =
                edited(
                        edited(ALARM, "@Now long", "@Now int"),
                        "<Long> nows() { return List.of(-1L, 99L)",
                        "<Integer> nows() { return List.of(-1, 99)");
        var report = prove(readsInt ? withInts : ALARM, "Rings", "StartIsPast");

        assertProved(report);
        assertEquals(Set.of("Rings", "StartIsPast"), Set.copyOf(report.provedClaims()));
        assertTrue(report.assumptions().contains(NowBinding.ASSUMPTION));
        assertTrue(
                report.omittedClaims()
                        .keySet()
                        .containsAll(Set.of("RingsOnlyIfSet", "StartIsNatural")));
        assertTrue(report.statistics().comparisonCount() > 0);
        assertFalse(report.coversAnyClock());
    }

    @Test
    void otherProofsKeepTheirReadings() {
        var report = prove(ALARM);
        assertProved(report);
        assertTrue(report.coversAnyClock());

        var request = ProofRequest.DEFAULT.withProperties(List.of("StartIsNatural"));
        assertInstanceOf(ProofOutcome.Violated.class, TestModels.prove(ALARM, request).outcome());
    }

    /// No sample shows these faults: a tight bound, a late, an expiring and a backdated timer,
    /// and reliance on the last tick or on a skew.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    Rings ~ 2 + bounds.period ~ 2 + bounds.period - bounds.large()
                    Rings ~ now < self.start + 2 ~ now < self.start + 2 + bounds.large()
                    Rings ~ now < self.start + 2 ~ now < self.start + 2 || now > 5000
                    Rings ~ (true, now, false) ~ (true, now > 5000 ? now - 3 : now, false)
                    StartIsPast ~ <= time.clock(host.id()).tick() ~ <= 5000
                    StartIsPast ~ <= time.clock(host.id()).tick() ~ <= time.clock(other.id()).tick() + 5000
                    """)
    void falseClaimStaysOpen(String claim, String text, String replacement) {
        var report = prove(edited(ALARM, text, replacement), claim);

        assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        assertEquals(claim, report.findings().livenessFailures().getFirst().claim());
        assertTrue(report.findings().safetyProof().isEmpty());
    }

    @Test
    void falseDeadlineIsRefutedWithBoundReadings() {
        var source = edited(ALARM, "2 + bounds.period", "1 + bounds.period");
        var report =
                TestModels.prove(source, ProofRequest.DEFAULT.withProperties(List.of("Rings")));

        assertInstanceOf(ProofOutcome.Violated.class, report.outcome());
    }

    @Test
    void lemmaWithoutTimeLimitsIsUsedButNotReportedAsProved() {
        var source =
                TestModels.withMembers(
                        ALARM,
                        """
                        @ProofOnly @Proof(uses = StartIsNatural.class) record Untimed(At<Host> host) implements Settles {
                            public boolean from() { return true; }
                            public boolean to() { return host.state().start >= 0; }
                        }
                        @ProofOnly @Proof(uses = {Lemmas.Synchrony.class, Untimed.class})
                        record Goal(At<Host> host) implements Eventually {
                            public boolean holds() { return host.state().start >= 0; }
                        }
                        """);

        var report = prove(source, "Goal");

        assertEquals(List.of("Goal"), report.provedClaims());
        assertEquals(1, report.findings().livenessProofs().size());
        assertEquals("not requested", report.omittedClaims().get("Untimed"));
    }

    @Test
    void untimedClaimCannotShareTheProof() {
        var error =
                assertThrows(
                        IllegalArgumentException.class,
                        () -> prove(ALARM, "Rings", "StartIsNatural"));

        assertTrue(error.toString().contains("Rings and StartIsNatural cannot share a proof"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    @Now ~ .mayStop() ~ .mayStop().clocks(4)
                    constructor ~ Ring(Bounds bounds) { this(0, bounds); } ~ Ring { now = now + 1; }
                    accessor ~ Ring(Bounds bounds) { this(0, bounds); } ~ public long now() { return 7; }
                    """)
    void readingThatIsNotTheTickIsRejected(String construct, String text, String replacement) {
        var source = edited(edited(ALARM, text, replacement), ", StartIsNatural.class", "");

        var outcome =
                assertInstanceOf(ProofOutcome.Unsupported.class, prove(source, "Rings").outcome());
        assertTrue(outcome.construct().contains(construct), outcome::toString);
    }

    @Test
    void boxedReadingIsRejected() {
        var source = edited(ALARM, "Start(@Now long", "Start(@Now Long");

        var error = assertThrows(MistakeException.class, () -> prove(source, "Rings"));
        assertTrue(error.mistake().what().contains("Start.now cannot hold"));
    }
}

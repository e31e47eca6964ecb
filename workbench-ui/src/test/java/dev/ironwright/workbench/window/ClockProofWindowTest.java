package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.FailedProofWindowTest.assertNothingIsGreen;
import static dev.ironwright.workbench.window.FailedProofWindowTest.run;
import static dev.ironwright.workbench.window.FailedProofWindowTest.text;
import static dev.ironwright.workbench.window.FailedProofWindowTest.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.model.FieldDiff;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Shows proofs about clocks, and their failures.
class ClockProofWindowTest {
    private static final String PERMIT =
            """
            import dev.ironwright.protocols.*;
            public final class Permit implements Protocol<Permit.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int skew) {}
                record Owner(int until) {}
                record Holder(int until) {}
                record Lease(int until) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Owner.class, 1, _ -> Outcome.to(new Owner(0)))
                            .hosts(Holder.class, 1, _ -> Outcome.to(new Holder(0)))
                            .over(Network.UNORDERED_DUPLICATING)
                            .clocks(4, bounds.skew).weaklyFair(Lend.class);
                }
                record Lend(Clock now) implements HostAction<Owner> {
                    public Outcome<Owner> step(Owner self, Local at) {
                        if (now.tick() < self.until) return skip("has lent it");
                        int until = now.tick() + 3;
                        return to(new Owner(until)).send(at.host(Holder.class), new Lease(until));
                    }
                }
                record Take(Clock now, Bounds bounds) implements Receive<Holder, Lease> {
                    public Outcome<Holder> step(Holder self, Packet<Lease> in, Local at) {
                        return to(new Holder(in.message().until - bounds.skew));
                    }
                }
                /// The owner and the holder never use the permit at once.
                record Exclusive(At<Owner> owner, At<Holder> holder, Environment time) implements Invariant {
                    public boolean holds() {
                        return time.clock(owner.id()).tick() < owner.state().until
                                || time.clock(holder.id()).tick() >= holder.state().until;
                    }
                }
                @ProofOnly interface Times {
                    @Assumed("Steps take at most two ticks.")
                    record Synchrony() implements Timely {
                        public int period() { return 2; }
                        public int delay() { return 2; }
                    }
                    /// The first lease is sent within one period.
                    @Proof(uses = Synchrony.class) @Helpful(Lend.class)
                    record IsLent(At<Owner> owner, Environment time) implements Deadline {
                        public HostId clock() { return owner.id(); }
                        public boolean pending() { return owner.state().until == 0; }
                        public long due() { return 2; }
                    }
                }
            }
            """;

    @TempDir private Path folder;

    private OpenWindow open(String source) throws IOException {
        var file = Files.writeString(folder.resolve("Permit.java"), source);
        var window = new OpenWindow(Theme.LIGHT, 1366, 768, Settings.inMemory());
        window.open(file.toString());
        window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
        ProofWindowTest.awaitLemmas(window);
        return window;
    }

    private static String proveAndShow(OpenWindow window, String claim, String screenshot) {
        run(window, "#prove-claims");
        window.clickLine(".claims-table", claim);
        Fx.awaitPulses(2);
        window.screenshot(screenshot);
        return text(window, ".claims-page");
    }

    private static void assertTraceShowsClocks(
            OpenWindow window, int leastOwnerTick, String screenshot) {
        window.click("#claim-details .open-trace");
        window.await(window.model().pageProperty(), Page.EXPLORE::equals);
        Fx.awaitPulses(2);
        window.screenshot(screenshot);
        assertTrue(text(window, ".state .card").contains("clocks"));
        var shown = Fx.call(window.model().trace().stateCardsProperty()::get).getLast();
        assertEquals(List.of("owner0", "holder0"), Values.map(shown.fieldDiffs(), FieldDiff::name));
        assertTrue(
                Integer.parseInt(shown.fieldDiffs().getFirst().valueText()) >= leastOwnerTick,
                shown::toString);
    }

    @Tag("long")
    @Test
    void leaseIsProvedWithFoundLemmasAndItsSkew() throws IOException {
        try (var window = open(PERMIT)) {
            var report = proveAndShow(window, "Exclusive", "proof-lease");
            assertTrue(report.contains("Any two clocks differ by at most"), report);
            assertEquals(ClaimVerdict.PROVED, verdict(window, "Exclusive"));
        }
    }

    @Tag("long")
    @Test
    void counterexampleToInductionShowsClocksBeyondTheLastTick() throws IOException {
        var lateClaim = "return time.clock(owner.id()).tick() < 40 || time.clock(owner";
        try (var window = open(PERMIT.replace("return time.clock(owner", lateClaim))) {
            ProofWindowTest.disableLemmaSearch(window);
            var report = proveAndShow(window, "Exclusive", "proof-clock-not-inductive");
            assertNothingIsGreen(window);
            assertTraceShowsClocks(window, 40, "proof-clock-not-inductive-trace");
            assertTrue(report.contains("environment.clocks[owner0]: "), report);
        }
    }

    @Tag("integration")
    @Test
    void ignoredSkewIsAViolation() throws IOException {
        try (var window = open(PERMIT.replace(" - bounds.skew", ""))) {
            proveAndShow(window, "Exclusive", "proof-skew-violated");
            assertEquals(ClaimVerdict.VIOLATED, verdict(window, "Exclusive"));
            assertTraceShowsClocks(window, 3, "proof-skew-violated-trace");
        }
    }

    @Tag("long")
    @Test
    void deadlineShowsItsBoundAndAssumption() throws IOException {
        try (var window = open(PERMIT)) {
            selectDeadline(window);
            var report = proveAndShow(window, "IsLent", "proof-deadline");
            assertTrue(
                    report.contains("Time bound") && report.contains("at most two ticks"), report);
        }
    }

    @Tag("long")
    @Test
    void deadlineThatIsMissedAfterTheLastTickOpensAsATrace() throws IOException {
        var slow = PERMIT.replace("period() { return 2", "period() { return 9");
        try (var window = open(slow.replace("due() { return 2", "due() { return 8"))) {
            selectDeadline(window);
            proveAndShow(window, "IsLent", "proof-deadline-missed");
            assertEquals(ClaimVerdict.VIOLATED, verdict(window, "IsLent"));
            assertTraceShowsClocks(window, 9, "proof-deadline-missed-trace");
        }
    }

    /// The columns are a sample, its theorem, and a lemma that the theorem names.
    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "iron-rsl:unsaturated, ClientIsAnswered,        ReplyIsSent",
        "iron-kv,              EveryMessageIsDelivered, RetainedIsResent",
        "view-change,          RequestIsAnswered,       LateViewExists"
    })
    void livenessTheoremIsOutlinedByItsLemmas(String sample, String theorem, String lemma) {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768, Settings.inMemory())) {
            window.open(sample);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            ProofWindowTest.awaitLemmas(window);
            var selected = window.model().claims().selectedClaimProperty();
            for (var claim : List.of(lemma, theorem)) {
                Fx.run(() -> selected.set(Optional.of(claim)));
                Fx.awaitPulses(2);
            }
            window.screenshot("proof-outline-" + theorem);
            var details = text(window, "#claim-details");
            assertTrue(details.contains(lemma), details);
        }
    }

    private static void selectDeadline(OpenWindow window) {
        window.click("#prove-Exclusive");
        window.click("#prove-IsLent");
    }
}

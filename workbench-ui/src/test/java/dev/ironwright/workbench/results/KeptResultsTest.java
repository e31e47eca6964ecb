package dev.ironwright.workbench.results;

import static dev.ironwright.workbench.fixtures.Payments.ASSUMING;
import static dev.ironwright.workbench.fixtures.Payments.FIXED;
import static dev.ironwright.workbench.fixtures.Payments.SOURCE;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.claims.ProofMethod;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.run.Banner;
import dev.ironwright.workbench.run.BannerViewModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.FileSettings;
import dev.ironwright.workbench.session.WorkbenchViewModel;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Edits a model as another editor would, and restarts the window's view model.
@Tag("integration")
class KeptResultsTest {
    private static final String STOPPED = "stopped before state 4: is a duplicate";

    @TempDir Path folder;
    @TempDir Path settingsFolder;
    private final ManualExecutors executors = new ManualExecutors();
    private WorkbenchViewModel window;

    @Test
    void counterexampleOutlivesItsFixAndARestart() throws IOException {
        check(SOURCE);
        assertEquals(List.of("violates Once"), messages());
        assertReplay("still violates Once", SOURCE + "// comment");
        search();
        assertReplay("not replayed: the model has errors", SOURCE + "}");
        assertReplay(STOPPED, FIXED);
        search();
        assertEquals(Severity.GOOD, banner().severity());
        assertEquals(List.of(), window.bannerTraces().get());
        window.showLatestTrace();
        assertTrue(window.traceFiles().canSaveTrace().get());
        assertEquals(Severity.NEUTRAL, banner().severity());
        assertEquals("In the saved model: " + STOPPED, banner().detailText());

        restart();
        assertEquals(List.of(STOPPED), messages());
        window.showLatestTrace();
        settle();
        assertTrue(window.traceFiles().canSaveTrace().get());
        window.counterexamples().withTrace(entry(), it -> window.openTrace(it.orElseThrow()));
        settle();
        assertEquals(
                "Before your last changes: payment violates Once after 3 steps",
                banner().headline());
        window.counterexamples().dismiss(entry());
        restart();
        assertEquals(List.of(), messages());
    }

    @Test
    void damagedFilesAreReportedOnce() throws IOException {
        check(SOURCE);
        try (var files = Files.list(settingsFolder.resolve("results"))) {
            for (var file : files.toList()) {
                Files.writeString(file, "damaged");
            }
        }
        restart();
        assertEquals(List.of(), messages());
        assertTrue(window.notices().notices().getFirst().text().contains("is damaged"));
        restart();
        assertEquals(List.of(), window.notices().notices());
    }

    /// Release 0.2.0 wrote these files.
    @Test
    void upgradeKeepsTheCounterexampleButNotTheVerdict() throws IOException {
        var results = Files.createDirectory(settingsFolder.resolve("results"));
        try (var released = Files.list(Path.of("src/test/resources/released-results"))) {
            for (var file : released.toList()) {
                Files.copy(file, results.resolve(file.getFileName()));
            }
        }
        restart("vr-state-transfer:truncates-early");
        assertEquals(List.of("still violates CommittedAgree"), messages());
        assertFalse(window.searchRun().stateProperty().get() instanceof RunState.Restored);
        window.showLatestTrace();
        assertEquals(
                19, window.trace().displayedTraceProperty().get().orElseThrow().trace().length());
        assertTrue(window.traceFiles().canSaveTrace().get());
    }

    @Test
    void replayFollowsRenamedAndAddedDeclarations() throws IOException {
        check(SOURCE);
        var renamed =
                SOURCE.replace("total", "sum")
                        .replace("amount", "cents")
                        .replace("Book", "Credit")
                        .replace("Bank", "Ledger")
                        .replace("limit", "most")
                        .replaceAll("\\bPay\\b", "Transfer");
        assertReplay("still violates Once", renamed);
        var extended =
                renamed.replace("int cents", "boolean urgent, int cents")
                        .replace("Transfer(1)", "Transfer(true, 1)")
                        .replace("int most", "int most, @Default(\"1\") int spare")
                        .replace("Once", "Single");
        assertReplay("now violates Single", extended);
        assertReplay(
                STOPPED,
                extended.replace(
                        "/* guard */", "if (self.sum > 0) return skip(\"is a duplicate\");"));
        assertReplay("no longer violates Single", extended.replace("< 2", "< 3"));
        assertReplay(
                "is still possible, but the claim Single is gone", SOURCE.replace("< 2", "< 3"));
    }

    @Test
    void replayReportsConstraintsAndNewViolations() throws IOException {
        check(SOURCE);
        var claim =
                "record Zero(At<Bank> b) implements KIND { public boolean holds() { return"
                        + " b.state().total == 0; } }";
        assertReplay(
                STOPPED + "; violates Zero at state 3",
                FIXED.replace("/* more */", claim.replace("KIND", "Invariant")));
        assertReplay(
                "stopped before state 4: pruned by the constraint Zero",
                SOURCE.replace("/* more */", claim.replace("KIND", "Constraint")));
    }

    @Test
    void replaySurvivesCodeThatThrowsOrHangs() throws IOException {
        check(SOURCE);
        var impatient =
                new CounterexamplesViewModel(
                        window.source(), window.store(), executors.threads(), Duration.ofMillis(1));
        save(SOURCE.replace("/* guard */", "int unused = 1 / (1 - self.total);"));
        assertTrue(messages().getFirst().startsWith("fails after state 3: "), messages()::toString);
        window.counterexamples().dismiss(entry());
        // The loop outlasts the timeout, but ends, so that it does not slow other tests.
        var loop =
                "double x = 2; for (int i = 0; i < 100_000_000; i++) { x = 1 + 1 / x; } if (x < 0)"
                        + " return skip(\"no\");";
        save(SOURCE.replace("/* guard */", loop));
        assertEquals(
                Replay.Kind.HUNG, impatient.entriesProperty().get().getFirst().replay().kind());
    }

    @Test
    void deadlockOfASimulationIsReplayed() throws IOException {
        var stuck = FIXED.replace("return true", "return false");
        open(stuck);
        window.runActions().simulate();
        settle();
        assertFalse(window.analyses().simulation().outdatedProperty().get());
        assertReplay("still deadlocks", stuck + "// comment");
        assertTrue(window.analyses().simulation().outdatedProperty().get());
        assertReplay("no longer deadlocks", FIXED);
    }

    @Test
    void stepClaimOfTheClaimsPageIsReplayed() throws IOException {
        var source =
                FIXED.replace(
                        "/* more */",
                        """
                        record Steady(Change<Bank> bank) implements StepInvariant {
                            public boolean holds() { return bank.after().total == bank.before().total; }
                        }
                        """);
        open(source);
        window.claimActions().checkAllClaims();
        settle();
        assertReplay("still violates Steady", source + "// comment");
        assertReplay("no longer violates Steady", source.replace("==", ">="));
    }

    @Test
    void lassoIsCheckedForFairnessAndItsClaim() throws IOException {
        var source =
                FIXED.replace(
                        "/* more */",
                        """
                        record Booked(At<Shop> shop, At<Bank> bank) implements LeadsTo {
                            public boolean from() { return shop.state().paid; }
                            public boolean to() { return bank.state().total == 1; }
                        }
                        """);
        check(source);
        assertReplay(
                "still violates Booked",
                source.replace("/* fairness */", ".weaklyFair(Order.class)"));
        assertReplay(
                "is now unfair: excluded by weakly fair Book of bank0",
                source.replace("/* fairness */", ".weaklyFair(Book.class)"));
        assertReplay("no longer violates Booked", source.replace("== 1", "<= 1"));
    }

    @Test
    void lassoIsCheckedAgainstTheAssumptionsOfItsClaim() throws IOException {
        check(ASSUMING.replace("bank.state().total > 0", "true"));
        assertReplay("is now excluded by the assumption Settled", ASSUMING);
        assertReplay("still violates Booked", ASSUMING.replace("total > 0; }", "total == 0; }"));
    }

    @Test
    void storedVerdictIsGreenOnlyForTheSameInputsAndSettings() throws IOException {
        open(FIXED);
        window.form().options().deadlockProperty().set(false);
        search();
        var holds = banner();
        assertEquals(Severity.GOOD, holds.severity());
        restart();
        assertEquals(holds, banner());
        window.form().options().deadlockProperty().set(true);
        assertEquals(Severity.NEUTRAL, banner().severity());
        window.form().options().deadlockProperty().set(false);
        var claims =
                Files.writeString(
                        folder.resolve("Claims.java"),
                        """
                        import dev.ironwright.protocols.*;
                        record Unpaid(At<Payment.Shop> shop) implements Invariant {
                            public boolean holds() { return !shop.state().paid(); }
                        }
                        """);
        save(FIXED);
        assertEquals(Severity.NEUTRAL, banner().severity());
        restart();
        assertEquals(holds.outdated("Check again to update the result."), banner());
        Files.delete(claims);
        save(FIXED);
        assertEquals(holds, banner());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resultAtTheBoundsOfAScenarioIsCurrentAfterARestart(boolean usesClaimsPage)
            throws IOException {
        Files.writeString(folder.resolve("Payment.java"), FIXED);
        var scenario = "Larger\n\nmodel: Payment.java\nset: limit=3\n";
        restart(Files.writeString(folder.resolve("larger.scenario"), scenario).toString());
        if (usesClaimsPage) {
            window.claimActions().checkAllClaims();
        } else {
            search();
        }
        restart();
        assertEquals("3", window.form().bounds().textsByBound().get("limit"));
        assertFalse(window.searchRun().resultOutdatedProperty().get());
    }

    @Test
    void storedViolationHasItsTraceAndOutranksSmallerBounds() throws IOException {
        check(SOURCE);
        restart();
        assertEquals(Severity.BAD, banner().severity());
        assertEquals(4, window.bannerTraces().get().getFirst().trace().length());
        search();
        window.form().bounds().fieldsProperty().get().getFirst().textProperty().set("1");
        search();
        restart();
        assertTrue(banner().headline().contains("Known failure"), banner()::headline);
    }

    @Test
    void textTypedDuringTheCompilationOutdatesTheResult() throws IOException {
        open(SOURCE);
        var text = window.source().displayedFileProperty().get().orElseThrow().textProperty();
        text.set(FIXED);
        window.startSearch();
        executors.runBackgroundTasks();
        executors.runFxTasks();
        text.set(SOURCE);
        settle();
        assertTrue(banner().headline().startsWith("Before your last changes"), banner()::headline);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "alternating-bit:unlucky",
                "iron-kv:gives-up",
                "leader-lease:lends-for-longer",
                "lock:goes-nowhere",
                "peterson:dawdles",
                "philosophers",
                "philosophers:weak",
                "token-termination:stays-black",
                "two-phase-commit:commits-early",
                "two-phase-commit:waits-for-somebody",
                "viewstamped-replication:two-crashes"
            })
    void storedCounterexampleOfASeededBugIsReproduced(String model) {
        restart(model);
        search();
        var verdict =
                window.searchRun().lastReportProperty().get().orElseThrow().report().verdict();
        var expected = verdict instanceof Verdict.BrokenLink ? "is still possible" : "still ";
        var found = window.bannerTraces().get().getFirst();
        restart(model);
        var restored = window.bannerTraces().get().getFirst();
        assertEquals(RecordedTrace.of(found), RecordedTrace.of(restored));
        assertEquals(found.specificationRun().isPresent(), restored.specificationRun().isPresent());
        assertFalse(messages().isEmpty());
        assertTrue(
                messages().stream().allMatch(it -> it.startsWith(expected)), messages()::toString);
    }

    @Test
    void violationOfAReplacedVersionCountsWhenThatVersionReturns() throws IOException {
        var source = SOURCE.replace("@Default(\"2\")", "@Default(\"1\")");
        check(source);
        var searched = window.searchRun().stateProperty().get().searchedModel().orElseThrow();
        save(FIXED);
        window.claims()
                .addEvidence(
                        searched.loadedModel(),
                        it -> it.withViolation("Once", searched.instance()));
        window.claimActions().checkAllClaims();
        settle();
        assertEquals(List.of(), window.claims().evidenceProperty().get().failures());

        save(FIXED + "// comment");
        save(source);
        assertTrue(banner().headline().contains("Known failure"), banner()::toString);
    }

    @Test
    void savingUnchangedTextKeepsTheProofForAnExport() throws IOException {
        open(FIXED.replace("total < 2", "total < 2 || bank.state().total >= 2"));
        window.claimActions().startProof(ProofMethod.PROVE);
        settle();
        window.source().saveAndCompile();
        settle();
        assertTrue(window.claims().evidenceProperty().get().proofs().containsKey("Once"));
    }

    @Test
    void commandsThatWaitForACompilationAllRunInOrder() throws IOException {
        open(SOURCE);
        var commands = new ArrayList<Integer>();
        window.source().saveAndCompile();
        List.of(1, 2, 3).forEach(it -> window.source().withCurrentModel(_ -> commands.add(it)));
        settle();
        assertEquals(List.of(1, 2, 3), commands);
    }

    private void check(String source) throws IOException {
        open(source);
        search();
    }

    private void open(String source) throws IOException {
        Files.writeString(folder.resolve("Payment.java"), source);
        restart();
    }

    private void restart() {
        restart(folder.resolve("Payment.java").toString());
    }

    private void restart(String model) {
        settle();
        var settings =
                new FileSettings(settingsFolder.resolve("window.properties"), Assertions::fail);
        window =
                new WorkbenchViewModel(
                        BackendServices.production(),
                        settings,
                        executors.threads(),
                        new NoticesViewModel());
        window.open(model);
        settle();
        assertEquals("", window.notReadyReason(), window.source().diagnosticsProperty()::toString);
    }

    private void search() {
        window.startSearch();
        settle();
    }

    private void save(String source) throws IOException {
        Files.writeString(folder.resolve("Payment.java"), source);
        window.source().pollForChanges();
        settle();
    }

    private void assertReplay(String expected, String source) throws IOException {
        save(source);
        assertEquals(
                List.of(expected), messages(), window.source().diagnosticsProperty()::toString);
    }

    private KeptCounterexample entry() {
        return window.counterexamples().entriesProperty().get().getFirst();
    }

    private List<String> messages() {
        return window.counterexamples().entriesProperty().get().stream()
                .map(it -> it.replay().message())
                .toList();
    }

    private Banner banner() {
        return new BannerViewModel(
                        window.searchRun(),
                        window.modelTitle(),
                        window.runDisabledReason(),
                        window.pageBanner())
                .banner()
                .get();
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
    }
}

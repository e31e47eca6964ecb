package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.claims.ClaimsBanner;
import dev.ironwright.workbench.claims.ProofMethod;
import dev.ironwright.workbench.claims.ProofResult;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.FileSettings;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/// Works through failed proofs of a model with two files.
class FailedProofWindowTest {

    static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public final class Oven implements Protocol<Oven.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int ovens) {}
                record Host(boolean shut, boolean locked, boolean timed, boolean hot) {}
                public Setup setup(Bounds bounds) {
                    var idle = new Host(false, false, false, false);
                    return new Setup().hosts(Host.class, bounds.ovens(), _ -> Outcome.to(idle))
                            .weaklyFair(Finish.class);
                }
                record Shut() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return to(new Host(true, true, self.timed, self.hot));
                    }
                }
                record SetTimer() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return to(new Host(true, self.locked, true, self.hot));
                    }
                }
                record Clean() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (!self.locked || self.timed) return skip("cannot clean");
                        return to(new Host(self.shut, true, true, true));
                    }
                }
                record Bake() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (!self.timed || self.locked) return skip("cannot bake");
                        return to(new Host(self.shut, self.locked, true, true));
                    }
                }
                record Finish() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (!self.timed) return skip("has no timer");
                        return to(new Host(false, false, false, false));
                    }
                }
                /// A hot oven is shut.
                record Safe(At<Host> oven) implements Invariant {
                    public boolean holds() { return !oven.state().hot || oven.state().shut; }
                }
                record Cools(At<Host> oven) implements LeadsTo {
                    public boolean from() { return oven.state().hot; }
                    public boolean to() { return !oven.state().hot; }
                }
            }
            """;

    static final String LOCKED = lemma("LockedIsShut", "locked", "shut");
    static final String TIMED = lemma("TimedIsShut", "timed", "shut");
    private static final String HOT = lemma("HotIsTimed", "hot", "timed");

    @TempDir private Path folder;
    @TempDir private Path settingsFolder;

    private static String lemma(String name, String premise, String conclusion) {
        return """
        @ProofOnly record %s(At<Oven.Host> oven) implements Invariant {
            public boolean holds() { return !oven.state().%s() || oven.state().%s(); }
        }
        """
                .formatted(name, premise, conclusion);
    }

    private static void writeLemmas(Path folder, String lemmas) throws IOException {
        Files.writeString(
                folder.resolve("Lemmas.java"),
                "import dev.ironwright.protocols.*;\ninterface Lemmas {\n" + lemmas + "}\n");
    }

    private OpenWindow open(String model, String lemmas) throws IOException {
        return open(folder, settingsFolder, model, lemmas);
    }

    static OpenWindow open(Path folder, Path settingsFolder, String model, String lemmas)
            throws IOException {
        Files.writeString(folder.resolve("Oven.java"), model);
        writeLemmas(folder, lemmas);
        var settings = new FileSettings(settingsFolder.resolve("settings"), Assertions::fail);
        var window = new OpenWindow(Theme.LIGHT, 1366, 768, settings);
        window.open(folder.toString());
        window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
        ProofWindowTest.awaitLemmas(window);
        return window;
    }

    /// @param button a selector, or an item of the More menu
    static ProofResult run(OpenWindow window, String button) {
        var earlier = Fx.call(window.model().claims().proof().resultProperty()::get);
        window.await(window.model().claimActions().canCheck(), it -> it);
        if (button.startsWith("#")) {
            window.click(button);
        } else {
            ProofWindowTest.chooseMore(window, button);
        }
        return ProofWindowTest.awaitResult(window, it -> !earlier.equals(Optional.of(it)));
    }

    static ClaimVerdict verdict(OpenWindow window, String name) {
        return window
                .await(
                        window.model().claims().allRowsProperty(),
                        rows -> rows.stream().anyMatch(it -> it.name().equals(name)))
                .stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow()
                .status()
                .verdict();
    }

    static String text(OpenWindow window, String selector) {
        return Fx.call(() ->
                window.all(selector + " .label").stream()
                        .map(it -> ((Labeled) it).getText())
                        .collect(Collectors.joining("\n")));
    }

    static void assertNothingIsGreen(OpenWindow window) {
        Fx.awaitPulses(2);
        for (var selector :
                List.of(".banner-good", ".claims-page .icon-good", ".claims-page .cell-good")) {
            assertFalse(Fx.call(() -> window.shows(selector)), selector);
        }
    }

    @Tag("extended")
    @Test
    void suggestionsStayUntilAllAreInserted() throws IOException {
        try (var window = open(MODEL, "")) {
            ProofWindowTest.disableLemmaSearch(window);
            window.click("#check-claims");
            window.until("the check", () -> window.shows(".banner-good"));
            var result = run(window, "#prove-claims");
            window.screenshot("proof-suggestions");
            assertTrue(Fx.call(() -> window.shows(".banner-caution")));
            assertEquals(ClaimsBanner.NOT_A_VIOLATION, window.text(".banner-detail"));
            assertFalse(Fx.call(() -> window.shows(".claims-page .icon-bad")));
            assertTrue(result.verdict().text().endsWith("Search for lemmas under Options."));
            assertTrue(text(window, ".claims-table").contains("broken by Bake, Clean"));
            var details = text(window, "#claim-details");
            assertTrue(
                    details.contains("state to exclude") && details.contains("shut=false"),
                    details);
            assertEquals(2, result.suggestions().size());
            assertEquals(1, Fx.call(() -> window.all(".open-trace").size()));
            assertFalse(Fx.call(() -> window.shows("#banner-trace")));
            window.click(".open-trace");
            assertEquals(
                    2,
                    Fx.call(() -> window.model().trace().availableTracesProperty().get().size()));
            window.screenshot("proof-traces");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);

            window.click(".insert-lemma");
            window.until("the insertion", () -> window.shows(".inserted-lemma"));
            assertEquals(
                    ClaimVerdict.NOT_CHECKED,
                    verdict(window, result.suggestions().getFirst().name()));
            window.screenshot("proof-one-inserted");
            assertNothingIsGreen(window);
            assertTrue(text(window, "#claim-details").contains("state to exclude"));
            assertEquals(List.of(), Fx.call(window.model().claims().proof()::currentTraces));
            window.click(".insert-lemma");
            window.until("both insertions", () -> window.all(".inserted-lemma").size() == 2);
            assertTrue(run(window, "#prove-claims").isProved());
        }
    }

    @Tag("extended")
    @Test
    void composedProofShowsEachOpenLemmaAndThenItsOutline() throws IOException {
        var lemmas =
                """
                @Assumed("The oven is eventually left unlocked.") record Unlocked(At<Oven.Host> oven) implements EventuallyAlways {
                    public boolean holds() { return !oven.state().locked(); }
                }
                @Assumed("The timer is eventually left off.") record Untimed(At<Oven.Host> oven) implements EventuallyAlways {
                    public boolean holds() { return !oven.state().timed(); }
                }
                @ProofOnly @Proof(uses = {Untimed.class}) record StaysCold(At<Oven.Host> oven) implements Settles {
                    public boolean from() { return true; }
                    public boolean to() { return !oven.state().hot(); }
                }
                /// The oven ends up safe to touch.
                @ProofOnly @Proof(uses = {StaysCold.class}) record Rests(At<Oven.Host> oven) implements Eventually {
                    public boolean holds() { return !oven.state().hot() && !oven.state().locked(); }
                }
                """;
        try (var window = open(MODEL, LOCKED + TIMED + HOT + lemmas)) {
            window.click("#prove-Rests");
            var failed = run(window, "#prove-claims");
            window.screenshot("proof-open-lemmas");
            for (var name : List.of("StaysCold", "Rests")) {
                assertEquals("progress not proved", failed.claims().get(name).summary());
            }
        }
        var complete =
                lemmas.replace("{Untimed.class", "{HotIsTimed.class, Untimed.class")
                        .replace("{StaysCold.class", "{Unlocked.class, StaysCold.class");
        try (var window = open(MODEL, LOCKED + TIMED + HOT + complete)) {
            if (!Fx.call(() -> ((CheckBox) window.all("#prove-Rests").getFirst()).isSelected())) {
                window.click("#prove-Rests");
            }
            var result = run(window, "#prove-claims");
            assertTrue(result.isProved());
            var verdict = result.verdict().text();
            assertTrue(verdict.contains("Liveness assumes Unlocked and Untimed."), verdict);
            window.click("#banner-details");
            assertTrue(window.text(".banner-detail").contains("Rests: Unlocked and Untimed."));
            window.until("the outline", () -> window.shows("#claim-details"));
            window.screenshot("proof-outline");
            var details = text(window, "#claim-details");
            assertTrue(details.contains("From some point on, StaysCold holds"), details);
            assertTrue(details.contains("Untimed: The timer is eventually left off."), details);
        }
    }

    @Tag("extended")
    @Test
    void exportRepeatsOnlyAProofThatReusedAnswers() throws IOException, InterruptedException {
        try (var window = open(MODEL, LOCKED + TIMED)) {
            var claims = window.model().claims();
            assertTrue(run(window, "#prove-claims").isProved());
            Fx.run(claims::prepareExport);
            assertEquals(List.of(), Fx.call(claims::restoredProofs));

            assertTrue(run(window, "#prove-claims").isProved());
            window.chooseFolder(settingsFolder);
            var reusing = Fx.call(claims.evidenceProperty()::get).proofs().get("Safe");
            window.press(KeyCode.SHIFT, KeyCode.F9);
            var export = window.model().analyses().codeGeneration();
            Fx.awaitUntimed(export.reportLinesProperty(), it -> !it.isEmpty());
            var exported = Fx.call(claims.evidenceProperty()::get).proofs().get("Safe");
            Assertions.assertNotSame(reusing.report(), exported.report());
            assertEquals(ClaimVerdict.PROVED, verdict(window, "Safe"));
            assertEquals(List.of(), Fx.call(claims::restoredProofs));
        }
    }

    @Tag("extended")
    @Test
    void livenessFailsAloneAndItsProofSurvivesARestartButNotAnEdit()
            throws IOException, InterruptedException {
        try (var window = open(MODEL, LOCKED + TIMED)) {
            assertEquals(ClaimVerdict.NOT_CHECKED, verdict(window, "TimedIsShut"));
            window.click("#prove-Cools");
            assertFalse(run(window, "#prove-claims").isProved());
            window.screenshot("proof-blocked");
            assertEquals(ClaimVerdict.PROVED, verdict(window, "Safe"));
            assertEquals(ClaimVerdict.NOT_CHECKED, verdict(window, "Cools"));
            assertFalse(Fx.call(() -> window.shows(".banner-good")));
            window.click("#claim-details .open-trace");
            window.screenshot("proof-blocking-state");
            assertTrue(Fx.call(() -> window.shows(".banner-caution")));
            assertEquals(
                    "Arbitrary state",
                    window.model().trace().stepRowsProperty().get().getFirst().title());

            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            writeLemmas(folder, LOCKED + TIMED + HOT);
            run(window, "#prove-claims");
            assertEquals(ClaimVerdict.PROVED, verdict(window, "Cools"));
            window.model().store().flush();
        }
        try (var window = open(MODEL, LOCKED + TIMED + HOT)) {
            window.until("the stored proof", () -> window.shows(".banner-good"));
            assertEquals(ClaimVerdict.PROVED, verdict(window, "Cools"));
            assertTrue(
                    Fx.call(window.model().claims().proof()::currentReport)
                            .toString()
                            .contains("Why Cools holds"));
            ExportedProofTest.assertExportRepeatsTheProof(window, settingsFolder);
        }
        try (var window = open(MODEL, LOCKED)) {
            window.until("the outdated proof", () -> window.shows("#proof-outdated"));
            window.screenshot("proof-outdated");
            assertNothingIsGreen(window);
            window.clickLine(".claims-table", "Cools");
            assertTrue(text(window, "#claim-details").contains("weak fairness of Finish"));
            assertEquals(ClaimVerdict.NOT_CHECKED, verdict(window, "Safe"));
            assertEquals(Optional.empty(), Fx.call(window.model().claims().proof()::currentReport));
        }
    }

    @Test
    void suggestionIsAdaptedToTheNamesAndImportsOfItsFile() {
        var file = new SourceFile("Oven.java", "class Oven { record Known() {} }");
        var lemma =
                new InferredLemma(
                        "Known",
                        "",
                        "record Known(At<Host> host) implements Invariant {}",
                        Optional.empty());
        var adapted =
                new LemmaInserter(new Span(file, 1, 1)).adapt(lemma, file.text()).javaSource();
        assertTrue(
                adapted.startsWith("record Known2(dev.ironwright.protocols.At<Host> host)"),
                adapted);
        assertTrue(LemmaInserter.declares(adapted, lemma));
    }

    @Tag("long")
    @Test
    void inferenceBuildsOnExistingLemmas() throws IOException {
        try (var window = open(MODEL, LOCKED + HOT)) {
            window.click("#prove-Cools");
            for (var button : List.of("Infer lemmas", "Infer and prove")) {
                var result = run(window, button);
                assertEquals(Severity.GOOD, result.verdict().severity(), result::toString);
                var lemmas = Values.concat(result.suggestions(), result.foundLemmas());
                assertEquals(1, lemmas.size(), result::toString);
                assertTrue(lemmas.getFirst().statement().contains("timed"));
            }
            assertEquals(ClaimVerdict.PROVED, verdict(window, "Cools"));
        }
    }

    @Tag("long")
    @Test
    void optionsApplyAndSafetyIsProvedAlthoughLivenessIsViolated() throws IOException {
        try (var window = open(MODEL.replace("Finish.class", "Shut.class"), LOCKED + TIMED)) {
            var proof = window.model().claims().proof();
            Fx.run(() -> proof.options().timeLimitProperty().set("soon"));
            window.click("#prove-claims");
            window.await(proof.errorProperty(), it -> it.contains("Time limit"));
            Fx.run(() -> proof.options().timeLimitProperty().set("1 ms"));
            assertTrue(
                    run(window, "#prove-claims")
                            .verdict()
                            .text()
                            .endsWith("Increase Time limit under Options."));

            Fx.run(() -> proof.options().timeLimitProperty().set("5m"));
            window.click("#proof-options");
            window.typeInto("#proof-fixed-bounds", "ovens = 2");
            window.click("#prove-Cools");
            assertTrue(
                    run(window, "#prove-claims")
                            .commandLine()
                            .endsWith("--set ovens=2 --max-time 300s"));
            window.screenshot("proof-liveness-violated");
            assertEquals(ClaimVerdict.VIOLATED, verdict(window, "Cools"));
            assertEquals(ClaimVerdict.PROVED, verdict(window, "Safe"));
        }
    }

    @Tag("extended")
    @Test
    void proofContinuesAfterASaveAndCountsOnlyForItsOwnVersion() throws IOException {
        var model = Files.writeString(folder.resolve("Oven.java"), MODEL);
        writeLemmas(folder, LOCKED + TIMED);
        var heldTasks = new ArrayList<Runnable>();
        var holdsNextTask = new AtomicBoolean();
        Executor background =
                task -> {
                    if (holdsNextTask.getAndSet(false)) {
                        heldTasks.add(task);
                    } else {
                        task.run();
                    }
                };
        var threads = new Threads(background, Runnable::run, Assertions::fail);
        var workbench =
                new WorkbenchViewModel(
                        BackendServices.production(),
                        Settings.inMemory(),
                        threads,
                        new NoticesViewModel());
        workbench.open(folder.toString());
        workbench.pageProperty().set(Page.CLAIMS);
        var claims = workbench.claims();
        claims.proof().isBusy().subscribe(holdsNextTask::set);
        workbench.claimActions().startProof(ProofMethod.PROVE);

        Files.writeString(model, MODEL.replace("!self.locked", "self.locked"));
        workbench.source().pollForChanges();
        assertTrue(workbench.pageBanner().get().orElseThrow().warnings().contains("continues"));
        heldTasks.getFirst().run();
        assertTrue(claims.proof().resultProperty().get().orElseThrow().isProved());
        assertEquals(Severity.NEUTRAL, workbench.pageBanner().get().orElseThrow().severity());
        assertEquals(ClaimEvidence.NONE, claims.evidenceProperty().get());

        Files.writeString(model, MODEL);
        workbench.source().pollForChanges();
        assertEquals(
                ClaimVerdict.PROVED, claims.rowsProperty().get().getFirst().status().verdict());
    }
}

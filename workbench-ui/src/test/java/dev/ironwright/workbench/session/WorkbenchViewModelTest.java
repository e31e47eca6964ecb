package dev.ironwright.workbench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.code.GeneratedImplementation;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.workbench.bounds.BoundField;
import dev.ironwright.workbench.files.TraceFileNames;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.LibraryEntry;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.trace.detail.StepCodeViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.SimpleBooleanProperty;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

class WorkbenchViewModelTest {

    private final ManualExecutors executors = new ManualExecutors();
    private final NoticesViewModel notices = new NoticesViewModel();
    private Report report = Relays.report(Relays.violated());
    private final WorkbenchViewModel window =
            new WorkbenchViewModel(
                    new BackendServices(
                            () -> List.of(new LibraryEntry("lock", "", List.of())),
                            Loader::load,
                            (_, _, _) -> Relays.withoutLiveness(report),
                            GeneratedImplementation::generate,
                            BackendServices.production().explorerFactory(),
                            BackendServices.production().clusterStarter()),
                    Settings.inMemory(),
                    executors.threads(),
                    notices);

    @Test
    void openingAModelFillsTheFormAndCommandLine() {
        assertFalse(window.canRun().get());
        open("lock");
        assertTrue(window.canRun().get(), window.runDisabledReason().get());
        bound("hosts").textProperty().set("4");
        assertEquals("./ironwright check lock --set hosts=4", window.form().commandLine().get());
    }

    @Test
    void searchOrderAndNetworkStayWithTheirModel() {
        open("lock");
        window.form().options().strategy().orderProperty().set(Order.SYMBOLIC);
        window.form().options().networkProperty().set(Optional.of(Network.ORDERED_LOSSY));
        var lockCommand = window.form().commandLine().get();
        open("die-hard");
        assertEquals("./ironwright check die-hard", window.form().commandLine().get());
        open("lock");
        assertEquals(lockCommand, window.form().commandLine().get());
        assertTrue(lockCommand.contains("--search symbolic"), lockCommand);
    }

    @Test
    void violationSwitchesToTheTracePage() {
        open("lock");
        window.startSearch();
        assertEquals(Page.MODEL, window.pageProperty().get());
        assertTrue(window.searchRun().isRunning().get());
        settle();
        assertEquals(Page.EXPLORE, window.pageProperty().get());
        assertEquals(4, window.trace().selectedStateIndexProperty().get());
        open("lock");
        assertInstanceOf(RunState.Idle.class, window.searchRun().stateProperty().get());
        assertEquals(List.of(), window.trace().stepRowsProperty().get());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void finishingSearchKeepsTheTraceOfAnotherModel(boolean opensModel) {
        open("lock");
        window.startSearch();
        if (opensModel) {
            window.open("die-hard");
        }
        var other = DisplayedTrace.of(Relays.subject(), Relays.violated());
        window.openTrace(other.orElseThrow());
        settle();
        assertInstanceOf(RunState.Finished.class, window.searchRun().stateProperty().get());
        assertEquals(other, window.trace().displayedTraceProperty().get());
    }

    @Test
    void labHidesGeneratedCodeWithoutStoringThat() {
        var settings = Settings.inMemory();
        var code = new StepCodeViewModel(GeneratedImplementation::generate, executors.threads());
        var isLabOpen = new SimpleBooleanProperty();
        new GeneratedCodePreference(settings).applyTo(code, isLabOpen);
        isLabOpen.set(true);
        assertFalse(code.showsGeneratedCodeProperty().get());
        assertEquals(Optional.empty(), settings.get("trace.generatedCode"));
        isLabOpen.set(false);
        assertTrue(code.showsGeneratedCodeProperty().get());
        code.showsGeneratedCodeProperty().set(false);
        assertEquals(Optional.of("false"), settings.get("trace.generatedCode"));
    }

    @Test
    void errorNoticeIsDismissedWhenAnotherModelOpens() {
        notices.reportError(new IllegalStateException("at startup"));
        open("lock");
        assertEquals(1, notices.notices().size());
        open("two-phase-commit");
        assertEquals(List.of(), notices.notices());
    }

    @Test
    void passingSearchStaysInTheEditorAndOtherwiseShowsTheSearchPage() {
        report = Relays.report(new Verdict.Holds());
        open("lock");
        window.startSearch();
        settle();
        assertEquals(Page.MODEL, window.pageProperty().get());
        window.pageProperty().set(Page.CLAIMS);
        window.startSearch();
        settle();
        assertEquals(Page.SEARCH, window.pageProperty().get());
    }

    @Test
    void searchResultIsMarkedOutdatedWhileTheEnteredBoundsDiffer() {
        open("lock");
        window.startSearch();
        settle();
        bound("hosts").textProperty().set("4");
        assertTrue(window.searchRun().resultOutdatedProperty().get());
        bound("hosts").textProperty().set("3");
        assertFalse(window.searchRun().resultOutdatedProperty().get());
    }

    @Test
    void deselectedClaimsAreOmittedFromTheSearch() {
        open("lock");
        var choices = window.form().claims().choicesProperty().get();
        choices.forEach(choice -> choice.selected().set(choice.name().equals("EpochGrows")));
        assertEquals(
                "./ironwright check lock --property EpochGrows", window.form().commandLine().get());
        window.startSearch();
        var run =
                assertInstanceOf(RunState.Running.class, window.searchRun().stateProperty().get());
        var names =
                run.configuredModel().instance().model().claims().stream()
                        .map(ClaimType::name)
                        .toList();
        assertTrue(names.contains("EpochGrows"), names::toString);
        assertFalse(names.contains("MutualExclusion"), names::toString);
        settle();
        choices.forEach(choice -> choice.selected().set(false));
        assertEquals("Select at least one claim.", window.runDisabledReason().get());
        window.form().reset();
        assertEquals("./ironwright check lock", window.form().commandLine().get());
    }

    @Test
    void boundFieldShowsItsDocComment() {
        open("lock");
        assertTrue(
                bound("lastEpoch").docComment().startsWith("the epoch in which"),
                bound("lastEpoch")::docComment);
    }

    @Test
    void invalidBoundDisablesTheRunCommand() {
        open("lock");
        bound("hosts").textProperty().set("none");
        assertFalse(window.canRun().get());
        window.startSearch();
        assertInstanceOf(RunState.Idle.class, window.searchRun().stateProperty().get());
    }

    @Test
    void runSavesEditsFirstAndKeepsEnteredBounds(@TempDir Path folder) throws IOException {
        var file = folder.resolve("Relay.java");
        Files.writeString(file, Relays.text());
        open(file.toString());
        bound("laps").textProperty().set("9");
        var text = window.source().displayedFileProperty().get().orElseThrow().textProperty();
        text.set(text.get() + "// more\n");
        window.startSearch();
        settle();
        assertTrue(Files.readString(file).endsWith("// more\n"));
        assertInstanceOf(RunState.Finished.class, window.searchRun().stateProperty().get());
        assertEquals("9", bound("laps").textProperty().get());
        text.set(text.get() + "// and more\n");
        assertTrue(window.searchRun().resultOutdatedProperty().get());
    }

    @Test
    void explorationRestartsWhenModelChangesAndIsMarkedOutdatedWhenBoundsChange() {
        open("lock");
        window.manualExploration().beginIfNeeded();
        settle();
        var tree = window.explore().explorationTree().orElseThrow();
        window.manualExploration().beginIfNeeded();
        settle();
        assertEquals(tree, window.explore().explorationTree().orElseThrow());
        assertFalse(window.manualExploration().isOutdated().get());
        bound("hosts").textProperty().set("4");
        assertTrue(window.manualExploration().isOutdated().get());
        window.manualExploration().beginExploration();
        settle();
        assertFalse(window.manualExploration().isOutdated().get());
        assertEquals(
                "./ironwright scenario lock --set hosts=4",
                window.explore().scenario().commandLineProperty().get());
        open("two-phase-commit");
        window.manualExploration().beginIfNeeded();
        settle();
        assertEquals("two-phase-commit", window.explore().configuredModel().orElseThrow().name());
    }

    @Test
    void exploreFromHereStartsAtTheSelectedTraceStep() {
        open("lock");
        window.startSearch();
        settle();
        window.trace().selectState(2);
        window.runActions().exploreFromHere();
        window.manualExploration().beginIfNeeded();
        settle();
        assertEquals(Page.EXPLORE, window.pageProperty().get());
        assertEquals(2, window.explore().explorationTree().orElseThrow().currentNode().depth());
    }

    @Test
    void openedFilesAppearInTheRecentList(@TempDir Path folder) throws IOException {
        var file = folder.resolve("Relay.java");
        Files.writeString(file, Relays.text());
        open(file.toString());
        open("lock");
        var first = window.library().visibleItems().get().getFirst();
        assertEquals(
                List.of(file.toString()),
                first.children().stream().map(item -> item.modelNameOrPath()).toList());
    }

    private void open(String spec) {
        window.library().loadProtocols();
        settle();
        window.open(spec);
        settle();
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
    }

    private BoundField bound(String name) {
        return window.form().bounds().fieldsProperty().get().stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void scenarioAndTraceExtensionsAreRecognizedInCapitals(@TempDir Path folder)
            throws IOException {
        var file = folder.resolve("GRANT.SCENARIO");
        open(Files.writeString(file, "Grant\n\nmodel: lock\n\nhost0: Grant\n").toString());
        assertEquals(List.of(), notices.notices());
        assertEquals(Page.EXPLORE, window.pageProperty().get());
        assertTrue(TraceFileNames.isItfFile("BUG.ITF.JSON"));
    }
}

package dev.ironwright.workbench.trace;

import com.google.common.primitives.Ints;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.detail.DisabledActionsViewModel;
import dev.ironwright.workbench.trace.detail.ProofChainsViewModel;
import dev.ironwright.workbench.trace.detail.StepCodeViewModel;
import dev.ironwright.workbench.trace.detail.ValueOriginViewModel;
import dev.ironwright.workbench.trace.model.AbstractTraceSelection;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.RepeatedSteps;
import dev.ironwright.workbench.trace.model.SpecificationLane;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.StepFolding;
import dev.ironwright.workbench.trace.model.StepRow;
import dev.ironwright.workbench.trace.model.StepSearch;
import dev.ironwright.workbench.trace.model.WatchList;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Holds the displayed trace and its selected step, and updates the Trace page's panes.
public final class TraceViewModel extends AbstractTraceSelection {

    private static final int MAX_EARLIER_TRACES = 5;

    private final ReadOnlyObjectWrapper<List<DisplayedTrace>> availableTraces =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<Optional<DisplayedTrace>> displayedTrace =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<StepRow>> matchingSteps =
            new ReadOnlyObjectWrapper<>(List.of());
    private final StringProperty searchQuery = new SimpleStringProperty("");
    private final ReadOnlyStringWrapper modelNameOrPath = new ReadOnlyStringWrapper("");
    private final StepFolding stepFolding = new StepFolding();
    private StepSearch stepSearch = new StepSearch(List.of(), List.of());
    private final WatchList watchList;
    private final BackgroundJob<Void> diagramJob;
    private final ComparisonViewModel comparisonViewModel;
    private final ReadOnlyObjectWrapper<List<EarlierTrace>> earlierTraces =
            new ReadOnlyObjectWrapper<>(List.of());
    private final DisabledActionsViewModel disabledActionsViewModel;
    private final StepCodeViewModel codeViewModel;
    private final ProofChainsViewModel chainsViewModel;
    private final ValueOriginViewModel valueOrigins;

    public TraceViewModel(
            BackendServices.DisabledActionFinder disabledActionFinder,
            BackendServices.CodeGenerator codeGenerator,
            Threads threads) {
        this.disabledActionsViewModel = new DisabledActionsViewModel(disabledActionFinder, threads);
        this.codeViewModel = new StepCodeViewModel(codeGenerator, threads);
        codeViewModel.setVisible(false);
        chainsViewModel = new ProofChainsViewModel(threads);
        watchList = new WatchList(threads);
        valueOrigins =
                new ValueOriginViewModel(threads, selectedStateIndexProperty(), this::selectState);
        diagramJob = new BackgroundJob<>(threads);
        comparisonViewModel = new ComparisonViewModel(threads, this::selectInBothTraces);
        comparisonViewModel
                .divergenceStepIndexProperty()
                .subscribe(divergenceIndex -> {
                    divergenceStepIndex.set(divergenceIndex.intValue());
                    collapseRunsInComparison();
                });
        displayedTrace.subscribe(this::loadTrace);
        searchQuery.subscribe(this::filterSteps);
        modelNameOrPath.subscribe((_, _) -> resetFilters());
    }

    /// The model of the latest trace. Watches and filters last until it changes, so they
    /// survive edits and new bounds.
    ReadOnlyStringProperty modelNameOrPathProperty() {
        return modelNameOrPath.getReadOnlyProperty();
    }

    private void resetFilters() {
        watchList.clear();
        hiddenActions().clear();
        disabledActionsViewModel.filterTextProperty().set("");
        showChangesOnlyProperty().set(false);
        comparisonViewModel.showChangesOnlyProperty().set(false);
    }

    /// The text of the step search; see [#matchingStepsProperty].
    StringProperty searchQueryProperty() {
        return searchQuery;
    }

    /// The steps that match the query, or all rows if the query is blank or a number.
    ReadOnlyObjectProperty<List<StepRow>> matchingStepsProperty() {
        return matchingSteps.getReadOnlyProperty();
    }

    static boolean isTextQuery(String queryText) {
        return !queryText.isBlank() && Ints.tryParse(queryText.strip()) == null;
    }

    private void filterSteps(String queryText) {
        matchingSteps.set(
                isTextQuery(queryText)
                        ? stepSearch.matchingSteps(queryText)
                        : stepFolding.visibleRows(stepRows.get()));
    }

    /// Returns the collapsed run that contains this step, if any.
    Optional<RepeatedSteps> collapsedRunAt(int stepIndex) {
        return matchingSteps.get().size() < stepRows.get().size()
                ? stepFolding.collapsedRunAt(stepIndex)
                : Optional.empty();
    }

    /// Returns the expanded run that contains this step, if any.
    Optional<RepeatedSteps> expandedRunAt(int stepIndex) {
        return stepFolding.expandedRunAt(stepIndex);
    }

    /// Expands or collapses the run that contains the selected step, if any.
    void toggleSelectedRun() {
        int stepIndex = selectedStateIndex.get();
        collapsedRunAt(stepIndex)
                .or(() -> expandedRunAt(stepIndex))
                .ifPresent(this::toggleCollapsed);
    }

    /// Expands or collapses a run of repeated steps.
    void toggleCollapsed(RepeatedSteps repetition) {
        if (!stepFolding.expandRun(repetition)) {
            stepFolding.collapseRun(repetition);
            if (repetition.contains(selectedStateIndex.get())) {
                selectedStateIndex.set(repetition.lastStepIndex());
            }
        }
        applyFolding();
    }

    /// When two traces are compared, collapses the same groups of repeated steps in the second
    /// trace as in the first. Only groups that end before the traces diverge are collapsed.
    private void collapseRunsInComparison() {
        comparisonViewModel.collapseRepetitions(
                stepFolding.collapsedRuns().stream()
                        .filter(it -> it.lastStepIndex() < divergenceStepIndex.get())
                        .toList());
    }

    private void applyFolding() {
        collapsedRuns.set(stepFolding.collapsedRuns());
        collapseRunsInComparison();
        filterSteps(searchQuery.get());
        refreshSelectedState();
    }

    /// Selects the step whose number is the query, or else the next match, wrapping around.
    void goToNextMatch() {
        var stepNumber = Ints.tryParse(searchQuery.get().strip());
        if (stepNumber != null) {
            selectState(
                    Math.clamp(
                            (long) stepNumber - TraceTree.displayNumber(0),
                            0,
                            Math.max(0, stepRows.get().size() - 1)));
            return;
        }
        var matchingRows = matchingSteps.get();
        matchingRows.stream()
                .filter(row -> row.stateIndex() > selectedStateIndex.get())
                .findFirst()
                .or(() -> matchingRows.stream().findFirst())
                .ifPresent(row -> selectState(row.stateIndex()));
    }

    WatchList watchList() {
        return watchList;
    }

    /// Goes to the next or previous step that changes the value of the chosen watch expression.
    void goToWatchChange(boolean searchForward) {
        watchList
                .selectedWatch()
                .map(it ->
                        searchForward
                                ? it.nextChangeAfter(selectedStateIndex.get())
                                : it.lastChangeBefore(selectedStateIndex.get()))
                .ifPresent(changeStepIndex -> changeStepIndex.ifPresent(this::selectState));
    }

    /// The traces of the last run: the counterexample, then one for each goal that was met.
    public ReadOnlyObjectProperty<List<DisplayedTrace>> availableTracesProperty() {
        return availableTraces.getReadOnlyProperty();
    }

    public ObjectProperty<Optional<DisplayedTrace>> displayedTraceProperty() {
        return displayedTrace;
    }

    public DisabledActionsViewModel disabledActions() {
        return disabledActionsViewModel;
    }

    public ProofChainsViewModel proofChains() {
        return chainsViewModel;
    }

    public ValueOriginViewModel valueOrigins() {
        return valueOrigins;
    }

    public StepCodeViewModel codeViewModel() {
        return codeViewModel;
    }

    /// Lists the traces of a search, and shows the first at its opening state.
    public void showTraces(List<DisplayedTrace> traces) {
        displayedTrace.get().ifPresent(this::addToHistory);
        availableTraces.set(List.copyOf(traces));
        displayedTrace.set(traces.stream().findFirst());
    }

    public void clear() {
        showTraces(List.of());
    }

    /// A previously displayed trace, retained for comparison.
    record EarlierTrace(DisplayedTrace trace, LocalTime shownUntil) {}

    /// The previously displayed traces, newest first.
    ReadOnlyObjectProperty<List<EarlierTrace>> earlierTracesProperty() {
        return earlierTraces.getReadOnlyProperty();
    }

    private void addToHistory(DisplayedTrace previousTrace) {
        var earlierTrace = new EarlierTrace(previousTrace, LocalTime.now(ZoneId.systemDefault()));
        var otherTraces =
                earlierTraces.get().stream().filter(it -> !it.trace().equals(previousTrace));
        earlierTraces.set(
                Stream.concat(Stream.of(earlierTrace), otherTraces)
                        .limit(MAX_EARLIER_TRACES)
                        .toList());
    }

    ComparisonViewModel comparison() {
        return comparisonViewModel;
    }

    /// Shows a second trace, whose selection follows this one's.
    public void compareWith(DisplayedTrace otherTrace) {
        displayedTrace
                .get()
                .ifPresent(it -> {
                    comparisonViewModel.showComparison(otherTrace, it);
                    comparisonViewModel.selectClamped(selectedStateIndex.get());
                });
    }

    /// Selects the same step number in both compared traces. If one trace is too short, its
    /// last step is selected.
    private void selectInBothTraces(int stateIndex) {
        int lastStepIndex = stepRows.get().size() - 1;
        selectState(Math.min(stateIndex, lastStepIndex));
        comparisonViewModel.selectClamped(stateIndex);
    }

    /// Returns true if the step selected in the second trace of a comparison is beyond the end
    /// of the first trace.
    private boolean isComparisonAhead() {
        return selectedStateIndex.get() == stepRows.get().size() - 1
                && comparisonViewModel.selectedStateIndexProperty().get()
                        > selectedStateIndex.get();
    }

    @Override
    public void selectState(int stateIndex) {
        if (stateIndex >= 0
                && stateIndex < stepRows.get().size()
                && stateIndex != selectedStateIndex.get()) {
            var enclosingCollapsedRun =
                    stepFolding
                            .collapsedRunAt(stateIndex)
                            .filter(it -> it.lastStepIndex() != stateIndex);
            selectedStateIndex.set(stateIndex);
            enclosingCollapsedRun.ifPresentOrElse(
                    this::toggleCollapsed, this::refreshSelectedState);
            comparisonViewModel.selectClamped(stateIndex);
        }
    }

    /// The steps of a trace that lead to the selected state.
    public Trace prefixToSelection(DisplayedTrace shownTrace) {
        return shownTrace.prefixTo(selectedStateIndex.get());
    }

    public void selectNextStep() {
        int nextStep = selectedStateIndex.get() + 1;
        if (nextStep < stepRows.get().size()) {
            selectState(
                    stepFolding
                            .collapsedRunAt(nextStep)
                            .map(RepeatedSteps::lastStepIndex)
                            .orElse(nextStep));
        } else {
            comparisonViewModel.selectClamped(
                    comparisonViewModel.selectedStateIndexProperty().get() + 1);
        }
    }

    public void selectPreviousStep() {
        if (isComparisonAhead()) {
            comparisonViewModel.selectClamped(
                    comparisonViewModel.selectedStateIndexProperty().get() - 1);
        } else {
            selectState(firstStepOfCollapsedRun(selectedStateIndex.get()) - 1);
        }
    }

    /// If the step is inside a collapsed group of repeated steps, returns the group's first
    /// step. Otherwise returns the step itself.
    private int firstStepOfCollapsedRun(int stepIndex) {
        return stepFolding
                .collapsedRunAt(stepIndex)
                .map(RepeatedSteps::firstStepIndex)
                .orElse(stepIndex);
    }

    public void selectFirstState() {
        selectState(0);
    }

    public void selectLastState() {
        selectState(stepRows.get().size() - 1);
    }

    /// The trace as plain text; empty when there is none.
    public String traceAsText() {
        return displayedTrace.get().map(DisplayedTrace::toTerminalText).orElse("");
    }

    private void loadTrace(Optional<DisplayedTrace> shownTrace) {
        // A counterexample to induction may be unreachable, so its last step is not marked as
        // wrong.
        endsInFailure.set(
                shownTrace
                        .filter(it ->
                                it.endsInFailure()
                                        && it.outcome()
                                                != DisplayedTrace.TraceOutcome.NOT_INDUCTIVE)
                        .isPresent());
        valueOrigins.showTrace(shownTrace);
        comparisonViewModel.clear();
        diagramJob.discardRun();
        stepFolding.clear();
        collapsedRuns.set(List.of());
        if (shownTrace.isEmpty()) {
            selectedStateIndex.set(0);
            showStepRows(List.of(), List.of());
            sequenceDiagram.set(SequenceDiagram.EMPTY);
            stateCards.set(List.of());
            packetLines.set(List.of());
            disabledActionsViewModel.clear();
            chainsViewModel.clear();
            codeViewModel.clear();
            return;
        }
        modelNameOrPath.set(shownTrace.get().configuredModel().modelNameOrPath());
        var trace = shownTrace.get().trace();
        var instance = shownTrace.get().configuredModel().instance();
        selectedStateIndex.set(shownTrace.get().openingStateIndex());
        var rows = StepRow.rowsOf(trace, instance, Optional.of(shownTrace.get().outcome()));
        var loopStartIndex = shownTrace.get().loopStartIndex();
        var stall = shownTrace.get().stall();
        stepFolding.findRuns(shownTrace.get(), rows);
        if (stall.isPresent()) {
            rows = StepRow.withStall(rows, stall.get());
        }
        showStepRows(
                loopStartIndex.isPresent()
                        ? StepRow.withCycle(rows, loopStartIndex.getAsInt())
                        : rows,
                trace.states());

        codeViewModel.showClaim(shownTrace.get());
        chainsViewModel.showTrace(instance, trace.states(), selectedStateIndex.get());
        watchList.evaluateAll(
                shownTrace.get().configuredModel().loadedModel(),
                shownTrace.get().configuredModel().instance(),
                trace);
        showDiagram(shownTrace.get(), shownTrace.get().draftDiagram());
        collapsedRuns.set(stepFolding.collapsedRuns());
        refreshSelectedState();
        diagramJob.start(
                shownTrace.get()::sequenceDiagram,
                diagram -> {
                    showDiagram(shownTrace.get(), diagram);
                    showPacketsRead(diagram, trace.states());
                });
    }

    private void showDiagram(DisplayedTrace trace, SequenceDiagram diagram) {
        var titled = diagram.withFirstRowTitle(StepRow.initialTitle(Optional.of(trace.outcome())));
        sequenceDiagram.set(
                trace.specificationRun()
                        .map(it -> new SpecificationLane(it).addTo(titled))
                        .orElse(titled));
    }

    private void showPacketsRead(SequenceDiagram diagram, List<GlobalState> states) {
        var rows = StepRow.withPacketsRead(stepRows.get(), diagram);
        if (!rows.equals(stepRows.get())) {
            stepSearch = new StepSearch(rows, states);
            stepRows.set(rows);
            filterSteps(searchQuery.get());
        }
    }

    private void showStepRows(List<StepRow> rows, List<GlobalState> states) {
        stepSearch = new StepSearch(rows, states);
        stepRows.set(rows);
        searchQuery.set("");
        filterSteps("");
    }

    private void refreshSelectedState() {
        displayedTrace
                .get()
                .ifPresent(shownTrace -> showState(shownTrace, selectedStateIndex.get()));
    }

    private void showState(DisplayedTrace shownTrace, int stateIndex) {
        var trace = shownTrace.trace();
        var states = trace.states();
        var stateBefore = previousState(states);
        var cardsToShow = new ArrayList<>(StateCard.cardsFor(stateBefore, states.get(stateIndex)));
        shownTrace
                .specificationRun()
                .ifPresent(it ->
                        cardsToShow.addAll(0, new SpecificationLane(it).stateCardsAt(stateIndex)));
        stateCards.set(cardsToShow);
        packetLines.set(PacketLine.linesFor(stateBefore, states.get(stateIndex)));
        chainsViewModel.selectState(stateIndex);
        disabledActionsViewModel.selectState(
                shownTrace.configuredModel().instance(), states.get(stateIndex));
        codeViewModel.showStep(shownTrace, stateIndex);
    }
}

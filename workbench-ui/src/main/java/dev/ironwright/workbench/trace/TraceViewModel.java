package dev.ironwright.workbench.trace;

import com.google.common.primitives.Ints;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.explain.Provenance;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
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

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Presents the active branch of an exploration: its steps, diagram, code and selected state. The
/// branch is either a trace of the checker, which has a verdict, or a path that the user took.
/// The exploration owns the position, so each selection goes through its [Navigation].
public final class TraceViewModel extends AbstractTraceSelection {

    private static final int MAX_EARLIER_TRACES = 5;

    /// The moves that this view model requests.
    public interface Navigation {
        /// Makes a trace the active branch, and reports it to [TraceViewModel#showCheckedTrace].
        void open(DisplayedTrace trace);

        /// Moves along the active branch, and reports it to [TraceViewModel#showState].
        void moveTo(int stateIndex);
    }

    private final Navigation navigation;
    private final ReadOnlyIntegerWrapper visibilityMenuRequestCount = new ReadOnlyIntegerWrapper();
    private final ReadOnlyObjectWrapper<Optional<DisplayedTrace>> shownPath =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final BooleanProperty showsCode = new SimpleBooleanProperty();
    private List<GlobalState> states = List.of();

    /// True while the rows are replaced. Lists then report selections that are not the user's.
    private boolean isLoading;

    private final ReadOnlyObjectWrapper<List<DisplayedTrace>> availableTraces =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<DisplayedTrace>> displayedTrace =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<StepRow>> matchingSteps =
            new ReadOnlyObjectWrapper<>(List.of());
    private final StringProperty searchQuery = new SimpleStringProperty("");
    private String modelNameOrPath = "";
    private final StepFolding stepFolding = new StepFolding();
    private StepSearch stepSearch = new StepSearch(List.of(), List.of());
    private final WatchList watchList;
    private final BackgroundJob<Void> diagramJob;
    private final ComparisonViewModel comparisonViewModel;
    private final ReadOnlyObjectWrapper<List<EarlierTrace>> earlierTraces =
            new ReadOnlyObjectWrapper<>(List.of());

    private final StepCodeViewModel codeViewModel;
    private final ProofChainsViewModel chainsViewModel;
    private final ValueOriginViewModel valueOrigins;

    public TraceViewModel(
            BackendServices.CodeGenerator codeGenerator, Threads threads, Navigation navigation) {
        this.navigation = navigation;
        codeViewModel = new StepCodeViewModel(codeGenerator, threads);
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
        showsCode.subscribe((_, _) -> showCode());
        valueOrigins.originProperty().subscribe(_ -> showOrigin());
        searchQuery.subscribe(this::filterSteps);
    }

    /// Resets the watches and filters if the model is another one. They survive edits and new
    /// bounds.
    public void selectModel(String nameOrPath) {
        if (nameOrPath.equals(modelNameOrPath)) {
            return;
        }
        modelNameOrPath = nameOrPath;
        searchQuery.set("");
        hiddenHosts().clear();
        watchList.clear();
        hiddenActions().clear();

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
    public void toggleSelectedRun() {
        int stepIndex = selectedStateIndex.get();
        if (displayedTrace.get().isEmpty()) {
            selectState(stepIndex);
        }
        collapsedRunAt(stepIndex)
                .or(() -> expandedRunAt(stepIndex))
                .ifPresent(this::toggleCollapsed);
    }

    /// Expands or collapses a run of repeated steps.
    void toggleCollapsed(RepeatedSteps repetition) {
        if (!stepFolding.expandRun(repetition)) {
            stepFolding.collapseRun(repetition);
            if (repetition.contains(selectedStateIndex.get())) {
                selectState(repetition.lastStepIndex());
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
        showCards();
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

    public WatchList watchList() {
        return watchList;
    }

    /// Goes to the next or previous step that changes the value of the chosen watch expression.
    public void goToWatchChange(boolean searchForward) {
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

    /// The trace of the checker that is the active branch; empty on a path of the user.
    public ReadOnlyObjectProperty<Optional<DisplayedTrace>> displayedTraceProperty() {
        return displayedTrace.getReadOnlyProperty();
    }

    /// The active branch, whoever wrote it.
    public ReadOnlyObjectProperty<Optional<DisplayedTrace>> shownPathProperty() {
        return shownPath.getReadOnlyProperty();
    }

    /// Returns the displayed trace of the checker, or else the first one of the last run.
    public Optional<DisplayedTrace> latestTrace() {
        return displayedTrace.get().or(() -> availableTraces.get().stream().findFirst());
    }

    /// True while the column of code is unfolded.
    public BooleanProperty showsCodeProperty() {
        return showsCode;
    }

    /// Makes the view open its menu of hidden hosts and actions.
    public void requestVisibilityMenu() {
        visibilityMenuRequestCount.set(visibilityMenuRequestCount.get() + 1);
    }

    public ReadOnlyIntegerProperty visibilityMenuRequestCountProperty() {
        return visibilityMenuRequestCount.getReadOnlyProperty();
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

    /// Lists the traces of a search, and leaves the active branch as it is.
    public void offerTraces(List<DisplayedTrace> traces) {
        latestTrace().ifPresent(this::addToHistory);
        availableTraces.set(List.copyOf(traces));
    }

    /// Lists the traces of a search, and opens the first.
    public void showTraces(List<DisplayedTrace> traces) {
        offerTraces(traces);
        traces.stream().findFirst().ifPresent(navigation::open);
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

    /// True while a second trace is shown.
    public ObservableValue<Boolean> isComparing() {
        return comparisonViewModel.comparedTraceProperty().map(Optional::isPresent);
    }

    ComparisonViewModel comparison() {
        return comparisonViewModel;
    }

    /// Shows a second trace, whose selection follows this one's.
    public void compareWith(DisplayedTrace otherTrace) {
        shownPath
                .get()
                .ifPresent(it -> {
                    comparisonViewModel.showComparison(otherTrace, it);
                    comparisonViewModel.selectClamped(selectedStateIndex.get());
                });
    }

    public void closeComparison() {
        comparisonViewModel.clear();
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
        // On the user's own path, a click expands a row of background steps.
        boolean expandsRun =
                displayedTrace.get().isEmpty()
                        && collapsedRuns.get().stream().anyMatch(it -> it.contains(stateIndex));
        if (!isLoading
                && stateIndex >= 0
                && stateIndex < stepRows.get().size()
                && (expandsRun || stateIndex != selectedStateIndex.get())) {
            navigation.moveTo(stateIndex);
        }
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
        return shownPath.get().map(DisplayedTrace::toTerminalText).orElse("");
    }

    /// Shows a trace of the checker at once, with a draft of its diagram.
    ///
    /// @param onDiagram receives the complete diagram
    public void showCheckedTrace(
            DisplayedTrace checked, int stateIndex, Consumer<SequenceDiagram> onDiagram) {
        var instance = checked.configuredModel().instance();
        beginLoading(Optional.of(checked), stateIndex);
        // A counterexample to induction may be unreachable, so its last step is not marked as
        // wrong.
        endsInFailure.set(
                checked.endsInFailure()
                        && checked.outcome() != DisplayedTrace.TraceOutcome.NOT_INDUCTIVE);
        valueOrigins.showTrace(Optional.of(checked));
        var rows = StepRow.rowsOf(checked.trace(), instance, Optional.of(checked.outcome()));
        stepFolding.findRuns(checked, rows);
        if (checked.stall().isPresent()) {
            rows = StepRow.withStall(rows, checked.stall().get());
        }
        var loopStart = checked.loopStartIndex();
        searchQuery.set("");
        showStepRows(loopStart.isPresent() ? StepRow.withCycle(rows, loopStart.getAsInt()) : rows);
        codeViewModel.showClaim(checked);
        showDiagram(checked, checked.draftDiagram());
        collapsedRuns.set(stepFolding.collapsedRuns());
        displayedTrace.set(Optional.of(checked));
        finishLoading(checked, instance, stateIndex);
        diagramJob.start(
                checked::sequenceDiagram,
                diagram -> {
                    showDiagram(checked, diagram);
                    var rowsWithPackets = StepRow.withPacketsRead(stepRows.get(), diagram);
                    if (!rowsWithPackets.equals(stepRows.get())) {
                        showStepRows(rowsWithPackets);
                    }
                    onDiagram.accept(diagram);
                });
    }

    /// Forgets the verdict when the user leaves the checker's branch. The steps remain until
    /// [#showOwnPath] replaces them.
    public void leaveCheckedTrace() {
        if (displayedTrace.get().isPresent()) {
            diagramJob.discardRun();
            stepFolding.clear();
            codeViewModel.clear();
            displayedTrace.set(Optional.empty());
        }
    }

    /// Shows a path that the user took.
    ///
    /// @param instance the instance in which the path ends, whose bounds may be lifted
    public void showOwnPath(
            DisplayedTrace path,
            Instance instance,
            List<StepRow> rows,
            SequenceDiagram diagram,
            int stateIndex) {
        assert displayedTrace.get().isEmpty() : "the verdict belongs to another branch";
        beginLoading(Optional.of(path), Math.min(stateIndex, selectedStateIndex.get()));
        valueOrigins.showExecution(Optional.of(new Provenance(instance, path.trace())));
        showStepRows(rows);
        sequenceDiagram.set(diagram);
        finishLoading(path, instance, stateIndex);
    }

    /// Shows no branch.
    public void clear() {
        leaveCheckedTrace();
        beginLoading(Optional.empty(), 0);
        endsInFailure.set(false);
        valueOrigins.showExecution(Optional.empty());
        showStepRows(List.of());
        sequenceDiagram.set(SequenceDiagram.EMPTY);
        stateCards.set(List.of());
        packetLines.set(List.of());
        chainsViewModel.clear();
        codeViewModel.clear();
        isLoading = false;
    }

    private void beginLoading(Optional<DisplayedTrace> path, int stateIndex) {
        isLoading = true;
        diagramJob.discardRun();
        stepFolding.clear();
        collapsedRuns.set(List.of());
        comparisonViewModel.clear();
        states = path.map(it -> it.trace().states()).orElse(List.of());
        shownPath.set(path);
        selectedStateIndex.set(stateIndex);
    }

    private void finishLoading(DisplayedTrace path, Instance instance, int stateIndex) {
        chainsViewModel.showTrace(instance, states, stateIndex);
        watchList.evaluateAll(path.configuredModel().loadedModel(), instance, path.trace());
        isLoading = false;
        showState(stateIndex);
    }

    /// Shows a state of the branch, and expands the run that hides it.
    public void showState(int stateIndex) {
        selectedStateIndex.set(stateIndex);
        stepFolding
                .collapsedRunAt(stateIndex)
                .filter(it -> it.lastStepIndex() != stateIndex)
                .ifPresentOrElse(this::toggleCollapsed, this::showCards);
        comparisonViewModel.selectClamped(stateIndex);
        chainsViewModel.selectState(stateIndex);
        showCode();
    }

    private void showStepRows(List<StepRow> rows) {
        stepSearch = new StepSearch(rows, states);
        stepRows.set(rows);
        filterSteps(searchQuery.get());
    }

    private void showCards() {
        int stateIndex = selectedStateIndex.get();
        var stateBefore = previousState(states);
        var cards = new ArrayList<>(StateCard.cardsFor(stateBefore, states.get(stateIndex)));
        displayedTrace
                .get()
                .flatMap(DisplayedTrace::specificationRun)
                .ifPresent(
                        it -> cards.addAll(0, new SpecificationLane(it).stateCardsAt(stateIndex)));
        stateCards.set(cards);
        packetLines.set(PacketLine.linesFor(stateBefore, states.get(stateIndex)));
    }

    /// Locating code takes time, which a click on a card does not spend while the code is folded.
    private void showCode() {
        shownPath
                .get()
                .filter(_ -> showsCode.get() || displayedTrace.get().isPresent())
                .ifPresentOrElse(
                        it -> codeViewModel.showStep(it, selectedStateIndex.get()),
                        codeViewModel::clear);
        showOrigin();
    }

    private void showOrigin() {
        valueOrigins
                .originProperty()
                .get()
                .filter(it -> it.location().stateIndex() == selectedStateIndex.get())
                .ifPresent(codeViewModel::showOrigin);
    }

    private void showDiagram(DisplayedTrace trace, SequenceDiagram diagram) {
        var titled = diagram.withFirstRowTitle(StepRow.initialTitle(Optional.of(trace.outcome())));
        sequenceDiagram.set(
                trace.specificationRun()
                        .map(it -> new SpecificationLane(it).addTo(titled))
                        .orElse(titled));
    }
}

package dev.ironwright.workbench.trace;

import com.google.common.primitives.Ints;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.Sequencer;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.detail.ChainsViewModel;
import dev.ironwright.workbench.trace.detail.CodeViewModel;
import dev.ironwright.workbench.trace.detail.WhyNotViewModel;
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

    private final ReadOnlyObjectWrapper<List<DisplayedTrace>> choices =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<Optional<DisplayedTrace>> displayedTrace =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<StepRow>> matchingSteps =
            new ReadOnlyObjectWrapper<>(List.of());
    private final StringProperty query = new SimpleStringProperty("");
    private final ReadOnlyStringWrapper modelNameOrPath = new ReadOnlyStringWrapper("");
    private final StepFolding folding = new StepFolding();
    private StepSearch search = new StepSearch(List.of(), List.of());
    private final WatchList watches;
    private final ComparisonViewModel comparison;
    private final ReadOnlyObjectWrapper<List<EarlierTrace>> earlierTraces =
            new ReadOnlyObjectWrapper<>(List.of());
    private final WhyNotViewModel disabledActions;
    private final CodeViewModel code;
    private final ChainsViewModel chains;

    public TraceViewModel(
            Services.DisabledActions disabledActions,
            Services.CodeGenerator generator,
            Threads threads) {
        this.disabledActions = new WhyNotViewModel(disabledActions, threads);
        this.code = new CodeViewModel(generator, threads);
        chains = new ChainsViewModel(threads);
        watches = new WatchList(threads);
        comparison = new ComparisonViewModel(threads, this::selectBoth);
        comparison
                .divergenceProperty()
                .subscribe(shownTrace -> {
                    divergence.set(shownTrace.intValue());
                    foldComparison();
                });
        displayedTrace.subscribe(this::load);
        query.subscribe(this::filterSteps);
        modelNameOrPath.subscribe((_, _) -> resetFilters());
    }

    /// The model of the latest trace. Watches and filters last until it changes, so they
    /// survive edits and new bounds.
    ReadOnlyStringProperty modelNameOrPathProperty() {
        return modelNameOrPath.getReadOnlyProperty();
    }

    private void resetFilters() {
        watches.clear();
        disabledActions.filterProperty().set("");
        onlyChangesProperty().set(false);
        comparison.onlyChangesProperty().set(false);
    }

    /// The text of the step search; see [#matchingStepsProperty].
    StringProperty queryProperty() {
        return query;
    }

    /// The steps that match the query, or all rows if the query is blank or a number.
    ReadOnlyObjectProperty<List<StepRow>> matchingStepsProperty() {
        return matchingSteps.getReadOnlyProperty();
    }

    private void filterSteps(String text) {
        var isTextQuery = !text.isBlank() && Ints.tryParse(text.strip()) == null;
        matchingSteps.set(isTextQuery ? search.matching(text) : folding.visibleRows(steps.get()));
    }

    /// Returns the collapsed run that contains this step, if any.
    Optional<RepeatedSteps> foldedAt(int step) {
        return matchingSteps.get().size() < steps.get().size()
                ? folding.foldedAt(step)
                : Optional.empty();
    }

    /// Returns the expanded run that contains this step, if any.
    Optional<RepeatedSteps> unfoldedAt(int step) {
        return folding.unfoldedAt(step);
    }

    /// Expands or collapses a run of repeated steps.
    void toggle(RepeatedSteps repetition) {
        if (!folding.unfold(repetition)) {
            folding.fold(repetition);
            if (repetition.contains(selected.get())) {
                selected.set(repetition.last());
            }
        }
        refold();
    }

    /// Collapses repeated steps in the second trace of a comparison to match the first trace,
    /// up to the step where the two diverge.
    private void foldComparison() {
        comparison.fold(
                folding.folded().stream().filter(it -> it.last() < divergence.get()).toList());
    }

    private void refold() {
        folded.set(folding.folded());
        foldComparison();
        filterSteps(query.get());
        refresh();
    }

    /// Selects the step whose number is the query, or else the next match, wrapping around.
    void goToNextMatch() {
        var number = Ints.tryParse(query.get().strip());
        if (number != null) {
            select(
                    Math.clamp(
                            (long) number - TraceTree.number(0),
                            0,
                            Math.max(0, steps.get().size() - 1)));
            return;
        }
        var items = matchingSteps.get();
        items.stream()
                .filter(row -> row.index() > selected.get())
                .findFirst()
                .or(() -> items.stream().findFirst())
                .ifPresent(row -> select(row.index()));
    }

    WatchList watches() {
        return watches;
    }

    /// Goes to the next or previous step that changes the value of the chosen watch expression.
    void goToWatchChange(boolean forward) {
        watches.selected()
                .map(it ->
                        forward ? it.changeAfter(selected.get()) : it.changeBefore(selected.get()))
                .ifPresent(step -> step.ifPresent(this::select));
    }

    /// The traces of the last run: the counterexample, then one for each goal that was met.
    public ReadOnlyObjectProperty<List<DisplayedTrace>> choicesProperty() {
        return choices.getReadOnlyProperty();
    }

    public ObjectProperty<Optional<DisplayedTrace>> displayedTraceProperty() {
        return displayedTrace;
    }

    public WhyNotViewModel whyNot() {
        return disabledActions;
    }

    public ChainsViewModel chains() {
        return chains;
    }

    public CodeViewModel code() {
        return code;
    }

    /// Lists the traces of a search, and shows the first with its last state selected.
    public void showTraces(List<DisplayedTrace> traces) {
        displayedTrace.get().ifPresent(this::addToHistory);
        choices.set(List.copyOf(traces));
        displayedTrace.set(traces.stream().findFirst());
    }

    public void clear() {
        showTraces(List.of());
    }

    /// A previously displayed trace, retained for comparison.
    record EarlierTrace(DisplayedTrace trace, LocalTime shownUntil) {}

    /// The previously displayed traces, newest first.
    ReadOnlyObjectProperty<List<EarlierTrace>> earlierProperty() {
        return earlierTraces.getReadOnlyProperty();
    }

    private void addToHistory(DisplayedTrace before) {
        var entry = new EarlierTrace(before, LocalTime.now(ZoneId.systemDefault()));
        var otherTraces = earlierTraces.get().stream().filter(it -> !it.trace().equals(before));
        earlierTraces.set(
                Stream.concat(Stream.of(entry), otherTraces).limit(MAX_EARLIER_TRACES).toList());
    }

    ComparisonViewModel comparison() {
        return comparison;
    }

    /// Shows a second trace, whose selection follows this one's.
    public void compareWith(DisplayedTrace otherTrace) {
        displayedTrace
                .get()
                .ifPresent(it -> {
                    comparison.show(otherTrace, it);
                    comparison.selectClamped(selected.get());
                });
    }

    /// Selects the same step number in both compared traces. If one trace is too short, its
    /// last step is selected.
    private void selectBoth(int state) {
        int last = steps.get().size() - 1;
        select(Math.min(state, last));
        comparison.selectClamped(state);
    }

    /// Returns true if the step selected in the second trace of a comparison is beyond the end
    /// of the first trace.
    private boolean isComparisonAhead() {
        return selected.get() == steps.get().size() - 1
                && comparison.selectedProperty().get() > selected.get();
    }

    @Override
    public void select(int state) {
        if (state >= 0 && state < steps.get().size() && state != selected.get()) {
            var enclosingFold = folding.foldedAt(state).filter(it -> it.last() != state);
            selected.set(state);
            enclosingFold.ifPresentOrElse(this::toggle, this::refresh);
            comparison.selectClamped(state);
        }
    }

    /// The steps of a trace that lead to the selected state.
    public Trace prefixToSelection(DisplayedTrace shownTrace) {
        var fullTrace = shownTrace.trace();
        return new Trace(fullTrace.initial(), fullTrace.transitions().subList(0, selected.get()));
    }

    public void next() {
        int nextStep = selected.get() + 1;
        if (nextStep < steps.get().size()) {
            select(folding.foldedAt(nextStep).map(RepeatedSteps::last).orElse(nextStep));
        } else {
            comparison.selectClamped(comparison.selectedProperty().get() + 1);
        }
    }

    public void previous() {
        if (isComparisonAhead()) {
            comparison.selectClamped(comparison.selectedProperty().get() - 1);
        } else {
            select(firstOfFold(selected.get()) - 1);
        }
    }

    /// If the step is inside a collapsed group of repeated steps, returns the group's first
    /// step. Otherwise returns the step itself.
    private int firstOfFold(int step) {
        return folding.foldedAt(step).map(RepeatedSteps::first).orElse(step);
    }

    public void first() {
        select(0);
    }

    public void last() {
        select(steps.get().size() - 1);
    }

    /// The trace as plain text; empty when there is none.
    public String text() {
        return displayedTrace.get().map(DisplayedTrace::text).orElse("");
    }

    private void load(Optional<DisplayedTrace> shownTrace) {
        failing.set(shownTrace.filter(DisplayedTrace::endsInFailure).isPresent());
        comparison.clear();
        folding.clear();
        folded.set(List.of());
        if (shownTrace.isEmpty()) {
            selected.set(0);
            show(List.of(), List.of());
            sequence.set(Sequence.EMPTY);
            cards.set(List.of());
            network.set(List.of());
            disabledActions.clear();
            chains.clear();
            code.clear();
            return;
        }
        modelNameOrPath.set(shownTrace.get().subject().modelNameOrPath());
        var trace = shownTrace.get().trace();
        var instance = shownTrace.get().subject().instance();
        selected.set(trace.length() - 1);
        var rows = StepRow.of(trace, instance, Optional.of(shownTrace.get().ending()));
        var loop = shownTrace.get().loop();
        if (loop.isEmpty()) {
            folding.load(rows);
        }
        show(loop.isPresent() ? StepRow.withCycle(rows, loop.getAsInt()) : rows, trace.states());
        var diagram =
                Sequencer.of(trace, instance)
                        .beginning(StepRow.initialTitle(Optional.of(shownTrace.get().ending())))
                        .looping(loop);
        chains.show(instance, trace.states(), selected.get());
        watches.evaluateAll(shownTrace.get().subject().model(), trace.states());
        sequence.set(
                shownTrace
                        .get()
                        .specificationRun()
                        .map(it -> new SpecificationLane(it).addTo(diagram))
                        .orElse(diagram));
        folded.set(folding.folded());
        refresh();
    }

    private void show(List<StepRow> rows, List<GlobalState> items) {
        search = new StepSearch(rows, items);
        steps.set(rows);
        query.set("");
        filterSteps("");
    }

    private void refresh() {
        displayedTrace.get().ifPresent(shownTrace -> show(shownTrace, selected.get()));
    }

    private void show(DisplayedTrace shownTrace, int index) {
        var trace = shownTrace.trace();
        var states = trace.states();
        var before = previousState(states);
        var stateCards = new ArrayList<>(StateCard.of(before, states.get(index)));
        shownTrace
                .specificationRun()
                .ifPresent(it -> stateCards.addAll(0, new SpecificationLane(it).cards(index)));
        cards.set(stateCards);
        network.set(PacketLine.of(before, states.get(index)));
        chains.select(index);
        disabledActions.select(shownTrace.subject().instance(), states.get(index));
        var step =
                index == 0
                        ? Optional.<Step>empty()
                        : Optional.of(trace.transitions().get(index - 1).step());
        code.show(shownTrace.subject().model(), step);
    }
}

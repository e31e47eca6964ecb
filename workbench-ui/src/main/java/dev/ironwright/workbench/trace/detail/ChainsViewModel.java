package dev.ironwright.workbench.trace.detail;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.liveness.ChainHistory;
import dev.ironwright.invariants.liveness.ChainPosition;
import dev.ironwright.invariants.liveness.ChainProgress;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;

/// Locates the selected state in each liveness proof chain. Evaluates the whole trace at once,
/// and only while the view is visible.
public final class ChainsViewModel {

    /// The selected state's position in one instance of a proof chain.
    ///
    /// @param argumentsText the chain's arguments, formatted for display
    public record ChainState(
            String chain, String argumentsText, List<String> stageNames, ChainPosition position) {}

    /// The status or result of evaluating the proof chains.
    public sealed interface Status {

        /// No trace is displayed, or its model has no proof chains within the current bounds.
        record Empty(boolean noTrace) implements Status {}

        record Waiting() implements Status {}

        record Result(List<ChainState> chains) implements Status {}

        record Failed(String reason) implements Status {}
    }

    private record Request(Instance instance, List<GlobalState> states) {}

    private final BackgroundJob<Void> job;
    private final ReadOnlyObjectWrapper<Status> status =
            new ReadOnlyObjectWrapper<>(new Status.Empty(true));
    private Optional<Request> request = Optional.empty();
    private boolean evaluationStarted;
    private List<ChainHistory> histories = List.of();
    private int selected;
    private boolean visible;

    public ChainsViewModel(Threads threads) {
        job = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<Status> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// Records whether the view is visible.
    public void setVisible(boolean isVisible) {
        visible = isVisible;
        evaluateIfVisible();
    }

    public void show(Instance instance, List<GlobalState> states, int state) {
        reset();
        selected = state;
        if (instance.model().claims().stream().noneMatch(claim -> claim.is(Chain.class))) {
            status.set(new Status.Empty(false));
            return;
        }
        request = Optional.of(new Request(instance, List.copyOf(states)));
        status.set(new Status.Waiting());
        evaluateIfVisible();
    }

    public void select(int state) {
        selected = state;
        if (status.get() instanceof Status.Result) {
            publishResult();
        }
    }

    public void clear() {
        reset();
        status.set(new Status.Empty(true));
    }

    private void reset() {
        request = Optional.empty();
        evaluationStarted = false;
        job.discard();
        histories = List.of();
    }

    private void evaluateIfVisible() {
        if (!visible || request.isEmpty() || evaluationStarted) {
            return;
        }
        evaluationStarted = true;
        var query = request.get();
        job.start(
                () -> new ChainProgress(query.instance()).along(query.states()),
                result -> {
                    histories = result;
                    publishResult();
                },
                thrown -> status.set(new Status.Failed(String.valueOf(thrown.getMessage()))));
    }

    private void publishResult() {
        var current = request.orElseThrow();
        var calls = Calls.of(current.instance());
        int state = Math.min(selected, current.states().size() - 1);
        status.set(
                new Status.Result(
                        histories.stream()
                                .map(history ->
                                        new ChainState(
                                                history.claim(),
                                                String.join(", ", calls.names(history.tuple())),
                                                history.links(),
                                                history.states().get(state)))
                                .toList()));
    }
}

package dev.ironwright.workbench.trace.detail;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.liveness.ProofChainHistory;
import dev.ironwright.invariants.liveness.ProofChainPosition;
import dev.ironwright.invariants.liveness.ProofChainProgress;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;

/// Locates the selected state in each liveness proof chain. Evaluates the whole trace at once,
/// and only while the view is visible.
public final class ProofChainsViewModel {

    /// The selected state's position in one instance of a proof chain.
    ///
    /// @param argumentsText the chain's arguments, formatted for display
    public record ChainState(
            String chainName,
            String argumentsText,
            List<String> stageNames,
            ProofChainPosition position) {}

    /// The status or result of evaluating the proof chains.
    public sealed interface EvaluationStatus {

        /// No trace is displayed, or its model has no proof chains within the current bounds.
        record NoChains(boolean hasNoTrace) implements EvaluationStatus {}

        record Evaluating() implements EvaluationStatus {}

        record Evaluated(List<ChainState> chainStates) implements EvaluationStatus {}

        record Failed(String reason) implements EvaluationStatus {}
    }

    private record EvaluationRequest(Instance instance, List<GlobalState> states) {}

    private final BackgroundJob<Void> evaluationJob;
    private final ReadOnlyObjectWrapper<EvaluationStatus> status =
            new ReadOnlyObjectWrapper<>(new EvaluationStatus.NoChains(true));
    private Optional<EvaluationRequest> evaluationRequest = Optional.empty();
    private boolean evaluationStarted;
    private List<ProofChainHistory> chainHistories = List.of();
    private int selectedStateIndex;
    private boolean isViewVisible;

    public ProofChainsViewModel(Threads threads) {
        evaluationJob = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<EvaluationStatus> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// Records whether the view is visible.
    public void setVisible(boolean isVisible) {
        isViewVisible = isVisible;
        evaluateIfVisible();
    }

    public void showTrace(Instance instance, List<GlobalState> states, int stateIndex) {
        reset();
        selectedStateIndex = stateIndex;
        if (instance.model().claims().stream().noneMatch(claim -> claim.is(Chain.class))) {
            status.set(new EvaluationStatus.NoChains(false));
            return;
        }
        evaluationRequest = Optional.of(new EvaluationRequest(instance, List.copyOf(states)));
        status.set(new EvaluationStatus.Evaluating());
        evaluateIfVisible();
    }

    public void selectState(int stateIndex) {
        selectedStateIndex = stateIndex;
        if (status.get() instanceof EvaluationStatus.Evaluated) {
            publishResult();
        }
    }

    public void clear() {
        reset();
        status.set(new EvaluationStatus.NoChains(true));
    }

    private void reset() {
        evaluationRequest = Optional.empty();
        evaluationStarted = false;
        evaluationJob.discardRun();
        chainHistories = List.of();
    }

    private void evaluateIfVisible() {
        if (!isViewVisible || evaluationRequest.isEmpty() || evaluationStarted) {
            return;
        }
        evaluationStarted = true;
        var currentRequest = evaluationRequest.get();
        evaluationJob.start(
                () ->
                        new ProofChainProgress(currentRequest.instance())
                                .historiesAlong(currentRequest.states()),
                newHistories -> {
                    chainHistories = newHistories;
                    publishResult();
                },
                failure ->
                        status.set(
                                new EvaluationStatus.Failed(String.valueOf(failure.getMessage()))));
    }

    private void publishResult() {
        var currentRequest = evaluationRequest.orElseThrow();
        var callFormatter = CallFormatter.of(currentRequest.instance());
        int stateIndex = Math.min(selectedStateIndex, currentRequest.states().size() - 1);
        status.set(
                new EvaluationStatus.Evaluated(
                        chainHistories.stream()
                                .map(history ->
                                        new ChainState(
                                                history.chainName(),
                                                String.join(
                                                        ", ",
                                                        callFormatter.shortArguments(
                                                                history.chainInstance())),
                                                history.linkNames(),
                                                history.positions().get(stateIndex)))
                                .toList()));
    }
}

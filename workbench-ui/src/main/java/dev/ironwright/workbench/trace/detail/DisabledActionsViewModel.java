package dev.ironwright.workbench.trace.detail;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.ValueText;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Computes why actions are disabled in the selected state, but only while the view is visible.
public final class DisabledActionsViewModel {

    /// A disabled action and its reason, formatted for display.
    public record DisabledActionRow(
            String actionText, String hostName, String packetText, String reason) {

        static DisabledActionRow of(Disabled disabledAction, CallFormatter callFormatter) {
            return new DisabledActionRow(
                    callFormatter.formatCall(disabledAction.action()),
                    disabledAction.host().map(Object::toString).orElse("shared"),
                    disabledAction
                            .packet()
                            .map(packet ->
                                    ValueText.formatAsCall(packet.message())
                                            + " from "
                                            + packet.source())
                            .orElse(""),
                    disabledAction.reason());
        }

        boolean containsTerm(String searchTerm) {
            return (actionText + " " + hostName + " " + packetText + " " + reason)
                    .toLowerCase(Locale.ROOT)
                    .contains(searchTerm);
        }
    }

    /// The status or result of computing the disabled actions.
    public sealed interface EvaluationStatus {
        record Idle() implements EvaluationStatus {}

        record Evaluating() implements EvaluationStatus {}

        record Evaluated(List<DisabledActionRow> rows) implements EvaluationStatus {}

        record Failed(String reason) implements EvaluationStatus {}
    }

    private record EvaluationRequest(Instance instance, GlobalState state) {}

    private final BackendServices.DisabledActionFinder disabledActionFinder;
    private final BackgroundJob<Void> evaluationJob;
    private final ReadOnlyObjectWrapper<EvaluationStatus> status =
            new ReadOnlyObjectWrapper<>(new EvaluationStatus.Idle());
    private final StringProperty filterText = new SimpleStringProperty("");
    private final ObjectBinding<List<DisabledActionRow>> visibleRows =
            Bindings.createObjectBinding(this::filteredRows, status, filterText);
    private Optional<EvaluationRequest> evaluationRequest = Optional.empty();
    private boolean evaluationStarted;
    private boolean isViewVisible;

    public DisabledActionsViewModel(
            BackendServices.DisabledActionFinder disabledActionFinder, Threads threads) {
        this.disabledActionFinder = disabledActionFinder;
        evaluationJob = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<EvaluationStatus> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// The words that a row must contain, in any column.
    public StringProperty filterTextProperty() {
        return filterText;
    }

    public ObjectBinding<List<DisabledActionRow>> visibleRows() {
        return visibleRows;
    }

    /// Records whether the view is visible.
    public void setVisible(boolean isVisible) {
        isViewVisible = isVisible;
        evaluateIfVisible();
    }

    public void selectState(Instance instance, GlobalState state) {
        clear();
        evaluationRequest = Optional.of(new EvaluationRequest(instance, state));
        evaluateIfVisible();
    }

    public void clear() {
        evaluationRequest = Optional.empty();
        evaluationStarted = false;
        evaluationJob.discardRun();
        status.set(new EvaluationStatus.Idle());
    }

    private void evaluateIfVisible() {
        if (!isViewVisible || evaluationRequest.isEmpty() || evaluationStarted) {
            return;
        }
        evaluationStarted = true;
        var currentRequest = evaluationRequest.get();
        status.set(new EvaluationStatus.Evaluating());
        evaluationJob.start(
                () -> computeRows(currentRequest),
                computedRows -> status.set(new EvaluationStatus.Evaluated(computedRows)),
                failure ->
                        status.set(
                                new EvaluationStatus.Failed(String.valueOf(failure.getMessage()))));
    }

    private List<DisabledActionRow> computeRows(EvaluationRequest currentRequest) {
        var callFormatter = CallFormatter.of(currentRequest.instance());
        return disabledActionFinder
                .findDisabledActions(currentRequest.instance(), currentRequest.state())
                .stream()
                .map(disabledAction -> DisabledActionRow.of(disabledAction, callFormatter))
                .toList();
    }

    private List<DisabledActionRow> filteredRows() {
        if (!(status.get() instanceof EvaluationStatus.Evaluated(var allRows))) {
            return List.of();
        }
        var searchTerms = filterText.get().toLowerCase(Locale.ROOT).strip().split("\\s+");
        return allRows.stream()
                .filter(row -> List.of(searchTerms).stream().allMatch(row::containsTerm))
                .toList();
    }
}

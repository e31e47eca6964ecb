package dev.ironwright.workbench.trace.detail;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Services;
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
public final class WhyNotViewModel {

    /// A disabled action and its reason, formatted for display.
    public record Row(String action, String host, String packet, String reason) {

        static Row of(Disabled disabled, Calls calls) {
            return new Row(
                    calls.text(disabled.action()),
                    disabled.host().map(Object::toString).orElse("shared"),
                    disabled.packet()
                            .map(packet ->
                                    ValueText.call(packet.message()) + " from " + packet.source())
                            .orElse(""),
                    disabled.reason());
        }

        boolean matches(String word) {
            return (action + " " + host + " " + packet + " " + reason)
                    .toLowerCase(Locale.ROOT)
                    .contains(word);
        }
    }

    /// The status or result of computing the disabled actions.
    public sealed interface Status {
        record Idle() implements Status {}

        record Waiting() implements Status {}

        record Result(List<Row> rows) implements Status {}

        record Failed(String reason) implements Status {}
    }

    private record Request(Instance instance, GlobalState state) {}

    private final Services.DisabledActions whyNot;
    private final BackgroundJob<Void> job;
    private final ReadOnlyObjectWrapper<Status> status =
            new ReadOnlyObjectWrapper<>(new Status.Idle());
    private final StringProperty filter = new SimpleStringProperty("");
    private final ObjectBinding<List<Row>> rows =
            Bindings.createObjectBinding(this::filteredRows, status, filter);
    private Optional<Request> request = Optional.empty();
    private boolean evaluationStarted;
    private boolean visible;

    public WhyNotViewModel(Services.DisabledActions whyNot, Threads threads) {
        this.whyNot = whyNot;
        job = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<Status> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// The words that a row must contain, in any column.
    public StringProperty filterProperty() {
        return filter;
    }

    public ObjectBinding<List<Row>> rows() {
        return rows;
    }

    /// Records whether the view is visible.
    public void setVisible(boolean isVisible) {
        visible = isVisible;
        evaluateIfVisible();
    }

    public void select(Instance instance, GlobalState state) {
        clear();
        request = Optional.of(new Request(instance, state));
        evaluateIfVisible();
    }

    public void clear() {
        request = Optional.empty();
        evaluationStarted = false;
        job.discard();
        status.set(new Status.Idle());
    }

    private void evaluateIfVisible() {
        if (!visible || request.isEmpty() || evaluationStarted) {
            return;
        }
        evaluationStarted = true;
        var query = request.get();
        status.set(new Status.Waiting());
        job.start(
                () -> rows(query),
                result -> status.set(new Status.Result(result)),
                thrown -> status.set(new Status.Failed(String.valueOf(thrown.getMessage()))));
    }

    private List<Row> rows(Request query) {
        var calls = Calls.of(query.instance());
        return whyNot.in(query.instance(), query.state()).stream()
                .map(disabled -> Row.of(disabled, calls))
                .toList();
    }

    private List<Row> filteredRows() {
        if (!(status.get() instanceof Status.Result(var allRows))) {
            return List.of();
        }
        var searchTerms = filter.get().toLowerCase(Locale.ROOT).strip().split("\\s+");
        return allRows.stream()
                .filter(row -> List.of(searchTerms).stream().allMatch(row::matches))
                .toList();
    }
}

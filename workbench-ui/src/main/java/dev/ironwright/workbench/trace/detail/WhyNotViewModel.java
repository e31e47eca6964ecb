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
                            .map(in -> ValueText.call(in.message()) + " from " + in.source())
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
    public sealed interface Answer {
        record Unasked() implements Answer {}

        record Waiting() implements Answer {}

        record Known(List<Row> rows) implements Answer {}

        record Refused(String reason) implements Answer {}
    }

    private record Question(Instance instance, GlobalState state) {}

    private final Services.WhyNot whyNot;
    private final BackgroundJob<Void> job;
    private final ReadOnlyObjectWrapper<Answer> answer =
            new ReadOnlyObjectWrapper<>(new Answer.Unasked());
    private final StringProperty filter = new SimpleStringProperty("");
    private final ObjectBinding<List<Row>> rows =
            Bindings.createObjectBinding(this::filtered, answer, filter);
    private Optional<Question> question = Optional.empty();
    private boolean started;
    private boolean watched;

    public WhyNotViewModel(Services.WhyNot whyNot, Threads threads) {
        this.whyNot = whyNot;
        job = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<Answer> answerProperty() {
        return answer.getReadOnlyProperty();
    }

    /// Words that every shown row has, in any column.
    public StringProperty filterProperty() {
        return filter;
    }

    public ObjectBinding<List<Row>> rows() {
        return rows;
    }

    /// Records whether the view is visible.
    public void watch(boolean looking) {
        watched = looking;
        ask();
    }

    public void select(Instance instance, GlobalState state) {
        clear();
        question = Optional.of(new Question(instance, state));
        ask();
    }

    public void clear() {
        question = Optional.empty();
        started = false;
        job.drop();
        answer.set(new Answer.Unasked());
    }

    private void ask() {
        if (!watched || question.isEmpty() || started) {
            return;
        }
        started = true;
        var query = question.get();
        answer.set(new Answer.Waiting());
        job.start(
                () -> rows(query),
                rowsFound -> answer.set(new Answer.Known(rowsFound)),
                thrown -> answer.set(new Answer.Refused(String.valueOf(thrown.getMessage()))));
    }

    private List<Row> rows(Question about) {
        var calls = Calls.of(about.instance());
        return whyNot.in(about.instance(), about.state()).stream()
                .map(disabled -> Row.of(disabled, calls))
                .toList();
    }

    private List<Row> filtered() {
        if (!(answer.get() instanceof Answer.Known(var all))) {
            return List.of();
        }
        var words = filter.get().toLowerCase(Locale.ROOT).strip().split("\\s+");
        return all.stream().filter(row -> List.of(words).stream().allMatch(row::matches)).toList();
    }
}

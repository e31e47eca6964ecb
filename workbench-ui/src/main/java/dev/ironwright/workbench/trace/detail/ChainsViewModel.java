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
    /// @param tuple the chain's arguments, formatted for display
    public record Standing(String chain, String tuple, List<String> links, ChainPosition where) {}

    /// The status or result of evaluating the proof chains.
    public sealed interface Answer {

        /// No trace is displayed, or its model has no proof chains within the current bounds.
        record Nothing(boolean unshown) implements Answer {}

        record Waiting() implements Answer {}

        record Known(List<Standing> standings) implements Answer {}

        record Refused(String reason) implements Answer {}
    }

    private record Question(Instance instance, List<GlobalState> states) {}

    private final BackgroundJob<Void> job;
    private final ReadOnlyObjectWrapper<Answer> answer =
            new ReadOnlyObjectWrapper<>(new Answer.Nothing(true));
    private Optional<Question> question = Optional.empty();
    private boolean started;
    private List<ChainHistory> courses = List.of();
    private int selected;
    private boolean watched;

    public ChainsViewModel(Threads threads) {
        job = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<Answer> answerProperty() {
        return answer.getReadOnlyProperty();
    }

    /// Records whether the view is visible.
    public void watch(boolean looking) {
        watched = looking;
        ask();
    }

    public void show(Instance instance, List<GlobalState> states, int state) {
        forget();
        selected = state;
        if (instance.model().claims().stream().noneMatch(claim -> claim.is(Chain.class))) {
            answer.set(new Answer.Nothing(false));
            return;
        }
        question = Optional.of(new Question(instance, List.copyOf(states)));
        answer.set(new Answer.Waiting());
        ask();
    }

    public void select(int state) {
        selected = state;
        if (answer.get() instanceof Answer.Known) {
            tell();
        }
    }

    public void clear() {
        forget();
        answer.set(new Answer.Nothing(true));
    }

    private void forget() {
        question = Optional.empty();
        started = false;
        job.drop();
        courses = List.of();
    }

    private void ask() {
        if (!watched || question.isEmpty() || started) {
            return;
        }
        started = true;
        var query = question.get();
        job.start(
                () -> new ChainProgress(query.instance()).along(query.states()),
                found -> {
                    courses = found;
                    tell();
                },
                thrown -> answer.set(new Answer.Refused(String.valueOf(thrown.getMessage()))));
    }

    private void tell() {
        var about = question.orElseThrow();
        var calls = Calls.of(about.instance());
        int state = Math.min(selected, about.states().size() - 1);
        answer.set(
                new Answer.Known(
                        courses.stream()
                                .map(history ->
                                        new Standing(
                                                history.claim(),
                                                String.join(", ", calls.names(history.tuple())),
                                                history.links(),
                                                history.states().get(state)))
                                .toList()));
    }
}

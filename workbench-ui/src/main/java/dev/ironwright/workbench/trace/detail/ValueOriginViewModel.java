package dev.ironwright.workbench.trace.detail;

import dev.ironwright.protocols.Values;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.explain.Provenance;
import dev.ironwright.reports.flow.SourceLine;
import dev.ironwright.reports.flow.ValueLocation;
import dev.ironwright.reports.overview.LoopFocus;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Follows a value of a trace to the step and the statement that wrote it, and back.
public final class ValueOriginViewModel {

    private static final int NO_TARGET = -1;

    /// A value in the state after the step that wrote it.
    ///
    /// @param text the value and its step
    public record Written(ValueLocation location, String text) {}

    /// The origin of a followed value.
    ///
    /// @param origins the values from which it was computed
    /// @param conditions the other values that decided its step
    public record Origin(
            ValueLocation location,
            String sentence,
            List<SourceLine> statements,
            List<Written> origins,
            List<Written> conditions) {}

    private record Position(int stateIndex, Optional<Origin> origin) {}

    private final BackgroundJob<Void> job;
    private final BackgroundJob<Void> stallJob;
    private final ReadOnlyIntegerProperty selection;
    private final IntConsumer select;
    private final Deque<Position> history = new ArrayDeque<>();
    private final ReadOnlyObjectWrapper<Optional<Origin>> origin =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyBooleanWrapper canGoBack = new ReadOnlyBooleanWrapper();
    private final ReadOnlyStringWrapper failingCondition = new ReadOnlyStringWrapper("");
    private Optional<Provenance> provenance = Optional.empty();

    /// The state that was last asked for. An exploration selects it only after background work.
    private int targetIndex = NO_TARGET;

    /// @param select selects the state with an index
    public ValueOriginViewModel(
            Threads threads, ReadOnlyIntegerProperty selection, IntConsumer select) {
        job = new BackgroundJob<>(threads);
        stallJob = new BackgroundJob<>(threads);
        this.selection = selection;
        this.select = select;
        selection.subscribe((_, index) -> {
            if (index.intValue() != targetIndex) {
                moveTo(NO_TARGET, Optional.empty());
            }
        });
    }

    /// The value that led to the selected step, if the user followed one.
    public ReadOnlyObjectProperty<Optional<Origin>> originProperty() {
        return origin.getReadOnlyProperty();
    }

    public ReadOnlyBooleanProperty canGoBackProperty() {
        return canGoBack.getReadOnlyProperty();
    }

    /// The values for which a step of a stall's loop ignores its packet, or the empty string.
    public ReadOnlyStringProperty failingConditionProperty() {
        return failingCondition.getReadOnlyProperty();
    }

    public void showExecution(Optional<Provenance> values) {
        provenance = values;
        stallJob.discardRun();
        failingCondition.set("");
        history.clear();
        canGoBack.set(false);
        moveTo(NO_TARGET, Optional.empty());
    }

    private void moveTo(int stateIndex, Optional<Origin> shownOrigin) {
        job.discardRun();
        targetIndex = stateIndex;
        origin.set(shownOrigin);
        if (stateIndex != NO_TARGET) {
            select.accept(stateIndex);
        }
    }

    public void showTrace(Optional<DisplayedTrace> shown) {
        showExecution(shown.map(it -> new Provenance(it.configuredModel().instance(), it.trace())));
        shown.filter(it -> it.overviewSubject().repetitionStart().isPresent())
                .ifPresent(it -> {
                    int index = it.openingStateIndex();
                    var values = provenance.orElseThrow();
                    if (index > 0 && LoopFocus.ignoresPacket(it.trace(), index)) {
                        stallJob.start(
                                () -> LoopFocus.describeCondition(values, index),
                                failingCondition::set);
                    }
                });
    }

    /// Follows a value that was computed from others, or offers a choice if several steps wrote them.
    public void follow(List<ValueLocation> origins, Consumer<List<Written>> offerChoice) {
        provenance.ifPresent(values -> {
            job.discardRun();
            job.start(
                    () -> writersOf(values, origins),
                    writers -> {
                        if (writers.stream()
                                        .map(it -> it.location().stateIndex())
                                        .distinct()
                                        .count()
                                == 1) {
                            follow(writers.getFirst());
                        } else if (!writers.isEmpty()) {
                            offerChoice.accept(writers);
                        }
                    });
        });
    }

    /// Returns the writers of some values, the latest first. A part stands for its whole.
    private static List<Written> writersOf(Provenance values, List<ValueLocation> locations) {
        var containers =
                locations.stream()
                        .map(ValueLocation::path)
                        .flatMap(path ->
                                IntStream.range(0, path.parts().size()).mapToObj(path::prefix))
                        .collect(Collectors.toSet());
        return locations.stream()
                .filter(it -> !containers.contains(it.path()))
                .map(values::writerOf)
                .distinct()
                .sorted(Comparator.comparingInt(it -> -it.stateIndex()))
                .map(it -> {
                    var step =
                            it.stateIndex() == 0
                                    ? "initial"
                                    : "step " + TraceTree.displayNumber(it.stateIndex());
                    return new Written(it, values.describe(it) + " (" + step + ")");
                })
                .toList();
    }

    /// Selects the writer of a value at once, and finds its statement in the background.
    public void follow(Written value) {
        provenance.ifPresent(values -> {
            history.push(new Position(selection.get(), origin.get()));
            canGoBack.set(true);
            moveTo(value.location().stateIndex(), Optional.empty());
            job.start(() -> Optional.of(originOf(values, value.location())), origin::set);
        });
    }

    private static Origin originOf(Provenance values, ValueLocation written) {
        var source = values.sourceOf(written);
        var place =
                source.statements().stream()
                        .findFirst()
                        .map(it -> " in line %s of %s".formatted(it.number(), it.fileName()))
                        .orElse(" in this step");
        var verb = written.path().packet().isPresent() ? " is sent" : " is written";
        var sentence =
                values.describeAsSubject(written)
                        + (written.stateIndex() == 0
                                ? " is an initial value."
                                : verb + place + ".");
        var tested = values.conditionsOf(written.stateIndex()).all();
        var origins = writersOf(values, source.origins());
        var conditions =
                writersOf(values, Values.filter(tested, it -> !source.origins().contains(it)));
        return new Origin(written, sentence, source.statements(), origins, conditions);
    }

    /// Returns to the step at which the latest value was followed.
    public void goBack() {
        if (!history.isEmpty()) {
            var position = history.pop();
            canGoBack.set(!history.isEmpty());
            moveTo(position.stateIndex(), position.origin());
        }
    }
}

package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.PathViewModel;
import dev.ironwright.workbench.trace.detail.CodeViewModel;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.WatchList;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;

/// The watches, the code panes and the comparison of two states on the Explore page.
public final class InspectionViewModel {
    private final WatchList watches;
    private final CodeViewModel code;
    private final BackgroundJob<Void> job;
    private final PathViewModel difference = new PathViewModel(_ -> {});
    private final ReadOnlyObjectWrapper<Optional<ExplorationNode>> comparedNode =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<ExplorationSession> session = Optional.empty();
    private List<ExplorationNode> watchedPath = List.of();
    private boolean showsCode;

    InspectionViewModel(Services.CodeGenerator generator, Threads threads) {
        watches = new WatchList(threads);
        code = new CodeViewModel(generator, threads);
        job = new BackgroundJob<>(threads);
        difference.onlyChangesProperty().set(true);
    }

    public WatchList watches() {
        return watches;
    }

    public CodeViewModel code() {
        return code;
    }

    /// The current state, with its changes relative to the compared state.
    public PathViewModel difference() {
        return difference;
    }

    /// The state, usually on another branch, with which the current one is compared.
    ReadOnlyObjectProperty<Optional<ExplorationNode>> comparedProperty() {
        return comparedNode.getReadOnlyProperty();
    }

    void compareWith(Optional<ExplorationNode> other) {
        comparedNode.set(other);
        updateDifference();
    }

    /// Code is generated only while its panes are visible.
    void showCode(boolean visible) {
        showsCode = visible;
        locateCode();
    }

    /// @param path the states that the diagram shows
    void show(ExplorationSession current, List<ExplorationNode> path) {
        session = Optional.of(current);
        if (!path.equals(watchedPath)) {
            watchedPath = path;
            watches.evaluateAll(
                    current.subject().model(), path.stream().map(ExplorationNode::state).toList());
        }
        compareWith(comparedNode.get().filter(current.tree().nodes()::contains));
        locateCode();
    }

    private void locateCode() {
        session.filter(_ -> showsCode)
                .ifPresent(current ->
                        code.show(
                                current.subject().model(),
                                current.tree().current().transition().map(Trace.Transition::step)));
    }

    private void updateDifference() {
        job.discard();
        if (session.isPresent() && comparedNode.get().isPresent()) {
            var other = comparedNode.get().map(ExplorationNode::state);
            var state = session.get().tree().current().state();
            job.start(
                    () ->
                            new PathViewModel.Content(
                                    List.of(),
                                    Sequence.EMPTY,
                                    StateCard.of(other, state),
                                    PacketLine.of(other, state)),
                    content -> difference.show(content, 0));
        }
    }
}

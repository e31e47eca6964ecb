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
    private final ReadOnlyObjectWrapper<Optional<ExplorationNode>> compared =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<ExplorationSession> session = Optional.empty();
    private List<ExplorationNode> watched = List.of();
    private boolean showsCode;

    InspectionViewModel(Services.Coder coder, Threads threads) {
        watches = new WatchList(threads);
        code = new CodeViewModel(coder, threads);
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
        return compared.getReadOnlyProperty();
    }

    void compareWith(Optional<ExplorationNode> other) {
        compared.set(other);
        compare();
    }

    /// Code is generated only while its panes are visible.
    void showCode(boolean shown) {
        showsCode = shown;
        locateCode();
    }

    /// @param path the states that the diagram shows
    void show(ExplorationSession now, List<ExplorationNode> path) {
        session = Optional.of(now);
        if (!path.equals(watched)) {
            watched = path;
            watches.follow(
                    now.subject().model(), path.stream().map(ExplorationNode::state).toList());
        }
        compareWith(compared.get().filter(now.visits().all()::contains));
        locateCode();
    }

    private void locateCode() {
        session.filter(_ -> showsCode)
                .ifPresent(now ->
                        code.show(
                                now.subject().model(),
                                now.visits().current().transition().map(Trace.Transition::step)));
    }

    private void compare() {
        job.drop();
        if (session.isPresent() && compared.get().isPresent()) {
            var other = compared.get().map(ExplorationNode::state);
            var state = session.get().visits().current().state();
            job.start(
                    () ->
                            new PathViewModel.Drawn(
                                    List.of(),
                                    Sequence.EMPTY,
                                    StateCard.of(other, state),
                                    PacketLine.of(other, state)),
                    drawn -> difference.show(drawn, 0));
        }
    }
}

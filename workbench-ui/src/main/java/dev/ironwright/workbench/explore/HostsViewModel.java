package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.workbench.explore.hosts.ChoicesViewModel;
import dev.ironwright.workbench.explore.hosts.HostControls;
import dev.ironwright.workbench.explore.steps.Interventions;
import dev.ironwright.workbench.explore.tree.ExplorationHistory;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import java.util.function.UnaryOperator;

/// Applies the commands of the host view to the current exploration.
public record HostsViewModel(ExploreViewModel explore) implements HostControls {
    @Override
    public ChoicesViewModel choices() {
        return explore.choices();
    }

    @Override
    public ExplorationNode current() {
        return explore.tree().orElseThrow().current();
    }

    @Override
    public boolean allowsSteps() {
        return explore.scenario().questions().question().isEmpty();
    }

    @Override
    public void take(Trace.Transition step) {
        explore.take(step);
    }

    @Override
    public void fireTimeout(HostId host) {
        explore.playback().fireTimeout(host);
    }

    @Override
    public void intervene(UnaryOperator<Interventions> change) {
        var session = explore.sessionProperty().get();
        if (session.isPresent() && allowsSteps()) {
            var node = current();
            var edit =
                    new ExplorationHistory.Intervention(
                            node, node.interventions(), change.apply(node.interventions()));
            edit.redo();
            explore.explorations()
                    .recordEdit(edit, new ExplorationHistory.Location(session.get(), node));
            explore.positionChanged();
        }
    }

    @Override
    public void drop(Packet<?> packet) {
        explore.availableSteps()
                .ifPresent(availableSteps ->
                        availableSteps
                                .dropStep(packet)
                                .ifPresentOrElse(
                                        it -> take(it.transition()),
                                        () -> intervene(it -> it.withDropped(packet))));
    }
}

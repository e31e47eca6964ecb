package dev.ironwright.workbench.explore.steps;

import com.google.common.collect.ImmutableMultiset;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.operations.explore.PossibleSteps;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.intervention.PacketRefusal;

import java.util.List;
import java.util.Optional;

/// An enabled step of a manual exploration.
///
/// @param outOfBounds whether the execution is outside the checked bounds after this step
public record EnabledStep(Trace.Transition transition, boolean outOfBounds) {

    public static EnabledStep of(PossibleSteps.Offer offer) {
        return new EnabledStep(offer.transition(), offer.outOfBounds());
    }

    /// Returns the host that acts, crashes, restarts or whose clock ticks.
    public Optional<HostId> actingHost() {
        return switch (transition.step()) {
            case Step.Taken it -> Optional.of(it.host());
            case Step.Crash(var host) -> Optional.of(host);
            case Step.Restart(var host) -> Optional.of(host);
            case Step.Tick(var host) -> Optional.of(host);
            case Step.Shared _, Step.Environmental _ -> Optional.empty();
        };
    }

    /// Returns what causes the step.
    public Trigger trigger() {
        return switch (transition.step()) {
            case Step.Taken it -> Trigger.of(it.action().getClass());
            case Step.Shared it -> Trigger.of(it.action().getClass());
            case Step.Tick _ -> Trigger.TIMEOUT;
            case Step.Environmental _ -> Trigger.MANUAL;
        };
    }

    /// Returns true if the user takes the step with a button that is named after its action.
    public boolean hasOwnButton() {
        return trigger() != Trigger.AUTOMATIC && trigger() != Trigger.TIMEOUT;
    }

    /// Returns the packet that the step receives individually, rather than in an inbox.
    public Optional<Packet<?>> receivedPacket() {
        return transition.step() instanceof Step.Taken it ? it.received() : Optional.empty();
    }

    public List<Packet<?>> sentPackets() {
        return transition.step() instanceof Step.Taken it ? it.sent() : List.of();
    }

    /// Returns true if the step receives the packet, or reads an inbox that contains it.
    boolean readsPacket(Packet<?> packet, Instance instance) {
        return PacketRefusal.readsPacket(instance, transition.step(), packet);
    }

    /// Returns true if the step changes more than the ghost variables.
    boolean changesState(GlobalState stateBefore) {
        return !observableStateKey(stateBefore).equals(observableStateKey(transition.after()));
    }

    /// Returns a key that ignores ghost variables and the order in which packets are listed.
    static List<Object> observableStateKey(GlobalState state) {
        return List.of(
                state.hosts(),
                state.shared(),
                state.environment(),
                ImmutableMultiset.copyOf(state.network()));
    }
}

package dev.ironwright.operations.explore;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.intervention.NetworkFaults;
import dev.ironwright.reports.intervention.PacketRefusal;
import dev.ironwright.reports.intervention.UserInterventions;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Decides which enabled steps of one state the user's faults withhold. Clicks, playback and
/// searches all use this rule.
final class FaultRule {
    /// A step, and the states of the hosts after it.
    record Effect(Step step, List<At<?>> hosts) {}

    private final Instance instance;
    private final UserInterventions faults;
    private final List<At<?>> hosts;
    private final Supplier<List<Packet<?>>> blockedPackets;
    private final Supplier<Set<Effect>> effectsWithoutBlockedPackets;

    /// @param state is only called for a step that reads an inbox, because a search decodes it
    /// @param effectsOf returns the effects of the steps that the instance enables in a state
    FaultRule(
            Instance instance,
            UserInterventions faults,
            List<At<?>> hosts,
            Supplier<GlobalState> state,
            Function<GlobalState, Set<Effect>> effectsOf) {
        this.instance = instance;
        this.faults = faults;
        this.hosts = hosts;
        var decodedState = Suppliers.memoize(state::get);
        blockedPackets =
                Suppliers.memoize(() ->
                        decodedState.get().network().stream()
                                .filter(it -> faults.blockReason(it).isPresent())
                                .toList());
        effectsWithoutBlockedPackets =
                Suppliers.memoize(() -> effectsOf.apply(withoutBlockedPackets(decodedState.get())));
    }

    /// Returns true if the faults withhold no step of any state.
    static boolean withholdsNothing(UserInterventions faults) {
        return faults.stoppedHosts().isEmpty() && blocksNoPacket(faults);
    }

    private static boolean blocksNoPacket(UserInterventions faults) {
        return faults.droppedPackets().isEmpty()
                && faults.networkFaults().equals(NetworkFaults.NONE);
    }

    /// Returns why an enabled step is withheld, if it is.
    Optional<String> blockReason(Effect effect) {
        // The model's own faults and clocks do not depend on a host that runs.
        if (effect.step() instanceof Step.Environmental) {
            return Optional.empty();
        }
        for (var host : faults.stoppedHosts()) {
            int index = instance.indexOf(host);
            if (effect.step() instanceof Step.Taken taken && taken.host().equals(host)
                    || !hosts.get(index).equals(effect.hosts().get(index))) {
                return Optional.of(host + " is stopped");
            }
        }
        if (!(effect.step() instanceof Step.Taken taken) || blocksNoPacket(faults)) {
            return Optional.empty();
        }
        if (!(taken.action() instanceof ReadInbox)) {
            return taken.received().flatMap(faults::blockReason);
        }
        // An action over an inbox may not need the packets that are blocked.
        return blockedPackets.get().stream()
                .filter(it -> PacketRefusal.readsPacket(instance, taken, it))
                .findFirst()
                .filter(_ -> !effectsWithoutBlockedPackets.get().contains(effect))
                .flatMap(faults::blockReason);
    }

    private GlobalState withoutBlockedPackets(GlobalState state) {
        return new GlobalState(
                state.hosts(),
                state.network().stream().filter(it -> faults.blockReason(it).isEmpty()).toList(),
                state.shared(),
                state.ghost(),
                state.environment());
    }
}

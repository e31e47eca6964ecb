package dev.ironwright.reports.intervention;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.Inboxes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The model's reason for not acting on a packet.
///
/// @param waitsInInbox whether the packet is merely unused, like one in an inbox that no action can
///     use yet, instead of being refused individually
public record PacketRefusal(String reason, boolean waitsInInbox) {
    /// The reasons of a model that skips a valid packet only to avoid a step without effect.
    private static final Pattern NO_EFFECT_REASON =
            Pattern.compile(
                    "(?i)\\b(changes? nothing|no (effect|change)|nothing (changes|new|to do))\\b");

    /// Returns the refusals of the packets of a state on which no enabled step acts.
    public static Map<Packet<?>, PacketRefusal> findAll(
            Instance instance,
            GlobalState state,
            List<Trace.Transition> successors,
            List<Disabled> disabledActions) {
        var reasonsByPacket = LinkedHashMultimap.<Packet<?>, String>create();
        disabledActions.forEach(action ->
                action.packet().ifPresent(packet -> reasonsByPacket.put(packet, action.reason())));
        var disabledInboxActions =
                disabledActions.stream().filter(it -> it.action() instanceof ReadInbox).toList();
        var refusalsByPacket = new HashMap<Packet<?>, PacketRefusal>();
        var effectiveSteps =
                successors.stream().filter(it -> hasEffect(state, it.after())).toList();
        boolean offersEveryPacket =
                !instance.setup().network().consumes() && state.environment().isEmpty();
        for (var packet : state.network()) {
            if (effectiveSteps.stream().anyMatch(it -> readsPacket(instance, it.step(), packet))) {
                continue;
            }
            var inboxReasons =
                    disabledInboxActions.stream()
                            .filter(it -> it.host().equals(Optional.of(packet.destination())))
                            .filter(it ->
                                    Inboxes.actionReadsMessage(
                                            instance, it.action(), packet.message()))
                            .map(Disabled::reason)
                            .distinct()
                            .toList();
            if (successors.stream().anyMatch(it -> readsPacket(instance, it.step(), packet))) {
                refusalsByPacket.put(packet, new PacketRefusal("has no effect", true));
            } else if (reasonsByPacket.containsKey(packet)) {
                refusalsByPacket.put(packet, ofSkipReasons(reasonsByPacket.get(packet)));
            } else if (!inboxReasons.isEmpty() || offersEveryPacket) {
                // A reason that varies with the action or its parameters may concern other packets.
                var reason = inboxReasons.size() == 1 ? inboxReasons.getFirst() : "";
                refusalsByPacket.put(packet, new PacketRefusal(reason, true));
            }
        }
        return refusalsByPacket;
    }

    private static PacketRefusal ofSkipReasons(Set<String> reasons) {
        return new PacketRefusal(
                String.join("; ", reasons),
                reasons.stream().anyMatch(NO_EFFECT_REASON.asPredicate()));
    }

    private static boolean hasEffect(GlobalState before, GlobalState after) {
        return !before.hosts().equals(after.hosts())
                || !before.shared().equals(after.shared())
                || !ImmutableMultiset.copyOf(before.network())
                        .equals(ImmutableMultiset.copyOf(after.network()));
    }

    /// Returns true if a step receives a packet, or reads an inbox that contains it.
    public static boolean readsPacket(Instance instance, Step step, Packet<?> packet) {
        return step instanceof Step.Taken takenStep
                && packet.destination().equals(takenStep.host())
                && (takenStep.received().filter(packet::equals).isPresent()
                        || Inboxes.actionReadsMessage(
                                instance, takenStep.action(), packet.message()));
    }

    /// Returns a text such as `refused: has voted in this term`.
    public String describe() {
        return (waitsInInbox ? "unused" : "refused") + (reason.isBlank() ? "" : ": " + reason);
    }
}

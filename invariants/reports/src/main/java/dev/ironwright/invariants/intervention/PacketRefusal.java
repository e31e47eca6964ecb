package dev.ironwright.invariants.intervention;

import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.Inboxes;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The model's reason for not acting on a packet.
///
/// @param waitsInInbox whether the packet belongs to an inbox that no action can use yet, instead
///     of being refused individually
public record PacketRefusal(String reason, boolean waitsInInbox) {

    /// Returns the refusals of the packets of a state that no enabled step reads.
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
        for (var packet : state.network()) {
            if (successors.stream().anyMatch(it -> readsPacket(instance, it.step(), packet))) {
                continue;
            }
            if (reasonsByPacket.containsKey(packet)) {
                refusalsByPacket.put(
                        packet,
                        new PacketRefusal(String.join("; ", reasonsByPacket.get(packet)), false));
            } else {
                disabledInboxActions.stream()
                        .filter(it -> it.host().equals(Optional.of(packet.destination())))
                        .filter(it ->
                                Inboxes.actionReadsMessage(instance, it.action(), packet.message()))
                        .findFirst()
                        .ifPresent(it ->
                                refusalsByPacket.put(packet, new PacketRefusal(it.reason(), true)));
            }
        }
        return refusalsByPacket;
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

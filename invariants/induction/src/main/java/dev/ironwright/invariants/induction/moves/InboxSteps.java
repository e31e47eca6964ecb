package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.domain.Cube;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.function.BiConsumer;

/// Evaluates an inbox-reading action on every subset of the packets that the host can receive.
///
/// @param host the index of the acting host
record InboxSteps(StateSpace space, BoundAction action, int host) {

    /// Tells all that it does, whatever the host's state. Sets of packets with one answer are told
    /// together.
    void each(BiConsumer<StepReads, StepReply> to) {
        var group = PacketGroup.to(space, space.instance().hosts().get(host), this::reads);
        if (group.packets().length() > Cube.MOST) {
            throw tooMany(group);
        }
        for (int state = 0; state < space.size(host); state++) {
            each(new StepReads(action, host, state, -1, -1), group, to);
        }
    }

    private void each(StepReads reading, PacketGroup group, BiConsumer<StepReads, StepReply> to) {
        var packets = group.packets();
        var sets = new LinkedHashMap<StepReply, BitSet>();
        for (int set = 0; set < 1 << packets.length(); set++) {
            var inbox = (Inbox<?>) group.among(Cube.those(packets, set));
            var reply = StepReply.of(() -> reading.site(space), () -> reading.answer(space, inbox));
            sets.computeIfAbsent(reply, _ -> new BitSet()).set(set);
        }
        sets.forEach((reply, those) -> {
            if (!reply.isSkip()) {
                Cube.cover(packets, those).forEach(it -> to.accept(reading.finding(it), reply));
            }
        });
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private boolean reads(Message message) {
        return action.type().message().orElseThrow().isInstance(message)
                && ((ReadInbox) action.action()).reads(message);
    }

    private InductionException tooMany(PacketGroup group) {
        return new InductionException(
                ("action %s reads the inbox of %s, which has %d possible packets, but induction can"
                     + " enumerate the subsets of at most %d. Choose smaller bounds, reject"
                     + " impossible messages in their constructors, or receive packets one at a"
                     + " time.")
                        .formatted(
                                action.type().name(),
                                space.instance().hosts().get(host),
                                group.packets().length(),
                                Cube.MOST));
    }
}

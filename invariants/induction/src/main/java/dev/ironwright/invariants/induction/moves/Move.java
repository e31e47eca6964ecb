package dev.ironwright.invariants.induction.moves;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.induction.domain.Cube;
import dev.ironwright.invariants.induction.encoding.Exclusion;
import dev.ironwright.invariants.induction.encoding.PartialStateBuilder;

import java.util.Map;
import java.util.Optional;

/// A transition for an induction check, described by only the state variables and packets that
/// it accesses.
///
/// @param action the name of the action
/// @param slots the indices of the accessed variables, in ascending order
/// @param before their values before the step
/// @param after their values after the step; undefined if `outside` is present
/// @param received the received packet, or -1
/// @param read the packets that must be present in or absent from the inbox
/// @param loses whether the step removes one copy of the received packet
/// @param sent the packets that the step sends
/// @param outside the reason why the result is not type-correct, if it is not
public record Move(
        String action,
        Step step,
        ImmutableIntArray slots,
        ImmutableIntArray before,
        ImmutableIntArray after,
        int received,
        Cube read,
        boolean loses,
        ImmutableIntArray sent,
        Optional<String> outside) {

    /// The place of a slot among those of the move, or -1.
    private int place(int slot) {
        return slots.indexOf(slot);
    }

    public boolean touches(int slot) {
        return place(slot) >= 0;
    }

    /// What a slot that the move touches is afterwards.
    public int after(int slot) {
        return after.get(place(slot));
    }

    public boolean changes(int slot) {
        int place = place(slot);
        return place >= 0 && before.get(place) != after.get(place);
    }

    /// Says what must be for the step to be possible.
    public void require(PartialStateBuilder facts) {
        for (int i = 0; i < slots.length(); i++) {
            facts.slot(slots.get(i), before.get(i));
        }
        if (received >= 0) {
            facts.packet(received);
        }
        read.present().forEach(facts::packet);
    }

    /// What must not be for the step to be possible.
    public Exclusion without() {
        return read.absent().isEmpty() ? Exclusion.NOTHING : new Exclusion(read.absent(), Map.of());
    }

    /// This move with one more slot, greater than all others, which goes from a value to another.
    Move with(int slot, int from, int to) {
        return new Move(
                action,
                step,
                plus(slots, slot),
                plus(before, from),
                plus(after, to),
                received,
                read,
                loses,
                sent,
                to < 0
                        ? Optional.of(
                                "the new value of the ghost variables is outside their domain")
                        : outside);
    }

    private static ImmutableIntArray plus(ImmutableIntArray all, int last) {
        return ImmutableIntArray.builder().addAll(all).add(last).build();
    }
}

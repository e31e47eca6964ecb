package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.encoding.PartialStateBuilder;
import dev.ironwright.invariants.induction.moves.Move;

import java.util.List;
import java.util.Optional;

/// Enumerates the cases in which a step puts a second copy of a packet in flight on a
/// non-duplicating network.
///
/// @param message the message type to examine
public record SecondCopies(StateSpace space, Class<?> message) {

    public void find(List<Move> moves, CaseFinder.Receiver to) {
        for (var move : moves) {
            if (to.isDone()) {
                return;
            }
            for (int place = 0; place < move.sent().length(); place++) {
                look(move, place, to);
            }
        }
    }

    private void look(Move move, int place, CaseFinder.Receiver to) {
        int packet = move.sent().get(place);
        if (space.packet(packet).message().getClass() != message) {
            return;
        }
        boolean sentTwice = move.sent().subArray(0, place).contains(packet);
        if (!sentTwice && packet == move.received()) {
            return; // The copy that was taken is replaced.
        }
        var facts = new PartialStateBuilder(space.slots());
        move.require(facts);
        if (!sentTwice) {
            facts.packet(packet);
        }
        to.accept(new Case(Optional.of(move), facts.build(), false), move.without());
    }
}

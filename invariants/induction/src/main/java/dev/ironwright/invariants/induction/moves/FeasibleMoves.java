package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.encoding.Assumptions;
import dev.ironwright.invariants.induction.encoding.Conjunct;
import dev.ironwright.invariants.induction.encoding.PartialStateBuilder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Filters out the transitions whose preconditions directly contradict the induction
/// hypothesis, without calling the solver.
public final class FeasibleMoves {

    private final StateSpace space;
    private final Moves moves;
    private final Assumptions conjunction;
    private final Map<String, List<Move>> plain = new HashMap<>();
    private final Map<String, List<Move>> observed = new HashMap<>();

    public FeasibleMoves(StateSpace space, Moves moves, Assumptions conjunction) {
        this.space = space;
        this.moves = moves;
        this.conjunction = conjunction;
    }

    /// The moves of an action that stay within the types.
    ///
    /// @param claim what they might break; where it reads ghost variables they are part of the moves
    public List<Move> of(String action, Conjunct claim) {
        boolean reads = space.hasGhost() && claim.mentions(space.ghostSlot());
        return within(reads ? observed(action) : plain(action));
    }

    /// The moves of an action that leave the types.
    public List<Move> leaving(String action) {
        return (space.hasGhost() ? observed(action) : plain(action))
                .stream().filter(move -> move.outside().isPresent()).toList();
    }

    /// The moves of an action that stay within the types, without ghost variables.
    public List<Move> of(String action) {
        return within(plain(action));
    }

    private static List<Move> within(List<Move> all) {
        return all.stream().filter(move -> move.outside().isEmpty()).toList();
    }

    private List<Move> plain(String action) {
        return plain.computeIfAbsent(action, name -> possible(all(name)));
    }

    private List<Move> all(String action) {
        return action.equals(Moves.LOSS)
                ? moves.losses()
                : Objects.requireNonNull(moves.byAction().get(action));
    }

    private List<Move> observed(String action) {
        return observed.computeIfAbsent(
                action,
                name -> {
                    var all = new ArrayList<Move>();
                    for (var move : plain(name)) {
                        all.addAll(possible(moves.withGhosts(move)));
                    }
                    return all;
                });
    }

    private List<Move> possible(List<Move> all) {
        return all.stream().filter(this::isPossible).toList();
    }

    private boolean isPossible(Move move) {
        HangGuard.look();
        var facts = new PartialStateBuilder(space.slots());
        move.require(facts);
        return !conjunction.contradicts(facts.build());
    }
}

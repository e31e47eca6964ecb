package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.encoding.Assumptions;
import dev.ironwright.invariants.induction.encoding.Conjunct;
import dev.ironwright.invariants.induction.encoding.PartialStateBuilder;
import dev.ironwright.invariants.induction.moves.FeasibleMoves;
import dev.ironwright.invariants.induction.moves.Moves;
import dev.ironwright.invariants.induction.solver.Case;
import dev.ironwright.invariants.induction.solver.CaseFinder;
import dev.ironwright.invariants.induction.solver.CaseSearch;
import dev.ironwright.invariants.induction.solver.Completer;
import dev.ironwright.invariants.induction.solver.SecondCopies;

import java.util.BitSet;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Enumerates the transitions that could violate a claim, under a given induction hypothesis.
final class BreakingSteps {

    private final StateSpace space;
    private final Assumptions conjunction;
    private final Completer completer;
    private final FeasibleMoves feasible;
    private final BitSet single;

    BreakingSteps(Assumptions conjunction, Moves moves, BooleanSupplier stopped) {
        this(
                conjunction,
                new Completer(conjunction, stopped),
                new FeasibleMoves(conjunction.space(), moves, conjunction),
                new BitSet());
    }

    private BreakingSteps(
            Assumptions conjunction, Completer completer, FeasibleMoves feasible, BitSet single) {
        space = conjunction.space();
        this.conjunction = conjunction;
        this.completer = completer;
        this.feasible = feasible;
        this.single = single;
    }

    /// The same, and that there is no second copy of these packets in the network.
    BreakingSteps withSingle(BitSet packets) {
        return new BreakingSteps(conjunction, completer, feasible, packets);
    }

    Assumptions conjunction() {
        return conjunction;
    }

    CaseSearch search(TimeBudget budget) {
        return new CaseSearch(conjunction, completer, budget);
    }

    /// Finds every way in which a claim can be broken, by the action if there is one.
    Consumer<CaseFinder.Receiver> cases(Conjunct claim, Optional<String> action) {
        var finder = new CaseFinder(space, claim, single);
        return action.<Consumer<CaseFinder.Receiver>>map(
                        name -> to -> finder.find(feasible.of(name, claim), to))
                .orElse(finder::findWrong);
    }

    /// Finds every way in which an action can leave the types.
    void leaving(String action, CaseFinder.Receiver to) {
        for (var move : feasible.leaving(action)) {
            var facts = new PartialStateBuilder(space.slots());
            move.require(facts);
            to.accept(new Case(Optional.of(move), facts.build(), false), move.without());
        }
    }

    /// Finds every way in which an action can bring a second copy of a packet into the network.
    void copying(String action, Class<?> message, CaseFinder.Receiver to) {
        new SecondCopies(space, message).find(feasible.of(action), to);
    }
}

package dev.ironwright.prover.solver;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;

import java.util.ArrayList;
import java.util.List;

/// Adds the tactics with bounded instantiation, if a query compares a packet's list with another
/// list, as tests for equality and for a prefix do. The other tactics tend to exhaust their limits
/// on such a query.
final class ListTactics {
    private ListTactics() {}

    /// Returns the tactics for these formulas.
    static List<Tactic> addTo(List<Tactic> tactics, List<Term> formulas) {
        var all = new ArrayList<>(tactics);
        if (formulas.stream().anyMatch(it -> it.anySubterm(ListTactics::comparesListOfPacket))) {
            all.add(all.indexOf(Tactic.QUICK) + 1, Tactic.BOUNDED);
            all.add(all.indexOf(Tactic.MARKED_INCLUSIONS) + 1, Tactic.BOUNDED_QUORUMS);
        }
        return all;
    }

    private static boolean comparesListOfPacket(Term term) {
        if (!term.is(Operator.EXISTS) || !term.argument(1).is(Operator.BELOW)) {
            return false;
        }
        var index = term.argument(1).argument(0);
        var difference = term.argument(2);
        if (!difference.is(Operator.NOT) || !difference.argument(0).is(Operator.EQUAL)) {
            return false;
        }
        var elements =
                Values.filter(
                        difference.argument(0).arguments(),
                        it -> it.is(Operator.FUNCTION) && it.arguments().contains(index));
        return elements.size() == 2
                && elements.stream().anyMatch(it -> it.name().contains("!packet"));
    }
}

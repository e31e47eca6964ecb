package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.encoding.Exclusion;
import dev.ironwright.invariants.induction.encoding.PartialState;

import java.util.HashSet;
import java.util.Set;

/// Collects the candidate counterexamples that have the same variables and packet count as a
/// confirmed one, so that it can be generalized.
///
/// @param found the partial state of the confirmed counterexample
/// @param facts the collected partial states
public record SimilarCases(PartialState found, Exclusion without, Set<PartialState> facts)
        implements CaseFinder.Receiver {

    private static final int MOST = 1_000_000;

    public SimilarCases(PartialState found, Exclusion without) {
        this(found, without, new HashSet<>());
    }

    @Override
    public void accept(Case each, Exclusion excluded) {
        var before = each.before();
        if (before.slots().equals(found.slots())
                && before.packets().length() == found.packets().length()
                && excluded.equals(without)) {
            facts.add(before);
        }
    }

    @Override
    public boolean isDone() {
        return facts.size() >= MOST;
    }
}

package dev.ironwright.invariants.induction.encoding;

import dev.ironwright.invariants.induction.domain.StateSpace;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The induction hypothesis: the selected invariants and all state constraints.
public record Assumptions(StateSpace space, List<Conjunct> conjuncts) {

    public Set<String> names() {
        return conjuncts.stream().map(Conjunct::name).collect(Collectors.toSet());
    }

    /// True when these facts cannot be together.
    public boolean contradicts(PartialState facts) {
        for (var conjunct : conjuncts) {
            if (conjunct.contradicts(facts)) {
                return true;
            }
        }
        return false;
    }
}

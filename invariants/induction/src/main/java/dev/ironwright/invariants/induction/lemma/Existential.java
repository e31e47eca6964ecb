package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The conclusion that some host or packet, or a quorum of them, satisfies several comparisons.
///
/// @param signature the lemma's only component, which is the *subject*, and then the *witness*
record Existential(
        LemmaSignature signature, List<Lemma.Literal> conditions, Optional<Quorum> quorum) {

    static final int SUBJECT = 0;
    static final int WITNESS = 1;

    VariableSort witnessSort() {
        return signature.sorts().get(WITNESS);
    }

    int cost() {
        return (quorum.isPresent() ? 14 : 10)
                + conditions.stream().mapToInt(it -> 2 + it.atom().cost(!it.truthValue())).sum();
    }

    int requiredCount(Instance instance) {
        return quorum.map(it -> it.size().applyAsInt(instance)).orElse(1);
    }

    /// Returns, for each subject, the condition that a state has enough witnesses.
    Function<Object, Formula> formulas(FactTable facts) {
        var subjectTerms = new LinkedHashSet<Term>();
        conditions.forEach(
                it -> it.atom().testTerm().collectSubtermsReading(SUBJECT, subjectTerms));
        var formulasByTermValues = new HashMap<List<@Nullable Object>, Formula>();
        var binding = signature.binding();
        return subject -> {
            binding.set(VariableBinding.BOUNDS_VARIABLE_INDEX, facts.instance().bounds());
            binding.set(SUBJECT, subject);
            var termValues = new ArrayList<@Nullable Object>();
            subjectTerms.forEach(term -> termValues.add(term.evaluate(binding)));
            return formulasByTermValues.computeIfAbsent(
                    termValues, _ -> formulaForBoundSubject(facts));
        };
    }

    private Formula formulaForBoundSubject(FactTable facts) {
        HangGuard.checkDeadline();
        var range = signature.axes(facts).get(WITNESS);
        var witnessesByVoter = new LinkedHashMap<HostId, BitSet>();
        for (int i = 0; i < range.size(); i++) {
            var witness = range.values().get(i);
            signature.binding().set(WITNESS, witness);
            if (Lemma.allHold(conditions, signature.binding())) {
                witnessesByVoter.computeIfAbsent(Quorum.voter(witness), _ -> new BitSet()).set(i);
            }
        }
        return Formula.atLeast(
                requiredCount(facts.instance()),
                witnessesByVoter.values().stream().map(range::containsAnyOf).toList());
    }
}

package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.formula.VariableRange;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A candidate invariant: no tuple of components satisfies all of these literals, unless it
/// also satisfies one of the existential conclusions.
public final class Lemma {
    private final LemmaSignature signature;
    private final List<Literal> literals;
    private final List<Existential> conclusions;
    private final Map<FactTable, Formula> violationFormulaCache = new HashMap<>();

    /// An atom with the value that it has in a violation.
    record Literal(Atom atom, boolean truthValue) {
        boolean holds(VariableBinding binding) {
            return atom.holds(binding) == truthValue;
        }

        int variableMask() {
            return atom.testTerm().quantifiedVariableMask();
        }
    }

    Lemma(LemmaSignature signature, List<Literal> literals, List<Existential> conclusions) {
        assert conclusions.isEmpty() || signature.sorts().size() == 1 : "there is one subject";
        this.conclusions = conclusions;
        this.signature = signature;
        this.literals = literals;
    }

    LemmaSignature signature() {
        return signature;
    }

    List<Literal> literals() {
        return literals;
    }

    List<Existential> conclusions() {
        return conclusions;
    }

    /// Returns the comparisons, including those in the conclusions.
    Stream<Term> tests() {
        return Stream.concat(
                        literals.stream(),
                        conclusions.stream().flatMap(it -> it.conditions().stream()))
                .map(it -> it.atom.testTerm());
    }

    /// Returns a measure of complexity, in which the number of comparisons dominates.
    public int cost() {
        return 20 * signature.sorts().size()
                + 10 * signature.elementNames().size()
                + literals.stream().mapToInt(it -> 40 + it.atom.cost(it.truthValue)).sum()
                + conclusions.stream().mapToInt(it -> 80 + it.cost()).sum();
    }

    /// Returns the message class, if this is the built-in lemma that no packet with such a message
    /// is in flight twice. Induction establishes that lemma itself, so it is not printed.
    public Optional<Class<?>> singleCopyMessageType() {
        var sort = signature.sorts().getFirst();
        return sort.kind() == VariableSort.Kind.COPY ? Optional.of(sort.type()) : Optional.empty();
    }

    /// Returns whether a helper method in this lemma has thrown an exception.
    public boolean hasEvaluationError() {
        return tests().anyMatch(Term::hasEvaluationError);
    }

    /// Returns the condition that a state violates this lemma.
    public Formula violationFormula(FactTable facts) {
        return violationFormulaCache.computeIfAbsent(
                facts,
                _ -> {
                    signature
                            .binding()
                            .set(VariableBinding.BOUNDS_VARIABLE_INDEX, facts.instance().bounds());
                    var axes = signature.axes(facts);
                    if (!conclusions.isEmpty()) {
                        return missingWitnessFormula(facts, axes.getFirst());
                    }
                    var valueClassesByAxis =
                            IntStream.range(0, axes.size())
                                    .mapToObj(i -> equivalenceClasses(i, axes.get(i)))
                                    .toList();
                    return violationFormula(axes, valueClassesByAxis, 0);
                });
    }

    private Formula missingWitnessFormula(FactTable facts, VariableRange subjects) {
        var conclusionFormulas = conclusions.stream().map(it -> it.formulas(facts)).toList();
        var subjectsByCondition = new LinkedHashMap<Formula, BitSet>();
        for (var premiseHolds : equivalenceClasses(Existential.SUBJECT, subjects)) {
            for (int i : premiseHolds.stream().toArray()) {
                var conclusion =
                        Formula.or(
                                conclusionFormulas.stream()
                                        .map(it -> it.apply(subjects.values().get(i)))
                                        .toList());
                subjectsByCondition
                        .computeIfAbsent(Formula.not(conclusion), _ -> new BitSet())
                        .set(i);
            }
        }
        return subjects.exists(subjectsByCondition);
    }

    /// Partitions the values of one quantified variable into classes that the lemma cannot
    /// distinguish, and returns the value indices of each class. A value is omitted if it
    /// alone, regardless of the other variables, makes one of the lemma's literals false.
    private Collection<BitSet> equivalenceClasses(int variableIndex, VariableRange axis) {
        var binding = signature.binding();
        var singleVariableLiterals = new ArrayList<Literal>();
        var sharedTerms = new LinkedHashSet<Term>();
        for (var literal : literals) {
            if ((literal.variableMask() & ~(1 << variableIndex)) == 0) {
                singleVariableLiterals.add(literal);
            } else {
                literal.atom.testTerm().collectSubtermsReading(variableIndex, sharedTerms);
            }
        }
        var classesByTermValues = new LinkedHashMap<List<@Nullable Object>, BitSet>();
        for (int valueIndex = 0; valueIndex < axis.size(); valueIndex++) {
            binding.set(variableIndex, axis.values().get(valueIndex));
            if (allHold(singleVariableLiterals, binding)) {
                var termValues = new ArrayList<@Nullable Object>();
                sharedTerms.forEach(term -> termValues.add(term.evaluate(binding)));
                classesByTermValues.computeIfAbsent(termValues, _ -> new BitSet()).set(valueIndex);
            }
        }
        return classesByTermValues.values();
    }

    /// Returns whether all the given literals hold. Evaluates every literal, even after a
    /// false one, so that an exception from a model method in any literal is detected.
    static boolean allHold(List<Literal> selectedLiterals, VariableBinding binding) {
        Work.LEMMA_BINDING.charge(1);
        boolean allLiteralsHold = true;
        for (var literal : selectedLiterals) {
            allLiteralsHold &= literal.holds(binding);
        }
        return allLiteralsHold;
    }

    private Formula violationFormula(
            List<VariableRange> axes, List<Collection<BitSet>> valueClassesByAxis, int depth) {
        if (depth == axes.size()) {
            return Formula.TRUE;
        }
        HangGuard.checkDeadline();
        var fullyBoundLiterals =
                literals.stream()
                        .filter(it ->
                                it.variableMask() >> depth == 1
                                        && Integer.bitCount(it.variableMask()) > 1)
                        .toList();
        var valuesByCondition = new LinkedHashMap<Formula, BitSet>();
        for (var valueClass : valueClassesByAxis.get(depth)) {
            signature.binding().set(depth, axes.get(depth).values().get(valueClass.nextSetBit(0)));
            var remainingCondition =
                    allHold(fullyBoundLiterals, signature.binding())
                            ? violationFormula(axes, valueClassesByAxis, depth + 1)
                            : Formula.FALSE;
            if (!remainingCondition.isFalse()) {
                valuesByCondition
                        .computeIfAbsent(remainingCondition, _ -> new BitSet())
                        .or(valueClass);
            }
        }
        return axes.get(depth).exists(valuesByCondition);
    }

    @Override
    public String toString() {
        return signature.variableNames() + " " + new LemmaPrinter(this).englishSentence();
    }
}

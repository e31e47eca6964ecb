package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.formula.Axis;
import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.formula.Formula;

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

/// A candidate invariant: no tuple of components satisfies all of these literals.
public final class Lemma {
    private final Signature signature;
    private final List<Literal> literals;
    private final Map<Facts, Formula> violations = new HashMap<>();

    /// An atom with the value that it has in a violation.
    record Literal(Atom atom, boolean value) {
        boolean holds(Binding binding) {
            return atom.holds(binding) == value;
        }

        int components() {
            return atom.test().components();
        }
    }

    Lemma(Signature signature, List<Literal> literals) {
        this.signature = signature;
        this.literals = literals;
    }

    Signature signature() {
        return signature;
    }

    List<Literal> literals() {
        return literals;
    }

    /// Returns a measure of complexity, in which the number of comparisons dominates.
    public int cost() {
        return 20 * signature.sorts().size()
                + 10 * signature.elementNames().size()
                + literals.stream().mapToInt(it -> 40 + it.atom.cost(it.value)).sum();
    }

    /// Returns the message class, if this is the built-in lemma that no packet with such a message
    /// is in flight twice. Induction establishes that lemma itself, so it is not printed.
    public Optional<Class<?>> singleCopyOf() {
        var sort = signature.sorts().getFirst();
        return sort.kind() == Sort.Kind.COPY ? Optional.of(sort.type()) : Optional.empty();
    }

    /// Returns whether a helper method in this lemma has thrown an exception.
    public boolean failed() {
        return literals.stream().anyMatch(literal -> literal.atom.test().failed());
    }

    /// Returns the condition that a state violates this lemma.
    public Formula violation(Facts facts) {
        return violations.computeIfAbsent(
                facts,
                _ -> {
                    signature.binding().set(Binding.BOUNDS, facts.instance().bounds());
                    var axes = signature.axes(facts);
                    var classes =
                            IntStream.range(0, axes.size())
                                    .mapToObj(i -> equivalenceClasses(i, axes.get(i)))
                                    .toList();
                    return violation(axes, classes, 0);
                });
    }

    /// Groups the values of one quantified variable into classes that the lemma cannot tell
    /// apart. Values are omitted if they falsify a literal that reads no other variable.
    private Collection<BitSet> equivalenceClasses(int component, Axis axis) {
        var binding = signature.binding();
        var singleVariableLiterals = new ArrayList<Literal>();
        var sharedTerms = new LinkedHashSet<Term>();
        for (var literal : literals) {
            if ((literal.components() & ~(1 << component)) == 0) {
                singleVariableLiterals.add(literal);
            } else {
                literal.atom.test().collectSubtermsReading(component, sharedTerms);
            }
        }
        var classes = new LinkedHashMap<List<@Nullable Object>, BitSet>();
        for (int index = 0; index < axis.size(); index++) {
            binding.set(component, axis.values().get(index));
            if (allHold(singleVariableLiterals)) {
                var key = new ArrayList<@Nullable Object>();
                sharedTerms.forEach(term -> key.add(term.value(binding)));
                classes.computeIfAbsent(key, _ -> new BitSet()).set(index);
            }
        }
        return classes.values();
    }

    /// Returns whether all literals hold. Does not short-circuit, so that a helper method
    /// that throws is detected.
    private boolean allHold(List<Literal> selectedLiterals) {
        boolean holds = true;
        for (var literal : selectedLiterals) {
            holds &= literal.holds(signature.binding());
        }
        return holds;
    }

    private Formula violation(List<Axis> axes, List<Collection<BitSet>> classes, int depth) {
        if (depth == axes.size()) {
            return Formula.TRUE;
        }
        HangGuard.checkDeadline();
        var fullyBoundLiterals =
                literals.stream()
                        .filter(it ->
                                it.components() >> depth == 1
                                        && Integer.bitCount(it.components()) > 1)
                        .toList();
        var valuesByCondition = new LinkedHashMap<Formula, BitSet>();
        for (var valueClass : classes.get(depth)) {
            signature.binding().set(depth, axes.get(depth).values().get(valueClass.nextSetBit(0)));
            var remainingCondition =
                    allHold(fullyBoundLiterals)
                            ? violation(axes, classes, depth + 1)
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
        return signature.names() + " " + new LemmaText(this).comment();
    }
}

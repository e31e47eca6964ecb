package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.learner.HelperMethod;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.invariants.induction.learner.Lemma;
import dev.ironwright.invariants.induction.learner.LemmaSource;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// A candidate invariant, with its formula in each table of facts. It is either learned, or the
/// built-in lemma that no packet with some type of message is in flight twice.
public final class BoundedLemma {
    private final Optional<LemmaSource> source;
    private final Optional<Class<?>> singleCopyMessage;
    private final List<HelperMethod> helpers;
    private final int cost;
    private final Function<FactTable, Formula> encoder;
    private final Map<FactTable, Formula> formulas = new HashMap<>();

    BoundedLemma(Lemma lemma, LearnerStates states, JavaSourceFormatter formatter) {
        source = Optional.of(new LemmaSource(lemma, formatter));
        singleCopyMessage = Optional.empty();
        helpers = lemma.violation().helperMethods();
        cost = lemma.cost();
        encoder = facts -> new LemmaEncoder(facts, states).violationOf(lemma);
    }

    BoundedLemma(Class<?> message) {
        source = Optional.empty();
        singleCopyMessage = Optional.of(message);
        helpers = List.of();
        cost = 0;
        encoder =
                facts ->
                        Formula.anyFactOf(
                                facts
                                        .rangeOfMatching(it ->
                                                it instanceof SecondCopy(var packet)
                                                        && message.isInstance(packet.message()))
                                        .factIds()
                                        .stream()
                                        .collect(BitSet::new, BitSet::set, BitSet::or));
    }

    /// Returns a measure of complexity, in which a comparison counts about ten.
    public int cost() {
        return cost;
    }

    /// Returns the message class of the built-in lemma. Induction establishes that lemma itself,
    /// so it has no source.
    public Optional<Class<?>> singleCopyMessageType() {
        return singleCopyMessage;
    }

    /// Returns whether a helper method in this lemma has thrown an exception.
    public boolean hasEvaluationError() {
        return !helpers.stream().allMatch(HelperMethod::isUsable);
    }

    /// Returns the condition that a state violates this lemma.
    public Formula violationFormula(FactTable facts) {
        return formulas.computeIfAbsent(facts, encoder);
    }

    /// Chooses a name that is not taken, and adds it to the taken ones.
    public String reserveName(String claimName, Set<String> takenNames) {
        return source.map(it -> it.reserveName(claimName, takenNames))
                .orElseGet(() -> "(one copy of " + messageName() + ")");
    }

    public String comment() {
        return source.map(LemmaSource::comment)
                .orElseGet(() -> "No " + messageName() + " packet is in the network twice.");
    }

    private String messageName() {
        return singleCopyMessage.orElseThrow().getSimpleName();
    }

    /// Returns the record, for the inside of the protocol's class.
    public String recordSource(String name) {
        return source.orElseThrow().record(name, List.of());
    }

    @Override
    public String toString() {
        return comment();
    }
}

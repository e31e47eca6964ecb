package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.SmtLib;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicState;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// A statement about all states and steps of a suffix of the behaviour that violates a claim. Facts
/// are compared by identity.
final class Fact {
    /// The rule that gives a fact.
    enum Kind {
        HYPOTHESIS,
        BOUND,
        ASSUMED,
        STABLE,
        RANK,
        PROGRESS,
        CASE,
        CONTRADICTION
    }

    private static final int MAX_TEXT_LENGTH = 20_000;

    private final Kind kind;
    private final String text;
    private final Term now;
    private final Function<SymbolicState, Term> next;
    private final IdentityHashMap<SymbolicState, Term> termsBySuccessor = new IdentityHashMap<>();
    private List<Fact> available = List.of();
    private Predicate<List<Fact>> follows = _ -> true;
    private Optional<String> fairness = Optional.empty();
    private Optional<String> bound = Optional.empty();

    /// Creates a fact, given as conditions on the state before a step and on its successor.
    Fact(Kind kind, String text, Term now, Function<SymbolicState, Term> next) {
        this.kind = kind;
        this.text = text;
        this.now = now;
        this.next = next;
    }

    /// Records how the fact was derived, and returns it.
    ///
    /// @param derivation repeats the derivation from some of the facts
    Fact derivedFrom(List<Fact> facts, Predicate<List<Fact>> derivation) {
        available = List.copyOf(facts);
        follows = derivation;
        return this;
    }

    Fact assuming(String fairnessName) {
        fairness = Optional.of(fairnessName);
        return this;
    }

    /// Records that the fact is about this bound of the model, and returns it.
    Fact about(String boundName) {
        bound = Optional.of(boundName);
        return this;
    }

    Optional<String> bound() {
        return bound;
    }

    Kind kind() {
        return kind;
    }

    String text() {
        return text;
    }

    Term now() {
        return now;
    }

    Optional<String> fairness() {
        return fairness;
    }

    Term next(SymbolicState successor) {
        return termsBySuccessor.computeIfAbsent(successor, it -> weakened(next.apply(it)));
    }

    /// A fact about a successor can be so large that it exhausts every query that it is part of.
    private Term weakened(Term formula) {
        boolean isTooLarge =
                kind == Kind.PROGRESS && SmtLib.canonicalText(formula).length() > MAX_TEXT_LENGTH;
        return isTooLarge ? Terms.TRUE : withoutCounting(formula);
    }

    /// Weakens a fact, because sizes slow down every query.
    static Term withoutCounting(Term formula) {
        return and(
                Values.filter(
                        formula.conjuncts(), it -> !it.anySubterm(term -> term.is(Operator.SIZE))));
    }

    /// Returns a small set of facts from which this one follows, preferably early ones.
    List<Fact> reasons() {
        var candidates =
                available.stream()
                        .sorted(Comparator.comparing(it -> it.kind == Kind.BOUND))
                        .toList();
        return needed(List.of(), candidates, true);
    }

    /// Junker's QuickXplain. The fact must follow from both lists together.
    private List<Fact> needed(List<Fact> kept, List<Fact> candidates, boolean hasNewFacts) {
        if (candidates.isEmpty() || (hasNewFacts && follows.test(kept))) {
            return List.of();
        }
        if (candidates.size() == 1) {
            return candidates;
        }
        var early = candidates.subList(0, candidates.size() / 2);
        var late =
                needed(
                        Values.concat(kept, early),
                        candidates.subList(early.size(), candidates.size()),
                        true);
        return Values.concat(needed(Values.concat(kept, late), early, !late.isEmpty()), late);
    }
}

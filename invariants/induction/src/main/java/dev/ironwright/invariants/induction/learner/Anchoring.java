package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.List;

/// Makes comparisons of data costly, unless they are *anchored* by an equation of ballots.
///
/// In a protocol like Paxos, a lemma that relates the values of different ballots is either false
/// in rare states, or as hard to prove as agreement itself. One such lemma suffices: that about two
/// proposals, one of which can still get a quorum.
record Anchoring(Vocabulary vocabulary, ModelHints hints) {
    /// More than two comparisons, so that an anchor is cheaper than going without one.
    private static final int UNANCHORED_COST = 24;

    /// With this, an anchor in an optional field costs about as much as none. Such a field usually
    /// remembers a vote, which is better traced to the packet that it came from.
    private static final int OPTIONAL_ANCHOR_COST = 16;

    List<Literal> applyTo(List<Literal> literals, Signature signature) {
        var first = signature.variables().getFirst().sort();
        if (first.isPacket()
                && !hints.countedMessages().contains(first)
                && signature.variables().stream().allMatch(it -> it.sort().equals(first))) {
            return literals;
        }
        var anchors =
                Values.filter(
                        literals,
                        it ->
                                it.condition() instanceof Atom atom
                                        && atom.isEquation()
                                        && isBallot(atom.left())
                                        && isBallot(atom.right())
                                        && atom.left().slots() != atom.right().slots());
        var result = new ArrayList<Literal>();
        for (var literal : literals) {
            var condition = literal.condition();
            boolean comparesData =
                    condition.isLocal()
                            && !isEquation(condition)
                            && comparesData(condition.find(Atom.class).getFirst());
            result.add(
                    comparesData
                            ? new Literal(condition, literal.cost() + UNANCHORED_COST)
                            : literal);
            if (comparesData && literal.cost() < 2 * Literal.BASE_COST) {
                for (var anchor :
                        Values.filter(
                                anchors,
                                it ->
                                        (condition.slots() & it.condition().slots())
                                                == it.condition().slots())) {
                    result.add(
                            new Literal(
                                    Condition.all(List.of(anchor.condition(), condition)),
                                    costOf(anchor) + literal.cost()));
                }
            }
        }
        return result;
    }

    private static int costOf(Literal anchor) {
        boolean isGuarded = !((Atom) anchor.condition()).predicate().guards().isEmpty();
        return anchor.cost() + (isGuarded ? OPTIONAL_ANCHOR_COST : 0);
    }

    private boolean isBallot(Expression term) {
        return !term.fieldName().isEmpty()
                && !term.operand(0).isOrdered()
                && Comparisons.hasMeaningfulOrder(term, vocabulary, hints);
    }

    /// An equation of data is a premise, such as that two slots are the same.
    private static boolean isEquation(Condition condition) {
        return condition instanceof Atom atom && atom.isEquation();
    }

    private boolean comparesData(Atom atom) {
        var term = atom.left();
        boolean isData =
                !term.isHost()
                        && !term.isSet()
                        && !term.isMap()
                        && !term.is(Operation.HOST_INDEX)
                        && !Comparisons.hasMeaningfulOrder(term, vocabulary, hints);
        boolean comparesSizes = term.is(Operation.SIZE) && atom.right().is(Operation.SIZE);
        return (isData || comparesSizes)
                && atom.predicate().operands().size() == 2
                && term.slots() != 0
                && atom.right().slots() != 0;
    }
}

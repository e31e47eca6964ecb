package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.protocols.Values;

import java.util.List;
import java.util.Optional;

/// States that no values of the variables satisfy all of the conditions.
///
/// @param variables the components and then the elements, in the order of their slots
public record Lemma(List<Variable> variables, List<Condition> conditions, int cost) {
    /// Returns the condition that a state violates the lemma.
    public Condition violation() {
        return Condition.exists(variables, Condition.all(conditions));
    }

    /// Returns true if a condition reads the position of a variable in its channel.
    public boolean readsPositionOf(Variable packet) {
        return Condition.all(conditions).find(Atom.class).stream()
                .anyMatch(it ->
                        it.predicate().operation().readsOrder()
                                && (it.predicate().slots() >> packet.slot() & 1) != 0);
    }

    /// Returns true if the lemma traces a remembered value to its origin, or relates it to the
    /// packets of collected hosts. In a small state, such lemmas can lead step by step to the first
    /// ballot, but in general that needs an induction.
    public boolean canFormChain() {
        if (conditions.stream()
                .anyMatch(it ->
                        it instanceof Atom atom
                                && atom.truth()
                                && atom.predicate().is(Operation.CONTAINS)
                                && atom.right().isHost()
                                && variables.getFirst().sort().isPacket())) {
            return true;
        }
        var evidence = Condition.all(Values.filter(conditions, it -> !it.isLocal()));
        var atoms = evidence.find(Atom.class);
        boolean isRemembered =
                variables.size() > 1
                        || !variables.getFirst().sort().isPacket()
                        || atoms.stream().anyMatch(it -> !it.predicate().guards().isEmpty());
        boolean isCollected =
                atoms.stream()
                        .anyMatch(it -> it.right().isHost() && it.right().is(Operation.VARIABLE));
        return !atoms.isEmpty()
                && evidence.find(Condition.Quorum.class).isEmpty()
                && isRemembered
                && !isCollected;
    }

    /// Returns one lemma for both, if they differ only in a constant with which they compare.
    public Optional<Lemma> mergedWith(Lemma other) {
        var common = Values.filter(conditions, other.conditions::contains);
        if (!variables.equals(other.variables)
                || conditions.size() != common.size() + 1
                || other.conditions.size() != conditions.size()) {
            return Optional.empty();
        }
        var either =
                Condition.any(
                        Values.filter(
                                Values.concat(conditions, other.conditions),
                                it -> !common.contains(it)));
        var atoms = either.find(Atom.class);
        boolean differInConstant =
                either.isLocal()
                        && atoms.stream()
                                .allMatch(it ->
                                        it.left().equals(atoms.getFirst().left())
                                                && (it.right().is(Operation.CONSTANT)
                                                        || it.predicate()
                                                                .is(Operation.IS_INSTANCE)));
        return differInConstant
                ? Optional.of(new Lemma(variables, Values.append(common, either), cost))
                : Optional.empty();
    }

    @Override
    public String toString() {
        var implication = Implication.of(this);
        return new LemmaComment(implication, new VariableNames(implication)).sentence();
    }
}

package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A lemma as people would state it: premises, and one conclusion.
record Implication(List<Variable> variables, List<Condition> premises, Condition conclusion) {
    static Implication of(Lemma lemma) {
        var conditions = new ArrayList<>(lemma.conditions());
        conditions.sort(Comparator.comparingInt(Implication::rank));
        var conclusion =
                conditions.isEmpty() ? Condition.any(List.of()) : conditions.removeLast().negated();
        return new Implication(lemma.variables(), conditions, conclusion);
    }

    /// The condition with the highest rank is negated, and becomes the conclusion.
    private static int rank(Condition condition) {
        if (!(condition instanceof Atom atom)) {
            return condition.isLocal() ? 8 : 9;
        }
        boolean relatesTwo =
                atom.left().slots() != 0
                        && atom.right().slots() != 0
                        && atom.predicate().operands().size() > 1;
        if (atom.predicate().is(Operation.LESS)) {
            return !relatesTwo ? 2 : atom.truth() ? 6 : 5;
        }
        if (atom.truth()) {
            return relatesTwo ? 0 : 1;
        }
        if (atom.predicate().is(Operation.IS_EMPTY)) {
            return 1;
        }
        return !relatesTwo ? 4 : atom.left().isHost() ? 3 : 7;
    }

    /// Returns the name of the field, if a condition says that two variables agree in it.
    static Optional<String> sharedField(Condition condition) {
        if (condition instanceof Atom atom
                && atom.isEquation()
                && atom.left().slots() != atom.right().slots()) {
            return Optional.of(pathOf(atom.left()))
                    .filter(it -> !it.isEmpty() && it.equals(pathOf(atom.right())));
        }
        return Optional.empty();
    }

    /// Returns the names of the fields that lead to a term, or an empty string.
    static String pathOf(Expression term) {
        if (term.isEnvelopeField()) {
            return switch (term.fieldName()) {
                case "source" -> "sender";
                case "destination" -> "receiver";
                case "message" -> "content";
                default -> term.fieldName();
            };
        }
        if (!term.is(Operation.FIELD) && !term.is(Operation.CONTENT) && !term.is(Operation.SIZE)) {
            return "";
        }
        var owner = term.operand(0);
        var name = term.is(Operation.SIZE) ? "size" : term.fieldName();
        if (owner.isEnvelopeField() || owner.is(Operation.VARIABLE)) {
            return name;
        }
        return pathOf(owner).isEmpty() ? "" : (pathOf(owner) + " " + name).strip();
    }

    /// Returns true if the lemma says that some fields of two components determine another.
    boolean isUniqueness() {
        return variables.size() == 2
                && variables.getLast().isComponent()
                && variables.getFirst().sort().equals(variables.getLast().sort())
                && Values.append(premises, conclusion).stream()
                        .allMatch(it -> sharedField(it).isPresent());
    }

    /// Returns the hosts that a premise identifies as an end of a packet, with that premise.
    Map<Variable, Atom> endpoints() {
        var endpoints = new HashMap<Variable, Atom>();
        for (var premise : premises) {
            if (premise instanceof Atom atom
                    && atom.isEquation()
                    && atom.left().isEnvelopeField()
                    && atom.right().isEnvelopeField()
                    && !atom.left().fieldName().equals("id")
                    && atom.right().fieldName().equals("id")) {
                endpoints.putIfAbsent((Variable) atom.right().operand(0).detail(), atom);
            }
        }
        return endpoints;
    }

    /// Returns the premises that [#endpoints] does not account for.
    List<Condition> otherPremises() {
        return Values.filter(premises, it -> !endpoints().containsValue(it));
    }

    /// Returns the capitalized noun for the values of a variable.
    static String nounOf(Variable variable) {
        return variable.collection()
                .map(it -> {
                    if (!it.observations().keys().roles().isEmpty()) {
                        return "Host";
                    }
                    return it.isList() ? "Index" : it.isMap() ? "Key" : "Element";
                })
                .orElse(variable.sort().type().getSimpleName());
    }
}

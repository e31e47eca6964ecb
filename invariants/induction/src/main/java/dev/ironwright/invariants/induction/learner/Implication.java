package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A lemma as people would state it: premises, and one conclusion.
record Implication(List<Variable> variables, List<Condition> premises, Condition conclusion) {
    static Implication of(Lemma lemma) {
        var conditions = new ArrayList<>(lemma.conditions());
        conditions.sort(Comparator.comparingInt(Implication::rank));
        int evidenceCount = Values.filter(conditions, it -> !it.isLocal()).size();
        int end = Math.max(0, conditions.size() - Math.max(1, evidenceCount));
        var conclusion = Condition.all(conditions.subList(end, conditions.size())).negated();
        return new Implication(lemma.variables(), conditions.subList(0, end), conclusion);
    }

    /// Returns true if the premises imply that the terms of an atom are defined.
    boolean assumesDefined(Atom atom) {
        return atom.predicate().guards().stream().allMatch(this::assumes);
    }

    private boolean assumes(Atom guard) {
        return premises.contains(guard)
                || premises.stream()
                        .anyMatch(it ->
                                it instanceof Atom atom
                                        && atom.predicate().guards().contains(guard));
    }

    private Condition allParts() {
        return Condition.all(Values.append(premises, conclusion));
    }

    /// Returns the variables of the quorums, and then those of the existential quantifiers.
    List<Variable> boundVariables() {
        return Values.concat(
                Values.map(allParts().find(Quorum.class), Quorum::member),
                Values.map(allParts().find(Exists.class), Exists::variable));
    }

    /// Returns the number of records of shared or ghost variables that the lemma reads.
    long globalCount() {
        return Values.concat(variables, boundVariables()).stream()
                .filter(Variable::isGlobal)
                .map(Variable::sort)
                .distinct()
                .count();
    }

    /// Returns the packets that matter only by existing.
    List<Variable> idlePackets() {
        int used =
                Values.concat(variables, boundVariables()).stream()
                        .mapToInt(it -> it.collection().map(Expression::slots).orElse(0))
                        .reduce(allParts().slots(), (a, b) -> a | b);
        return Values.filter(
                variables,
                it -> it.isComponent() && it.sort().isPacket() && (used >> it.slot() & 1) == 0);
    }

    /// Returns true if the Java is one comparison, in which every variable occurs.
    boolean isOneComparison() {
        return premises.isEmpty()
                && conclusion instanceof Atom atom
                && atom.predicate().guards().isEmpty()
                && Integer.bitCount(atom.slots()) == variables.size()
                && variables.stream().allMatch(Variable::isComponent)
                && !isUniqueness();
    }

    /// Returns true if an atom is worded as a negation.
    static boolean isDenial(Atom atom) {
        return !atom.truth() && !atom.predicate().is(Operation.LESS);
    }

    /// Replaces a comparison with `true` or `false` by a test.
    static Atom simplified(Atom atom) {
        if (atom.predicate().is(Operation.EQUALS)
                && atom.right().detail() instanceof Datum datum
                && datum.object() instanceof Boolean value) {
            var test = Atom.of(Operation.IS_TRUE, atom.left());
            return value == atom.truth() ? test : test.opposite();
        }
        return atom;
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

    /// Returns the end of a packet with which a premise identifies a host.
    Optional<Expression> endpointOf(Variable host) {
        for (var premise : premises) {
            if (premise instanceof Atom atom
                    && atom.isEquation()
                    && atom.left().isEnvelopeField()
                    && atom.right().isEnvelopeField()
                    && !atom.left().fieldName().equals("id")
                    && atom.right().fieldName().equals("id")
                    && atom.right().operand(0).detail().equals(host)) {
                return Optional.of(atom.left());
            }
        }
        return Optional.empty();
    }

    /// Returns the capitalized noun for the values of a variable.
    static String nounOf(Variable variable) {
        return variable.collection()
                .map(it -> {
                    if (it.detail() instanceof ValueDomain domain) {
                        return LemmaName.capitalized(domain.variableName());
                    }
                    if (!it.observations().keys().roles().isEmpty()) {
                        return "Host";
                    }
                    if (it.isSet()
                            && Vocabulary.meaningOfParts(it).type() instanceof Class<?> type
                            && !type.getName().startsWith("java.")) {
                        return type == HostId.class ? "Host" : type.getSimpleName();
                    }
                    return it.isList() ? "Index" : it.isMap() ? "Key" : "Element";
                })
                .orElse(variable.sort().type().getSimpleName());
    }
}

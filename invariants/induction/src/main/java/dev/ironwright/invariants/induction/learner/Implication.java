package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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

    /// Returns the same statement, with premises such as "the vote is present" where a reader
    /// would not assume them.
    Implication withStatedGuards() {
        var stated = new LinkedHashSet<Condition>();
        for (var premise : premises) {
            if (premise instanceof Atom atom && isDenial(atom)) {
                stated.addAll(presenceGuardsOf(atom));
            }
            stated.add(premise);
        }
        if (conclusion instanceof Not(Atom atom)) {
            stated.addAll(Values.filter(presenceGuardsOf(atom), it -> !assumes(it)));
            var guarded = new Implication(variables, List.copyOf(stated), atom.opposite());
            if (guarded.assumesDefined(atom)) {
                return guarded;
            }
        }
        return new Implication(variables, List.copyOf(stated), conclusion);
    }

    private static List<Atom> presenceGuardsOf(Atom atom) {
        return Values.filter(atom.predicate().guards(), it -> !it.predicate().is(Operation.LESS));
    }

    private boolean assumes(Atom guard) {
        return premises.contains(guard)
                || premises.stream()
                        .anyMatch(it ->
                                it instanceof Atom atom
                                        && !isDenial(atom)
                                        && atom.predicate().guards().contains(guard));
    }

    /// Returns true if the wording of the premises implies that the terms of an atom are defined.
    boolean assumesDefined(Atom atom) {
        return atom.predicate().guards().stream().allMatch(this::assumes);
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

    /// Returns the operands of "a term is none of these constants", or else an empty list.
    static List<Atom> excludedConstants(Condition condition) {
        var atoms = condition.find(Atom.class);
        boolean matches =
                atoms.size() == condition.split(true).size()
                        && condition.split(true).stream()
                                .allMatch(it ->
                                        it.negated() instanceof Atom atom
                                                && atom.isEquation()
                                                && atom.right().is(Operation.CONSTANT)
                                                && atom.left().equals(atoms.getFirst().left()));
        return matches ? atoms : List.of();
    }

    /// Returns true if the lemma is trivial where the two variables with a noun are the same.
    boolean isTrivialForSame(String noun) {
        int pair =
                variables.stream()
                        .filter(it -> nounOf(it).equals(noun))
                        .mapToInt(it -> 1 << it.slot())
                        .sum();
        return Integer.bitCount(pair) == 2
                && Values.append(premises, conclusion.negated()).stream()
                        .anyMatch(it ->
                                it instanceof Atom atom
                                        && atom.slots() == pair
                                        && isIrreflexive(atom));
    }

    private static boolean isIrreflexive(Atom atom) {
        boolean comparesAlike =
                sharedField(Atom.equal(atom.left(), atom.right())).isPresent()
                        || atom.left().is(Operation.VARIABLE)
                                && atom.right().is(Operation.VARIABLE);
        return comparesAlike
                && atom.predicate().is(atom.truth() ? Operation.LESS : Operation.EQUALS);
    }

    /// Returns the premise that the only two hosts of a lemma differ.
    Optional<Condition> distinctness() {
        boolean hasTwoHosts =
                Values.filter(variables, it -> it.isComponent() && it.sort().isHost()).size() == 2
                        && endpoints().isEmpty();
        return premises.stream()
                .filter(it ->
                        hasTwoHosts
                                && it.negated() instanceof Atom atom
                                && atom.left().isEnvelopeField()
                                && atom.right().isEnvelopeField()
                                && sharedField(atom).equals(Optional.of("id")))
                .findFirst();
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

    /// Returns the premises that [#endpoints] and [#distinctness] do not account for.
    List<Condition> otherPremises() {
        return Values.filter(
                premises,
                it -> !endpoints().containsValue(it) && !distinctness().equals(Optional.of(it)));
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

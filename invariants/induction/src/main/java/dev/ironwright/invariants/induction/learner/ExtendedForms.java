package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The forms that a proof tries once the usual ones have failed. They say that one of several
/// witnesses exists, or range over a collection of the bounds. Many such lemmas hold by accident in
/// small instances, so they would mislead a search that does not need them.
record ExtendedForms(List<ValueDomain> domains, Vocabulary vocabulary, ModelHints hints) {
    /// Four variables leave room for six comparisons below this cost.
    static final int COST_LIMIT = 82;

    private static final int WITNESS_COST = 17;
    private static final int VALUE_COST = 4;
    private static final int PAIRED_COMPARISONS = 24;

    /// The extra cost of what often holds by accident: an order or a denial that some witness
    /// satisfies, or a second packet of the subject's type.
    private static final int WEAK_COST = 20;

    /// Returns the signatures, cheapest first.
    List<Signature> signatures() {
        var usual = Signature.allOf(vocabulary, hints, true);
        var all = new ArrayList<>(usual);
        var singles = Values.filter(usual, it -> it.variables().size() == 1);
        for (var domain : domains) {
            var values = Optional.of(domain.asSet(vocabulary.kinds()));
            // Every variable has a sort, which must have members for the signature to be tried.
            vocabulary.sorts().stream()
                    .filter(it -> !it.isPacket())
                    .findFirst()
                    .map(it -> List.of(new Variable(0, it, values)))
                    .ifPresent(it -> all.add(new Signature(it, List.of(), VALUE_COST)));
            for (var single : singles) {
                var owner = single.variables().getFirst();
                var value = new Variable(1, owner.sort(), values);
                var key = vocabulary.fieldsOf(value).getFirst();
                if (vocabulary.fieldsOf(owner).stream()
                        .anyMatch(it -> Vocabulary.isKeyOf(it, key))) {
                    all.add(new Signature(List.of(owner, value), List.of(), 2 * VALUE_COST));
                }
            }
        }
        all.sort(Comparator.comparingInt(Signature::cost));
        return all;
    }

    /// Returns true if the lemmas of a signature may have witnesses.
    static boolean hasWitnesses(Signature signature) {
        var subjects = Values.filter(signature.components(), it -> !it.sort().isSingle());
        return signature.variables().size() <= 2 && subjects.size() <= 1;
    }

    /// Returns the literals that no host, packet or element satisfies up to two comparisons. They
    /// mention the element of a signature that has one.
    List<Literal> literalsOf(Signature signature) {
        var last = signature.variables().getLast();
        var literals = new ArrayList<Literal>();
        for (var witness : witnessesOf(signature)) {
            var terms = vocabulary.termsOf(Values.append(signature.variables(), witness));
            var conditions =
                    WitnessConditions.on(
                            witness, Comparisons.of(terms, vocabulary, hints), PAIRED_COMPARISONS);
            boolean isPeer =
                    witness.sort().isPacket()
                            && witness.isComponent()
                            && witness.sort().equals(signature.variables().getFirst().sort());
            // A comparison already says that a collection has some element.
            for (var body : witness.isComponent() ? conditions : Values.tail(conditions)) {
                if (last.isComponent() || (body.condition().slots() >> last.slot() & 1) != 0) {
                    var isAbsent = new Not(new Exists(witness, body.condition()));
                    literals.add(new Literal(isAbsent, costOf(body) + (isPeer ? WEAK_COST : 0)));
                }
            }
        }
        return literals;
    }

    /// Returns the literals that a list in the bounds has, or lacks, the value of a term.
    List<Literal> membershipsOf(List<Expression> terms) {
        var literals = new ArrayList<Literal>();
        for (var list : Values.filter(vocabulary.boundTerms(), Expression::isList)) {
            var element = Vocabulary.meaningOfParts(list);
            for (var term : Values.filter(terms, it -> Vocabulary.fits(it, element))) {
                var isListed = Atom.of(Operation.IN_LIST, list, term);
                literals.add(new Literal(isListed, Literal.BASE_COST + 2));
                literals.add(new Literal(isListed.opposite(), Literal.BASE_COST + 2));
            }
        }
        return literals;
    }

    private static int costOf(Literal body) {
        var weakAtoms =
                Values.filter(
                        body.condition().find(Atom.class),
                        it -> !it.truth() || it.predicate().is(Operation.LESS));
        return WITNESS_COST + body.cost() + WEAK_COST * weakAtoms.size();
    }

    private List<Variable> witnessesOf(Signature signature) {
        var witnesses = new ArrayList<Variable>();
        if (hasWitnesses(signature)) {
            Values.filter(vocabulary.sorts(), it -> !it.isSingle())
                    .forEach(it -> witnesses.add(new Variable(Variable.WITNESS, it)));
        }
        for (var owner :
                signature.variables().size() <= 2 ? signature.components() : List.<Variable>of()) {
            for (var field : vocabulary.fieldsOf(owner)) {
                if (field.isCollection() && field.guards().isEmpty()) {
                    witnesses.add(new Variable(Variable.WITNESS, owner.sort(), Optional.of(field)));
                }
            }
        }
        return witnesses;
    }
}

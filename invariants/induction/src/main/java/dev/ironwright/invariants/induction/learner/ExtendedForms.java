package dev.ironwright.invariants.induction.learner;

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

    /// Returns the literals that no host, packet or element satisfies up to two comparisons.
    List<Literal> literalsOf(Signature signature) {
        var literals = new ArrayList<Literal>();
        for (var witness : witnessesOf(signature)) {
            var terms = vocabulary.termsOf(Values.append(signature.variables(), witness));
            var conditions =
                    WitnessConditions.on(witness, Comparisons.of(terms, vocabulary, hints));
            // A comparison already says that a collection has some element.
            for (var body : witness.isComponent() ? conditions : Values.tail(conditions)) {
                var isAbsent = new Not(new Exists(witness, body.condition()));
                literals.add(new Literal(isAbsent, WITNESS_COST + body.cost()));
            }
        }
        return literals;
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

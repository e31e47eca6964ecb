package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The conditions that a majority of a stored set of hosts has some property.
record StoredQuorums(Vocabulary vocabulary, ModelHints hints) {

    /// Returns true if some component stores a set whose majorities are quorums of these
    /// hosts.
    boolean existFor(Variable member) {
        return vocabulary.sorts().stream()
                .anyMatch(it -> !setsOf(new Variable(Variable.OWNER, it), member).isEmpty());
    }

    /// Returns a condition for each set that a subject stores. If it has none, the set is
    /// that of the shared variables, of a single host, or of the sender of the subject.
    List<Condition> of(List<Variable> subject, Variable member, Condition body) {
        var quorums = new ArrayList<Condition>();
        subject.forEach(it -> quorums.addAll(majoritiesOf(it, member, body)));
        if (!quorums.isEmpty() || hints.configurationFields().isEmpty()) {
            return quorums;
        }
        var sender = vocabulary.hostOf(subject.getFirst());
        for (var sort : Values.filter(vocabulary.sorts(), it -> !it.isPacket())) {
            var owner = new Variable(Variable.OWNER, sort);
            var id = vocabulary.hostOf(owner);
            for (var quorum : majoritiesOf(owner, member, body)) {
                if (sort.isSingle()) {
                    quorums.add(new Exists(owner, quorum));
                } else if (sender.isComparableWith(id)) {
                    quorums.add(
                            new Exists(
                                    owner, Condition.all(List.of(Atom.equal(id, sender), quorum))));
                }
            }
        }
        return quorums;
    }

    private List<Condition> majoritiesOf(Variable owner, Variable member, Condition body) {
        return Values.map(
                setsOf(owner, member),
                set -> {
                    var isMember = Atom.of(Operation.CONTAINS, set, vocabulary.hostOf(member));
                    return new Quorum(
                            member,
                            Optional.of(Threshold.majorityOf(set)),
                            Condition.all(List.of(isMember, body)));
                });
    }

    private List<Expression> setsOf(Variable owner, Variable member) {
        return Values.filter(
                vocabulary.fieldsOf(owner),
                it ->
                        hints.isConfiguration(it)
                                && Vocabulary.isKeyOf(it, vocabulary.hostOf(member)));
    }
}

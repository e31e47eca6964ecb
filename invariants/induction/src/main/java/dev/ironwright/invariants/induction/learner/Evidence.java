package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.invariants.induction.learner.WitnessPatterns.WitnessPattern;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The literals that relate a subject to the whole state. There are four forms:
///
/// - provenance: a matching packet was sent, or a matching host or element exists;
/// - certificate: a quorum sent matching packets, for the subject or for some matching packet;
/// - progress: a quorum has reached a lasting condition, such as a number of the subject;
/// - possibility: a quorum has sent matching packets, or still can.
final class Evidence {
    private static final int CERTIFICATE_COST = 14;
    private static final int POSSIBILITY_COST = 14;
    private static final int PROVENANCE_COST = 20;
    private static final int PROGRESS_COST = 21;

    /// The extra cost of evidence for a vote, which is usually a detour, and of other rare forms.
    private static final int RARE = 12;

    /// A condition that a quorum's member has voted for a subject.
    private record Vote(
            Variable member, Sort message, WitnessPattern pattern, Condition condition, int cost) {}

    private final Vocabulary vocabulary;
    private final ModelHints hints;
    private final StoredQuorums storedQuorums;
    private final List<Variable> members;
    private final Map<List<Variable>, Subject> subjects = new HashMap<>();
    private final Map<Subject, List<Vote>> votes = new HashMap<>();
    private final Map<Subject, List<Literal>> possibilities = new HashMap<>();

    Evidence(Vocabulary vocabulary, ModelHints hints) {
        this.vocabulary = vocabulary;
        this.hints = hints;
        storedQuorums = new StoredQuorums(vocabulary, hints);
        members =
                vocabulary.sorts().stream()
                        .filter(it -> it.isHost() && !it.isSingle())
                        .map(it -> new Variable(Variable.MEMBER, it))
                        .toList();
    }

    private Subject subjectOf(List<Variable> variables) {
        return subjects.computeIfAbsent(variables, _ -> new Subject(variables, vocabulary));
    }

    List<Literal> literalsOf(Signature signature) {
        var components = signature.components();
        var literals = new ArrayList<Literal>();
        // The shared or ghost variables may complete what a host knows.
        boolean isOneSubject =
                components.size() == 1
                        || signature.variables().size() == 2
                                && components.getFirst().sort().isHost()
                                && components.getLast().sort().kind() == Sort.Kind.VARIABLES;
        if (isOneSubject) {
            literals.addAll(conclusionsAbout(signature.variables()));
        }
        if (components.size() == 2) {
            components.forEach(it -> literals.addAll(possibilitiesOf(it)));
        }
        return literals;
    }

    /// Returns true if hosts stop voting for some packets once they have passed their ballots.
    boolean hasBallots() {
        return vocabulary.sorts().stream()
                .anyMatch(it ->
                        it.isPacket()
                                && !hints.countedMessages().contains(it)
                                && !possibilitiesOf(new Variable(0, it)).isEmpty());
    }

    /// Returns the literals that a subject lacks evidence.
    List<Literal> conclusionsAbout(List<Variable> variables) {
        var subject = subjectOf(variables);
        var conclusions = new ArrayList<Literal>();
        if (variables.size() == 1 || !vocabulary.hostOf(variables.getLast()).isHost()) {
            int cost =
                    CERTIFICATE_COST
                            + (hints.countedMessages().contains(subject.sort()) ? RARE : 0);
            for (var vote :
                    Values.filter(
                            votesFor(subject),
                            it -> !it.pattern.isBehind() && !it.message.equals(subject.sort()))) {
                conclusions.addAll(quorums(subject, vote.member, vote.condition, cost + vote.cost));
            }
            members.forEach(it -> conclusions.addAll(progress(subject, it)));
        }
        for (var witness : witnesses()) {
            if (!witness.getFirst().sort().equals(subject.sort()) || !subject.sort().isPacket()) {
                conclusions.addAll(provenance(subject, witness));
            }
        }
        int lastSlot = 1 << variables.getLast().slot();
        return conclusions.stream()
                .filter(it -> variables.size() == 1 || (it.condition().slots() & lastSlot) != 0)
                .map(it -> new Literal(it.condition().negated(), it.cost()))
                .toList();
    }

    private List<List<Variable>> witnesses() {
        var witnesses = new ArrayList<List<Variable>>();
        for (var sort : vocabulary.sorts()) {
            var owner = new Variable(Variable.WITNESS, sort);
            if (!sort.isSingle()) {
                witnesses.add(List.of(owner));
                continue;
            }
            for (var set : Values.filter(vocabulary.fieldsOf(owner), Expression::isSet)) {
                var element = new Variable(Variable.WITNESS + 1, sort, Optional.of(set));
                if (vocabulary.fieldsOf(element).size() > 1) {
                    witnesses.add(List.of(owner, element));
                }
            }
        }
        return witnesses;
    }

    private List<Literal> provenance(Subject subject, List<Variable> witness) {
        var sort = witness.getFirst().sort();
        var literals = new ArrayList<Literal>();
        for (var pattern : new WitnessPatterns(vocabulary, hints, subject, witness).find()) {
            var conditions = pattern.conditions();
            int cost =
                    PROVENANCE_COST
                            + 3 * pattern.cost()
                            - (pattern.order().isPresent() ? RARE : 0)
                            + (sort.isHost()
                                            || hints.countedMessages().isEmpty()
                                                    && !subject.sort().isPacket()
                                    ? 2 * RARE
                                    : 0);
            // The senders that a host has collected are the usual start of a certificate.
            boolean isCollected =
                    pattern.equations().stream()
                            .anyMatch(it ->
                                    it.left().fieldName().equals("source")
                                            && it.right().is(Operation.VARIABLE));
            literals.add(
                    new Literal(
                            Condition.exists(witness, Condition.all(conditions)),
                            isCollected ? CERTIFICATE_COST + pattern.cost() : cost));
            boolean carriesData =
                    Condition.all(conditions).find(Atom.class).stream()
                            .anyMatch(it -> !it.left().isHost());
            if (!sort.isPacket()
                    || pattern.freeCount() == 0
                    || !carriesData
                    || isCollected
                    || hints.countedMessages().contains(sort)) {
                continue;
            }
            for (var vote :
                    Values.filter(
                            votesFor(subjectOf(witness)),
                            it -> it.pattern.freeCount() == 0 && it.pattern.order().isEmpty())) {
                for (var quorum :
                        quorums(
                                subjectOf(witness),
                                vote.member,
                                vote.condition,
                                CERTIFICATE_COST
                                        - 1
                                        + pattern.cost()
                                        + 4 * (pattern.freeCount() - 1))) {
                    // A certificate that every such packet has is better stated by a lemma of its
                    // own.
                    if (subjectOf(witness).examples().stream()
                            .allMatch(it -> it.satisfies(quorum.condition()))) {
                        continue;
                    }
                    var body = Condition.all(Values.append(conditions, quorum.condition()));
                    literals.add(new Literal(Condition.exists(witness, body), quorum.cost()));
                }
            }
        }
        return literals;
    }

    private List<Literal> quorums(Subject subject, Variable member, Condition body, int cost) {
        var quorums = new ArrayList<Literal>();
        for (var threshold : hints.thresholdsOf(member.sort())) {
            quorums.add(
                    new Literal(
                            new Quorum(member, Optional.of(threshold), body),
                            cost + quorums.size()));
        }
        for (var quorum : storedQuorums.of(subject.variables(), member, body)) {
            quorums.add(new Literal(quorum, cost + quorums.size()));
        }
        return quorums.isEmpty()
                ? List.of(new Literal(new Quorum(member, Optional.empty(), body), cost))
                : quorums;
    }

    private boolean hasQuorums(Variable member) {
        return !hints.thresholdsOf(member.sort()).isEmpty() || storedQuorums.existFor(member);
    }

    private List<Vote> votesFor(Subject subject) {
        return votes.computeIfAbsent(
                subject,
                _ -> {
                    var result = new ArrayList<Vote>();
                    for (var member : members) {
                        Values.filter(vocabulary.sorts(), hints.countedMessages()::contains)
                                .forEach(it -> result.addAll(votesFor(subject, member, it)));
                    }
                    return result;
                });
    }

    private List<Vote> votesFor(Subject subject, Variable member, Sort message) {
        var packet = new Variable(Variable.VOTE, message);
        var id = vocabulary.hostOf(member);
        var source = vocabulary.hostOf(packet);
        if (!source.isComparableWith(id)) {
            return List.of();
        }
        // A host may count itself without a packet.
        var collector =
                vocabulary
                        .fieldsOf(subject.variables().getFirst())
                        .get(hints.countedMessages().contains(subject.sort()) ? 1 : 0);
        boolean countsItself =
                collector.isComparableWith(id)
                        && vocabulary.fieldsOf(packet).get(1).isComparableWith(id)
                        && source.operand(0).observations().values().stream()
                                .noneMatch(it -> it.part(0).equals(it.part(1)));
        var result = new ArrayList<Vote>();
        for (var pattern :
                new WitnessPatterns(vocabulary, hints, subject, List.of(packet)).find()) {
            Condition hasSent =
                    new Exists(
                            packet,
                            Condition.all(
                                    Values.prepend(Atom.equal(source, id), pattern.conditions())));
            var condition =
                    countsItself && !pattern.isBehind()
                            ? Condition.any(List.of(Atom.equal(id, collector), hasSent))
                            : hasSent;
            result.add(new Vote(member, message, pattern, condition, pattern.cost()));
        }
        return result;
    }

    private List<Literal> progress(Subject subject, Variable member) {
        if (!hasQuorums(member)) {
            return List.of();
        }
        var terms = vocabulary.termsOf(Values.append(subject.variables(), member));
        var literals = new ArrayList<Literal>();
        for (var literal : Comparisons.of(terms, vocabulary, hints)) {
            if (literal.cost() <= Literal.BASE_COST + 6
                    && literal.condition() instanceof Atom atom
                    && isProgress(atom)
                    && subject.isLasting(member, atom)) {
                int cost =
                        PROGRESS_COST
                                + (atom.predicate().is(Operation.LESS)
                                                && !atom.left().is(Operation.SIZE)
                                        ? 0
                                        : hasBallots() ? 2 * RARE : 3)
                                + (atom.slots() == 1 << Variable.MEMBER ? RARE : 0);
                literals.addAll(quorums(subject, member, atom, cost));
                // A member has reached a number, and has never reported a lower one.
                for (var vote :
                        Values.filter(
                                votesFor(subject),
                                it -> it.member.equals(member) && it.pattern.isBehind())) {
                    var both = Condition.all(List.of(atom, vote.condition.negated()));
                    if (vote.pattern.order().orElseThrow().right().equals(atom.right())
                            && subject.isLasting(member, both)) {
                        literals.addAll(
                                quorums(
                                        subject,
                                        member,
                                        both,
                                        cost + vote.cost + (hasBallots() ? RARE : 0)));
                    }
                }
            }
        }
        return literals;
    }

    private static boolean isProgress(Atom atom) {
        return atom.slots() >> Variable.MEMBER != 0
                && (atom.truth() || atom.predicate().is(Operation.LESS));
    }

    /// Returns the literals that a quorum has voted for a component, or still can.
    private List<Literal> possibilitiesOf(Variable component) {
        return possibilities.computeIfAbsent(
                subjectOf(List.of(component)),
                subject -> {
                    var literals = new ArrayList<Literal>();
                    for (var vote : votesFor(subject)) {
                        if (vote.pattern.freeCount() <= 1
                                && !vote.pattern.isBehind()
                                && !vote.message.equals(subject.sort())
                                && hasQuorums(vote.member)) {
                            literals.addAll(possibilitiesOf(subject, vote));
                        }
                    }
                    return literals;
                });
    }

    private List<Literal> possibilitiesOf(Subject subject, Vote vote) {
        var literals = new ArrayList<Literal>();
        for (var field : vocabulary.termsOf(Values.append(subject.variables(), vote.member))) {
            for (var term : Values.map(vote.pattern.equations(), Atom::right)) {
                if (field.slots() >> Variable.MEMBER != 0
                        && field.isOrdered()
                        && !field.is(Operation.SIZE)
                        && field.isComparableWith(term)) {
                    var hasPassed = Atom.less(term, field);
                    var mayVote = Condition.any(List.of(hasPassed.negated(), vote.condition));
                    if (subject.isLasting(vote.member, hasPassed)
                            && subject.isLasting(vote.member, mayVote.negated())) {
                        int cost =
                                POSSIBILITY_COST
                                        + vote.cost
                                        + (term.guards().isEmpty() ? 0 : RARE)
                                        + (field.guards().isEmpty() ? 0 : 4)
                                        + (subject.sort().isPacket() ? 0 : 8)
                                        + (hints.countedMessages().contains(subject.sort())
                                                ? RARE
                                                : 0);
                        literals.addAll(quorums(subject, vote.member, mayVote, cost));
                    }
                }
            }
        }
        return literals;
    }
}

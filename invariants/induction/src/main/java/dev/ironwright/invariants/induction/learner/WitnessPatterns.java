package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The ways in which a witness, usually a packet, can match a subject.
final class WitnessPatterns {
    private static final int MAX_PATTERNS = 300;

    /// Conditions that have a field of the witness on the left, and a term on the right.
    ///
    /// @param order a further condition, which compares by order
    /// @param freeCount the number of the witness's data fields without an equation
    /// @param matches the pairs of an example and a witness that satisfy the conditions
    record WitnessPattern(
            List<Atom> equations, Optional<Atom> order, int freeCount, BitSet matches) {
        List<Condition> conditions() {
            return Stream.<Condition>concat(equations.stream(), order.stream()).toList();
        }

        int cost() {
            return Math.clamp(3 + 2L * freeCount - equations.size(), 0, 6)
                    + (order.isPresent() ? 10 : 0);
        }

        boolean uses(Expression term) {
            var whole = term.is(Operation.SIZE) ? term.operand(0) : term;
            return equations.stream()
                    .anyMatch(it ->
                            it.predicate().operands().contains(term)
                                    || it.predicate().operands().contains(whole));
        }

        /// Returns true if the order says that the witness is strictly behind the subject.
        boolean isBehind() {
            return order.filter(it -> it.truth() && it.predicate().is(Operation.LESS)).isPresent();
        }
    }

    private final Vocabulary vocabulary;
    private final ModelHints hints;
    private final Subject subject;
    private final Variable witness;
    private final List<Subject.Example> pairs = new ArrayList<>();

    /// For each pair, a number for its example and, if the witness is a vote, for its sender.
    private final List<Integer> groups = new ArrayList<>();

    WitnessPatterns(
            Vocabulary vocabulary, ModelHints hints, Subject subject, List<Variable> witnesses) {
        this.vocabulary = vocabulary;
        this.hints = hints;
        this.subject = subject;
        witness = witnesses.getLast();
        int count = subject.examples().size();
        for (int i = 0; i < count; i++) {
            for (var pair : subject.examples().get(i).with(witnesses)) {
                pairs.add(pair);
                groups.add(
                        isVote()
                                ? i + count * (int) pair.tuple()[Variable.VOTE].part(0).number
                                : i);
            }
        }
    }

    private boolean isVote() {
        return witness.slot() == Variable.VOTE;
    }

    /// Returns the patterns that match in some example. Of those that always agree, it keeps the
    /// most informative.
    List<WitnessPattern> find() {
        var fields = Values.filter(vocabulary.fieldsOf(witness), this::isMatched);
        var data = Values.filter(fields, it -> !it.isEnvelopeField());
        var all = new BitSet();
        all.set(0, pairs.size());
        int dataCount = Values.filter(data, WitnessPatterns::countsAsData).size();
        var patterns =
                new ArrayList<>(
                        List.of(new WitnessPattern(List.of(), Optional.empty(), dataCount, all)));
        for (var field : Values.concat(data, Values.filter(fields, Expression::isEnvelopeField))) {
            for (var term : partnersOf(field)) {
                patterns.addAll(extended(patterns, field, term, Atom.equal(field, term)));
            }
        }
        var exact = List.copyOf(patterns);
        for (var field : data) {
            for (var term : partnersOf(field)) {
                ordersOf(field, term)
                        .forEach(it -> patterns.addAll(extended(exact, field, term, it)));
            }
        }
        return Values.filter(
                withoutDominated(patterns), it -> dataCount == 0 || !it.conditions().isEmpty());
    }

    private static boolean countsAsData(Expression field) {
        return !field.isEnvelopeField() && !field.is(Operation.SIZE) && field.guards().isEmpty();
    }

    private boolean isMatched(Expression field) {
        if (field.isEnvelopeField() && field.isHost()) {
            boolean isFree =
                    field.fieldName().equals("source")
                            ? isVote()
                            : hints.broadcastMessages().contains(witness.sort());
            return !isFree && !vocabulary.isFixedHost(field);
        }
        boolean isWhole =
                field.isRecord() && !field.isOrdered() || field.rawType() == Optional.class;
        boolean isPart = field.is(Operation.FIELD) && field.operand(0).isOrdered();
        boolean isOptional =
                field.guards().stream().anyMatch(it -> it.predicate().is(Operation.IS_PRESENT));
        return !isWhole && !isPart && !(isOptional && witness.sort().isPacket());
    }

    private List<Expression> partnersOf(Expression field) {
        if (field.rawType() == boolean.class) {
            return Values.map(List.of(true, false), vocabulary::constant);
        }
        var partners =
                new ArrayList<>(
                        Values.filter(
                                subject.terms(),
                                it -> !it.is(Operation.CALL) && field.isComparableWith(it)));
        if (hints.broadcastMessages().contains(subject.sort())) {
            partners.removeIf(it -> it.isEnvelopeField() && it.fieldName().equals("destination"));
        }
        if (field.rawType().isEnum() && partners.isEmpty()) {
            List.of(field.rawType().getEnumConstants())
                    .forEach(it -> partners.add(vocabulary.constant(it)));
        }
        return partners;
    }

    private List<Atom> ordersOf(Expression field, Expression term) {
        if (field.isList()) {
            return List.of(Atom.of(Operation.IS_PREFIX, term, field));
        }
        if (!Comparisons.hasMeaningfulOrder(field, vocabulary, hints)) {
            return List.of();
        }
        return isVote()
                ? List.of(
                        Atom.atLeast(field, term),
                        Atom.atLeast(term, field),
                        Atom.less(field, term))
                : List.of(Atom.atLeast(field, term), Atom.atLeast(term, field));
    }

    private List<WitnessPattern> extended(
            List<WitnessPattern> patterns, Expression field, Expression term, Atom atom) {
        var truth = Subject.truthOf(atom, pairs);
        var result = new ArrayList<WitnessPattern>();
        for (var pattern : patterns) {
            if (!pattern.uses(field)
                    && (term.slots() == 0 || !pattern.uses(term))
                    && truth.intersects(pattern.matches)
                    && patterns.size() + result.size() < MAX_PATTERNS) {
                var matches = (BitSet) truth.clone();
                matches.and(pattern.matches);
                result.add(
                        atom.isEquation()
                                ? new WitnessPattern(
                                        Values.append(pattern.equations, atom),
                                        Optional.empty(),
                                        pattern.freeCount - (countsAsData(field) ? 1 : 0),
                                        matches)
                                : new WitnessPattern(
                                        pattern.equations,
                                        Optional.of(atom),
                                        pattern.freeCount,
                                        matches));
            }
        }
        return result;
    }

    private List<WitnessPattern> withoutDominated(List<WitnessPattern> patterns) {
        var mostInformativeFirst =
                Comparator.<WitnessPattern, Boolean>comparing(it -> it.order.isPresent())
                        .thenComparingInt(it -> it.freeCount)
                        .thenComparingInt(it -> -it.equations.size());
        var keptByGroups = new LinkedHashMap<BitSet, List<WitnessPattern>>();
        for (var pattern : patterns.stream().sorted(mostInformativeFirst).toList()) {
            var matched = new BitSet();
            pattern.matches.stream().forEach(i -> matched.set(groups.get(i)));
            var kept = keptByGroups.computeIfAbsent(matched, _ -> new ArrayList<>());
            if (kept.stream().noneMatch(it -> it.matches.stream().allMatch(pattern.matches::get))) {
                kept.add(pattern);
            }
        }
        return keptByGroups.values().stream().flatMap(List::stream).toList();
    }
}

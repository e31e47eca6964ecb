package dev.ironwright.invariants.induction.learner;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;

import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The literals that compare terms. Each cost here is added to that of an ordinary comparison.
final class Comparisons {
    /// The cost of a comparison that often holds by accident in small instances.
    private static final int UNLIKELY = 20;

    /// The cost of adding a duration to a tick.
    private static final int SHIFTED = 3;

    private static final int LAST_RESORT = 32;
    private static final int MAX_STRING_CONSTANTS = 8;

    private final Vocabulary vocabulary;
    private final ModelHints hints;
    private final List<Expression> bounds;
    private final List<Literal> literals = new ArrayList<>();

    private Comparisons(Vocabulary vocabulary, ModelHints hints) {
        this.vocabulary = vocabulary;
        this.hints = hints;
        bounds = vocabulary.boundTerms();
    }

    static List<Literal> of(List<Expression> terms, Vocabulary vocabulary, ModelHints hints) {
        var comparisons = new Comparisons(vocabulary, hints);
        for (int i = 0; i < terms.size(); i++) {
            var term = terms.get(i);
            comparisons.addTests(term);
            for (var other : terms.subList(i + 1, terms.size())) {
                comparisons.addComparisons(term, other);
                comparisons.addRelations(term, other);
                comparisons.addRelations(other, term);
            }
        }
        comparisons.addRingOrders(terms);
        Values.filter(
                        comparisons.bounds,
                        it -> it.rawType() == boolean.class || it.rawType().isEnum())
                .forEach(comparisons::addTests);
        Work.FORMULA_NODE.charge(comparisons.literals.size());
        return comparisons.literals;
    }

    private void add(Condition condition, int cost) {
        var atom = (Atom) (condition instanceof Not(var operand) ? operand : condition);
        int total = Literal.BASE_COST + cost;
        for (var operand : atom.predicate().operands()) {
            total += operand.is(Operation.CALL) ? 2 : 0;
        }
        literals.add(new Literal(condition, total));
    }

    /// Adds an atom and its opposite and, if they can be undefined, the negations of both.
    private void addBoth(Atom atom, int costIfTrue, int costIfFalse) {
        boolean isPartial = !atom.predicate().guards().isEmpty();
        add(atom, costIfTrue + (isPartial ? 1 : 0));
        add(atom.opposite(), costIfFalse + (isPartial ? 1 : 0));
        if (isPartial) {
            int cost = Integer.bitCount(atom.predicate().slots()) == 1 ? 3 : 0;
            add(new Not(atom.opposite()), costIfTrue + cost);
            add(new Not(atom), costIfFalse + cost);
        }
    }

    /// Returns false for mere data, such as proposed values, whose order gives accidental lemmas.
    static boolean hasMeaningfulOrder(Expression term, Vocabulary vocabulary, ModelHints hints) {
        if (!term.isNumber()) {
            return term.isOrdered();
        }
        return vocabulary.allowsAnyJava()
                || term.kind().isCounter()
                || term.kind().isOrdered()
                || term.is(Operation.SIZE)
                || hints.orderedFields().stream()
                        .flatMap(name -> {
                            var kind = vocabulary.kinds().ofMember(name.replace(".length", ""));
                            return name.endsWith(".length")
                                    ? Stream.of(kind.key())
                                    : Stream.of(kind, kind.element());
                        })
                        .anyMatch(term.kind()::isSameAs);
    }

    private int costOfOrder(Expression term) {
        return hasMeaningfulOrder(term, vocabulary, hints) ? 0 : UNLIKELY;
    }

    private static boolean hasRole(Expression term, Set<String> roles) {
        return term.isHost()
                && term.observations().roles().size() == 1
                && roles.containsAll(term.observations().roles());
    }

    private void addTests(Expression term) {
        var type = term.rawType();
        if (type == boolean.class) {
            addBoth(Atom.of(Operation.IS_TRUE, term), 0, 0);
        } else if (type == Optional.class) {
            addBoth(Atom.of(Operation.IS_PRESENT, term), 0, 2);
        } else if (type.isEnum()) {
            int cost = vocabulary.isParameterType(type) && hints.hasQuorums() ? 14 : 0;
            List.of(type.getEnumConstants())
                    .forEach(it ->
                            addBoth(Atom.equal(term, vocabulary.constant(it)), cost + 1, cost));
        } else if (type == String.class) {
            term.observations().values().stream()
                    .limit(MAX_STRING_CONSTANTS)
                    .forEach(it ->
                            addBoth(Atom.equal(term, vocabulary.constant(it.object())), 7, 6));
        } else if (term.isCollection()) {
            addBoth(Atom.of(Operation.IS_EMPTY, term), 2, 2);
            addQuorumTests(term);
        } else if (term.isNumber()) {
            addNumberTests(term);
        } else if (hasRole(term, hints.orderedRoles())) {
            var index = vocabulary.indexOf(term);
            int cost = hints.moduli().isEmpty() ? 8 : UNLIKELY;
            addBoth(Atom.equal(index, vocabulary.constant(0)), cost, cost);
            for (var limit : Values.filter(bounds, index::isComparableWith)) {
                addBoth(Atom.less(index, limit), 8, 8);
                addBoth(Atom.less(successorOf(index), limit), UNLIKELY, UNLIKELY);
            }
        }
        Vocabulary.variantsOf(term).forEach(it -> addBoth(Atom.isInstance(term, it), 1, 0));
    }

    private void addNumberTests(Expression term) {
        int cost = costOfOrder(term);
        var zero = vocabulary.constant(0);
        if (!term.is(Operation.SIZE)) {
            addBoth(Atom.less(term, vocabulary.constant(1)), 5 + cost, 5 + cost);
            addBoth(Atom.less(term, zero), 6 + cost, 6 + cost);
            if (cost > 0) {
                addBoth(Atom.equal(term, zero), UNLIKELY, UNLIKELY - 4);
            }
        }
        add(Atom.atLeast(term, vocabulary.constant(2)), LAST_RESORT);
        for (var limit : Values.filter(bounds, term::isComparableWith)) {
            addBoth(Atom.less(limit, term), LAST_RESORT + 4, LAST_RESORT + 8);
            addBoth(Atom.less(term, limit), LAST_RESORT + 8, LAST_RESORT + 8);
        }
    }

    private void addQuorumTests(Expression collection) {
        for (var role :
                Values.filter(
                        vocabulary.sorts(),
                        it ->
                                it.isHost()
                                        && collection
                                                .observations()
                                                .keys()
                                                .roles()
                                                .contains(it.roleName()))) {
            for (var threshold : hints.thresholdsOf(role)) {
                var size = Vocabulary.sizeOf(collection);
                var count =
                        threshold.factor() == 1
                                ? size
                                : vocabulary
                                        .constant(threshold.factor())
                                        .apply(Operation.TIMES, size);
                addBoth(
                        threshold.isStrict()
                                ? Atom.less(threshold.limit(), count)
                                : Atom.atLeast(count, threshold.limit()),
                        6,
                        2);
            }
        }
    }

    private Expression successorOf(Expression term) {
        return term.apply(Operation.PLUS, vocabulary.constant(1));
    }

    /// Adds the literals that relate terms of different kinds.
    private void addRelations(Expression a, Expression b) {
        if (!a.isList() && Vocabulary.isKeyOf(a, b) && !Vocabulary.rangesOver(b, a)) {
            addBoth(Atom.of(Operation.CONTAINS, a, b), 0, 0);
        }
        if (hints.isConfiguration(a) && !hints.isConfiguration(b) && a.isComparableWith(b)) {
            var count = vocabulary.constant(2).apply(Operation.TIMES, Vocabulary.sizeOf(b));
            addBoth(Atom.less(Vocabulary.sizeOf(a), count), 6, 2);
        }
        if (a.isHost() && a.observations().roles().size() == 1 && b.isNumber()) {
            var index = vocabulary.indexOf(a);
            var modulus = hints.moduli().get(Iterables.getOnlyElement(a.observations().roles()));
            if (modulus != null && a.slots() == b.slots()) {
                addBoth(
                        Atom.equal(b.apply(Operation.MODULO, modulus), index),
                        6 + costOfOrder(b),
                        2 + costOfOrder(b));
            } else if (modulus == null && index.isComparableWith(b)) {
                addBoth(Atom.equal(b, index), a.slots() == b.slots() ? UNLIKELY : 4, 2);
                add(Atom.equal(b, successorOf(index)).opposite(), 6);
            }
        }
        // Counters may grow in step, although the model never compares them.
        if (b.isNumber() && b.kind().isCounter() && !a.isComparableWith(b)) {
            if (a.isSet() || a.isMap()) {
                add(Atom.equal(Vocabulary.sizeOf(a), b).opposite(), LAST_RESORT);
            } else if (a.isNumber() && (a.kind().isCounter() || a.is(Operation.SIZE))) {
                add(Atom.equal(a, b).opposite(), LAST_RESORT);
                addBoth(Atom.less(a, b), LAST_RESORT, LAST_RESORT);
            }
        }
    }

    private void addComparisons(Expression a, Expression b) {
        var type = a.rawType();
        boolean isTrivial =
                a.isRecord()
                        && (Records.components(type).size() < 2
                                || a.isEnvelopeField() && a.fieldName().equals("state"));
        boolean comparesTests =
                type == boolean.class && (a.is(Operation.CALL) || b.is(Operation.CALL));
        if (!a.isComparableWith(b) || type == Optional.class || isTrivial || comparesTests) {
            return;
        }
        if (a.isHost()) {
            addBoth(Atom.equal(a, b), -2, -1);
        } else {
            int cost = type == boolean.class || a.isSet() || a.isMap() ? 6 : type.isEnum() ? 1 : 0;
            addBoth(Atom.equal(a, b), cost + (a.isRecord() && !a.isOrdered() ? 3 : 1), cost);
        }
        addOrders(a, b);
        addOrders(b, a);
    }

    /// The fields of a ballot that is a record matter only through its own order.
    private static boolean isPartOfOrdered(Expression term) {
        return term.is(Operation.FIELD) && term.operand(0).isOrdered();
    }

    private void addOrders(Expression a, Expression b) {
        if (a.isOrdered()) {
            int cost =
                    Math.min(costOfOrder(a), costOfOrder(b))
                            + (isPartOfOrdered(a) && isPartOfOrdered(b) ? 12 : 0);
            addBoth(Atom.less(a, b), cost + 1, cost);
        }
        if (a.isNumber() && a.kind().isSameAs(vocabulary.kinds().tick())) {
            hints.durations().forEach(it -> addShiftedOrders(a.apply(Operation.PLUS, it), b));
        }
        if (a.isNumber() && (a.kind().isCounter() || a.is(Operation.SIZE))) {
            addBoth(Atom.equal(b, successorOf(a)), UNLIKELY, 9);
            add(Atom.less(successorOf(a), b), UNLIKELY);
        } else if (hasRole(a, hints.orderedRoles())) {
            int cost = hints.moduli().isEmpty() ? 2 : UNLIKELY;
            addBoth(Atom.less(vocabulary.indexOf(a), vocabulary.indexOf(b)), cost + 1, cost);
        } else if (a.isList()) {
            addBoth(Atom.of(Operation.IS_PREFIX, a, b), 6, -1);
        } else if (a.isSet()) {
            add(
                    Atom.of(Operation.INCLUDES, a, b).negated(),
                    a.observations().keys().roles().isEmpty() ? 0 : 12);
        }
    }

    private void addShiftedOrders(Expression shiftedTick, Expression tick) {
        addBoth(Atom.less(shiftedTick, tick), SHIFTED, SHIFTED + 1);
        addBoth(Atom.less(tick, shiftedTick), SHIFTED, SHIFTED + 1);
    }

    private void addRingOrders(List<Expression> terms) {
        var hosts = Values.filter(terms, it -> hasRole(it, hints.ringRoles()));
        for (var triple : Lists.cartesianProduct(List.of(hosts, hosts, hosts))) {
            if (Set.copyOf(triple).size() == 3
                    && triple.stream().allMatch(triple.getFirst()::isComparableWith)) {
                addBoth(
                        Atom.of(Operation.PRECEDES_ON_RING, triple.toArray(Expression[]::new)),
                        2,
                        2);
            }
        }
    }
}

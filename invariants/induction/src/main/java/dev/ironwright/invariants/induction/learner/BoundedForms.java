package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Adapts the signatures and literals to a [BoundedLanguage]. Bounded induction runs Java, so it
/// can use forms that the prover rejects, or that rarely lead to a proof for all sizes.
record BoundedForms(BoundedLanguage language, Vocabulary vocabulary, ModelHints hints) {
    /// A comparison of at least this cost needs [BoundedLanguage#allowsArithmetic].
    private static final int ARITHMETIC_COST = 24;

    private static final int TRIPLE_COST = 16;
    private static final int KEY_COST = 6;
    private static final int WITNESS_COST = 18;
    private static final int EARLY_EVIDENCE_COST = 8;
    private static final int MAX_CONSTANTS = 12;
    private static final int PAIRED_COMPARISONS = 12;

    List<Signature> signatures(List<Signature> usual) {
        var all = new ArrayList<Signature>();
        for (var signature : usual) {
            var variables = signature.variables();
            int componentCount = signature.components().size();
            boolean isPlainTriple = componentCount == 3 && signature.joins().isEmpty();
            if (!isPlainTriple && variables.stream().noneMatch(this::isRedundant)) {
                all.add(signature);
            }
            if (componentCount == 2) {
                all.addAll(
                        variables.size() == 2
                                ? triplesOf(variables)
                                : withSecondElement(signature));
            }
        }
        for (int i = 0; i < all.size(); i++) {
            all.addAll(withValues(all.get(i)));
        }
        all.removeIf(it -> widthOf(it.variables()) > language.maxComponents());
        all.sort(Comparator.comparingInt(Signature::cost));
        return all;
    }

    /// A test of membership says the same about hosts, unless the lemma has evidence.
    private boolean isRedundant(Variable variable) {
        boolean isHeldHost =
                variable.sort().kind() != Sort.Kind.VARIABLES
                        && variable.collection()
                                .filter(it -> it.isSet() && holdsHosts(it))
                                .isPresent();
        return isHeldHost && !language.allowsEvidence()
                || language.domains().stream()
                        .anyMatch(it -> variable.collection().filter(it::hasKeysOf).isPresent());
    }

    private static int widthOf(List<Variable> variables) {
        int owners = 0;
        for (var variable : variables) {
            owners |= variable.collection().map(Expression::slots).orElse(0);
            owners |= variable.domain().isPresent() && variables.getFirst().isGlobal() ? 1 : 0;
        }
        return variables.size() - Integer.bitCount(owners);
    }

    private List<Signature> triplesOf(List<Variable> pair) {
        var second = pair.getLast().sort();
        return vocabulary.sorts().stream()
                .skip(second.index() + (second.isSingle() ? 1L : 0L))
                .map(it ->
                        new Signature(
                                Values.append(pair, new Variable(2, it)), List.of(), TRIPLE_COST))
                .toList();
    }

    private static Signature with(Signature signature, Sort sort, Expression collection, int cost) {
        var element = new Variable(signature.variables().size(), sort, Optional.of(collection));
        return new Signature(
                Values.append(signature.variables(), element),
                signature.joins(),
                signature.cost() + cost);
    }

    private List<Signature> withSecondElement(Signature signature) {
        var variables = signature.variables();
        if (variables.size() != 3 || variables.getLast().collection().orElseThrow().slots() != 1) {
            return List.of();
        }
        return vocabulary.fieldsOf(variables.get(1)).stream()
                .filter(it -> it.isCollection() && !(it.isSet() && holdsHosts(it)))
                .map(it -> with(signature, variables.get(1).sort(), it, KEY_COST))
                .toList();
    }

    private static boolean holdsHosts(Expression set) {
        return !set.observations().keys().roles().isEmpty();
    }

    /// A value from the bounds is useful only as a key of some collection.
    private List<Signature> withValues(Signature signature) {
        var variables = signature.variables();
        if (variables.size() == Variable.WITNESS
                || variables.stream().anyMatch(it -> !it.isComponent() && it.domain().isEmpty())) {
            return List.of();
        }
        var result = new ArrayList<Signature>();
        var fields =
                signature.components().stream()
                        .flatMap(it -> vocabulary.fieldsOf(it).stream())
                        .toList();
        for (var domain : language.domains()) {
            boolean isExact = fields.stream().anyMatch(domain::hasKeysOf);
            var extended =
                    with(
                            signature,
                            variables.getFirst().sort(),
                            domain.asSet(vocabulary.kinds()),
                            isExact ? KEY_COST : 2 * KEY_COST);
            var value = vocabulary.fieldsOf(extended.variables().getLast()).getFirst();
            if (fields.stream().anyMatch(it -> Vocabulary.isKeyOf(it, value))) {
                result.add(extended);
            }
        }
        return result;
    }

    List<Literal> literals(
            Signature signature,
            List<Expression> terms,
            List<Literal> comparisons,
            Evidence evidence) {
        var all = new ArrayList<>(comparisons);
        if (signature.components().size() == 1
                ? language.allowsEvidence()
                : language.allowsArithmetic()) {
            all.addAll(evidence.literalsOf(signature));
        }
        all.addAll(furtherComparisons(terms));
        if (language.allowsEvidence() && signature.components().size() == 1) {
            Values.filter(vocabulary.sorts(), it -> !it.isSingle())
                    .forEach(it ->
                            all.addAll(
                                    witnesses(
                                            signature.variables(),
                                            new Variable(Variable.WITNESS, it))));
        }
        var costs = new LinkedHashMap<Condition, Integer>();
        for (var literal : Values.filter(all, this::isAllowed)) {
            costs.merge(literal.condition(), costOf(literal), Math::min);
        }
        return costs.entrySet().stream()
                .map(it -> new Literal(it.getKey(), it.getValue()))
                .toList();
    }

    private boolean isAllowed(Literal literal) {
        var condition = literal.condition();
        return (language.allowsArithmetic()
                        || literal.cost() < ARITHMETIC_COST
                        || !condition.isLocal())
                && condition.find(Atom.class).stream()
                        .map(Atom::predicate)
                        .allMatch(language.isAllowed().and(it -> !isAccidental(it)));
    }

    /// The indices of hosts equal other small numbers by accident.
    private boolean isAccidental(Expression predicate) {
        return predicate
                .subterms()
                .anyMatch(term ->
                        numbersSymmetricHost(term)
                                || !language.allowsArithmetic()
                                        && !term.is(Operation.LOOKUP)
                                        && term.operands().stream()
                                                .anyMatch(it -> it.is(Operation.HOST_INDEX)));
    }

    private boolean numbersSymmetricHost(Expression term) {
        var arguments = Values.filter(term.operands(), it -> it.slots() != 0);
        return term.isNumber()
                && arguments.size() == 1
                && arguments.getFirst().isHost()
                && !hints.orderedRoles().containsAll(arguments.getFirst().observations().roles());
    }

    /// At first, a comparison of two components is preferred to evidence. Once all else has
    /// failed, evidence and arithmetic may each occur several times.
    private int costOf(Literal literal) {
        var condition = literal.condition();
        if (!condition.isLocal()) {
            return literal.cost() + (language.allowsArithmetic() ? 0 : EARLY_EVIDENCE_COST);
        }
        boolean isRoundabout =
                condition.find(Atom.class).stream()
                        .flatMap(it -> it.predicate().subterms())
                        .anyMatch(it ->
                                it.is(Operation.FIRST)
                                        || it.is(Operation.LAST)
                                        || it.is(Operation.LOOKUP) && it.operand(0).slots() == 0);
        boolean isArithmetic = literal.cost() >= ARITHMETIC_COST;
        return (isArithmetic ? Literal.BASE_COST + literal.cost() / 4 : literal.cost())
                + (isRoundabout ? KEY_COST : 0);
    }

    private static void addBoth(List<Literal> literals, Atom atom, int cost) {
        Stream.of(atom.negated(), atom, atom.opposite(), atom.opposite().negated())
                .distinct()
                .forEach(it -> literals.add(new Literal(it, cost)));
    }

    private List<Literal> furtherComparisons(List<Expression> terms) {
        var literals = new ArrayList<Literal>();
        var sizes =
                Values.map(
                        Values.filter(terms, it -> it.isSet() || it.isMap()),
                        it -> Vocabulary.integer(Operation.SIZE, it, vocabulary.kinds().count()));
        for (var size : sizes) {
            literals.add(
                    new Literal(Atom.atLeast(size, vocabulary.constant(2)), Literal.BASE_COST + 4));
            for (var limit : Values.filter(vocabulary.boundTerms(), Expression::isNumber)) {
                addBoth(literals, Atom.less(size, limit), ARITHMETIC_COST);
                addBoth(literals, Atom.less(limit, size), ARITHMETIC_COST);
            }
        }
        var all = Values.concat(terms, sizes);
        for (var a : all) {
            var values = a.observations().values();
            for (var value :
                    a.isNumber() && values.size() <= MAX_CONSTANTS ? values : Set.<Datum>of()) {
                var constant =
                        vocabulary.constant(
                                a.rawType() == long.class
                                        ? value.object()
                                        : (Object) (int) value.number);
                addBoth(literals, Atom.equal(a, constant), 2 * ARITHMETIC_COST);
                addBoth(literals, Atom.less(a, constant), 2 * ARITHMETIC_COST);
            }
            Values.filter(all, it -> !it.equals(a)).forEach(b -> addRelations(literals, a, b));
        }
        return literals;
    }

    private static void addRelations(List<Literal> literals, Expression a, Expression b) {
        if (a.isList()
                && Vocabulary.fits(b, Vocabulary.meaningOfParts(a))
                && !b.operands().contains(a)) {
            addBoth(literals, Atom.of(Operation.IN_LIST, a, b), Literal.BASE_COST);
        } else if (a.isSet() && a.isComparableWith(b)) {
            addBoth(literals, Atom.of(Operation.OVERLAPS, a, b), Literal.BASE_COST + 4);
            addBoth(literals, Atom.of(Operation.INCLUDES, a, b), Literal.BASE_COST + 6);
        } else if (a.rawType() == Optional.class && a.isComparableWith(b)) {
            addBoth(literals, Atom.equal(a, b), Literal.BASE_COST + 4);
        } else if (a.rawType().isEnum() && a.isComparableWith(b)) {
            addBoth(literals, Atom.less(a, b), ARITHMETIC_COST);
        } else if (isCounter(a) && isCounter(b)) {
            literals.add(new Literal(Atom.equal(a, b).opposite(), ARITHMETIC_COST));
            addBoth(literals, Atom.less(a, b), ARITHMETIC_COST + 4);
        }
    }

    private static boolean isCounter(Expression term) {
        return term.isNumber() && (term.kind().isCounter() || term.is(Operation.SIZE));
    }

    /// Returns the literals that no witness, or no quorum, satisfies up to two comparisons.
    private List<Literal> witnesses(List<Variable> subject, Variable witness) {
        var literals = new ArrayList<Literal>();
        for (var body : conditionsOn(subject, witness)) {
            literals.add(
                    new Literal(
                            new Not(new Exists(witness, body.condition())),
                            WITNESS_COST + body.cost()));
        }
        var member = new Variable(Variable.MEMBER, witness.sort());
        for (var threshold : hints.thresholdsOf(witness.sort())) {
            for (var body : Values.tail(conditionsOn(subject, member))) {
                literals.add(
                        new Literal(
                                new Not(
                                        new Quorum(
                                                member, Optional.of(threshold), body.condition())),
                                WITNESS_COST + 2 + body.cost()));
            }
        }
        return literals;
    }

    private List<Literal> conditionsOn(List<Variable> subject, Variable witness) {
        var terms = vocabulary.termsOf(Values.prepend(witness, subject));
        var comparisons = Comparisons.of(terms, vocabulary, hints);
        return WitnessConditions.on(
                witness, Values.concat(comparisons, furtherComparisons(terms)), PAIRED_COMPARISONS);
    }
}

package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.learner.Condition;
import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Junction;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.Expression;
import dev.ironwright.invariants.induction.learner.Lemma;
import dev.ironwright.invariants.induction.learner.Variable;
import dev.ironwright.protocols.Values;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Translates a lemma to a formula over facts. Of the values of a variable that the lemma cannot
/// tell apart, it evaluates only one.
final class LemmaEncoder {
    /// Facts that a quantifier's body cannot tell apart, and the value of one of them.
    private record ValueClass(Datum example, BitSet facts) {}

    private final LearnerStates.Table table;
    private final Optional<SplitVariables> split;
    private final Datum[] tuple = new Datum[Variable.SLOT_COUNT];
    private final IdentityHashMap<Condition, Collection<ValueClass>> classesByQuantifier =
            new IdentityHashMap<>();

    LemmaEncoder(FactTable facts, LearnerStates states) {
        table = states.tableOf(facts);
        split = SplitVariables.of(facts, states);
    }

    /// Returns the condition that a state violates a lemma.
    Formula violationOf(Lemma lemma) {
        // Each condition moves out of the quantifiers whose variables it does not read.
        var pending = new ArrayList<>(lemma.conditions());
        Condition nested = Condition.all(List.of());
        for (var variable : lemma.variables().reversed()) {
            var own = Values.filter(pending, it -> (it.slots() >> variable.slot() & 1) != 0);
            pending.removeAll(own);
            nested = new Exists(variable, Condition.all(Values.append(own, nested)));
        }
        return formulaOf(Condition.all(Values.append(pending, nested)));
    }

    private boolean isSplit(Expression term) {
        return split.isPresent() && split.get().occursIn(term);
    }

    private Formula formulaOf(Condition condition) {
        return switch (condition) {
            case Atom atom ->
                    isSplit(atom.predicate())
                            ? split.orElseThrow().formulaOf(atom, tuple)
                            : Formula.of(atom.holds(tuple, table.context()));
            case Not(var operand) -> Formula.not(formulaOf(operand));
            case Junction junction -> junction(junction);
            case Exists(var variable, var body) when !variable.isComponent() ->
                    someElement(variable, body);
            case Exists(var variable, var body)
                    when split.isPresent() && split.get().isRecord(variable) ->
                    formulaOf(body);
            case Exists(var variable, var body) ->
                    someMember(variable, body, classesOf(condition, variable, body));
            case Quorum quorum -> quorum(quorum);
        };
    }

    /// Evaluates every comparison, even after a decisive one, to notice a helper that throws.
    private Formula junction(Junction junction) {
        Work.LEMMA_BINDING.charge(1);
        var decisive = Formula.of(!junction.isConjunction());
        boolean isDecided = false;
        var open = new ArrayList<Formula>();
        for (var operand : junction.operands()) {
            if (!isDecided || operand instanceof Atom || operand instanceof Not(Atom _)) {
                var formula = formulaOf(operand);
                isDecided |= formula.equals(decisive);
                if (!formula.equals(Formula.not(decisive))) {
                    open.add(formula);
                }
            }
        }
        if (isDecided || open.isEmpty()) {
            return isDecided ? decisive : Formula.not(decisive);
        }
        return open.size() == 1
                ? open.getFirst()
                : junction.isConjunction() ? Formula.and(open) : Formula.or(open);
    }

    private Formula someElement(Variable variable, Condition body) {
        var collection = variable.collection().orElseThrow();
        Map<Datum, Formula> cases =
                isSplit(collection)
                        ? split.orElseThrow().casesOf(collection, tuple)
                        : Optional.ofNullable(collection.valueIn(tuple, table.context()))
                                .map(it -> Map.of(it, Formula.TRUE))
                                .orElse(Map.of());
        var conditionsByElement = new LinkedHashMap<Datum, List<Formula>>();
        cases.forEach((value, condition) ->
                value.keys()
                        .forEach(it ->
                                conditionsByElement
                                        .computeIfAbsent(it, _ -> new ArrayList<>())
                                        .add(condition)));
        var disjuncts = new ArrayList<Formula>();
        conditionsByElement.forEach((element, conditions) -> {
            HangGuard.checkDeadline();
            tuple[variable.slot()] = element;
            var formula = formulaOf(body);
            if (!formula.isFalse()) {
                disjuncts.add(
                        conditions.contains(Formula.TRUE)
                                ? formula
                                : Formula.and(SplitVariables.anyOf(conditions), formula));
            }
        });
        return disjuncts.isEmpty() ? Formula.FALSE : Formula.or(disjuncts);
    }

    private Formula someMember(Variable variable, Condition body, Collection<ValueClass> classes) {
        HangGuard.checkDeadline();
        var factsByFormula = new LinkedHashMap<Formula, BitSet>();
        for (var valueClass : classes) {
            tuple[variable.slot()] = valueClass.example;
            var formula = formulaOf(body);
            if (!formula.isFalse()) {
                factsByFormula.computeIfAbsent(formula, _ -> new BitSet()).or(valueClass.facts);
            }
        }
        var disjuncts = new ArrayList<Formula>();
        factsByFormula.forEach(
                (formula, facts) -> disjuncts.add(Formula.and(Formula.anyFactOf(facts), formula)));
        return disjuncts.isEmpty() ? Formula.FALSE : Formula.or(disjuncts);
    }

    private Formula quorum(Quorum quorum) {
        var member = quorum.member();
        var classes = classesOf(quorum, member, quorum.body());
        var votes = new ArrayList<Formula>();
        for (var host : table.context().membersOf(member.sort())) {
            var own =
                    classes.stream().filter(it -> it.example.part(0).equals(host.part(0))).toList();
            tuple[member.slot()] = host;
            votes.add(
                    own.size() == 1
                            ? formulaOf(quorum.body())
                            : someMember(member, quorum.body(), own));
        }
        long size =
                quorum.threshold()
                        .map(it -> it.sizeIn(table.context()))
                        .orElse((long) votes.size());
        return Formula.atLeast(Math.clamp(size, 0, Integer.MAX_VALUE), votes);
    }

    private Collection<ValueClass> classesOf(
            Condition quantifier, Variable variable, Condition body) {
        return classesByQuantifier.computeIfAbsent(
                quantifier, _ -> partition(variable, body, quantifier instanceof Quorum));
    }

    /// @param isByHost whether to keep all facts, and to separate those of different hosts
    private Collection<ValueClass> partition(Variable variable, Condition body, boolean isByHost) {
        int mask = 1 << variable.slot();
        var filters =
                Values.filter(
                        body.split(true), it -> !isByHost && it.isLocal() && it.slots() == mask);
        var tests = Values.filter(body.find(Atom.class), it -> it.slots() == mask);
        var terms = new LinkedHashSet<Expression>();
        Values.filter(body.find(Atom.class), it -> it.slots() != mask)
                .forEach(it -> addTermsOf(mask, it.predicate(), terms));
        body.find(Exists.class)
                .forEach(it ->
                        it.variable()
                                .collection()
                                .ifPresent(collection -> addTermsOf(mask, collection, terms)));
        var classes = new LinkedHashMap<List<@Nullable Object>, ValueClass>();
        for (var member : table.bySort().getOrDefault(variable.sort(), List.of())) {
            Work.LEMMA_BINDING.charge(1);
            tuple[variable.slot()] = member.value();
            var key = new ArrayList<@Nullable Object>();
            key.add(isByHost ? member.value().part(0) : null);
            tests.forEach(it -> key.add(it.holds(tuple, table.context())));
            terms.forEach(it -> key.add(it.valueIn(tuple, table.context())));
            classes.computeIfAbsent(key, _ -> new ValueClass(member.value(), new BitSet()))
                    .facts
                    .set(member.factId());
        }
        classes.values()
                .removeIf(it -> {
                    tuple[variable.slot()] = it.example;
                    return !Condition.all(filters).holds(tuple, table.context());
                });
        return classes.values();
    }

    /// Adds the largest parts of a term that read one variable and no other.
    private static void addTermsOf(int mask, Expression term, Set<Expression> terms) {
        if (term.slots() == mask) {
            terms.add(term);
        } else {
            term.operands().forEach(it -> addTermsOf(mask, it, terms));
        }
    }
}

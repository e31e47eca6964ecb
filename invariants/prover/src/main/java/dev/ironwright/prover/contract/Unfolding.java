package dev.ironwright.prover.contract;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Axiom;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Definitions;
import dev.ironwright.prover.source.OpaqueValues;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collects the [Definitions] of all calls that some formulas reach.
final class Unfolding {
    /// A formula whose calls are still to be defined.
    ///
    /// @param callers the code through which it was reached. Recursive code is unfolded once
    private record Pending(Term formula, Set<Object> callers) {}

    private final ContractPlan plan;
    private final Definitions definitions;
    private final OpaqueValues values;
    private final Set<Term> facts = new LinkedHashSet<>();
    private final Map<String, Axiom> axioms = new LinkedHashMap<>();
    private final Map<Term, Term> names = new HashMap<>();
    private final Set<Term> calls = new LinkedHashSet<>();
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final Set<Object> code = new LinkedHashSet<>();
    private final Set<Class<?>> opaqueClasses = new LinkedHashSet<>();
    private boolean hasFoldedCall;

    Unfolding(ContractPlan plan, Definitions definitions, OpaqueValues values) {
        this.plan = plan;
        this.definitions = definitions;
        this.values = values;
    }

    /// Defines the calls in a formula, and returns the formula to use with the definitions.
    Term add(Term formula) {
        var result = schedule(formula, Set.of());
        while (!pending.isEmpty()) {
            var next = pending.remove();
            next.formula.forEachSubterm(it -> define(it, next.callers));
        }
        return result;
    }

    /// Returns the definitions of the calls outside quantifiers.
    Term facts() {
        return Terms.and(List.copyOf(facts));
    }

    /// Returns the definitions of the other calls.
    List<Axiom> axioms() {
        return List.copyOf(axioms.values());
    }

    /// Returns the keys of the defined callees.
    Set<Object> code() {
        return code;
    }

    /// Returns true if a call is hidden, recursive or unsupported.
    boolean isPartial() {
        return hasFoldedCall || !definitions.obstacles().isEmpty();
    }

    /// Returns the condition that the definitions determine the result of each call.
    Term definesAllCalls() {
        var conditions = new ArrayList<>(List.of(Terms.truth(!isPartial())));
        for (var call : calls) {
            var condition = instantiate(definitions.constrains(call.name()), call);
            conditions.add(condition.isClosed() ? condition : Terms.FALSE);
        }
        return Terms.and(conditions);
    }

    /// Returns the axioms that any two opaque records with equal fields are equal.
    List<Axiom> extensionality() {
        var result = new ArrayList<Axiom>();
        for (int i = 0; i < opaqueClasses.size(); i++) {
            var type = Iterables.get(opaqueClasses, i);
            var pair = List.of(Term.freshVariable(false), Term.freshVariable(false));
            var fact =
                    Translation.binding(
                            pair, () -> values.extensionality(pair.get(0), pair.get(1), type));
            var accessors = new LinkedHashSet<String>();
            fact.forEachSubterm(it -> {
                Translation.opaqueClassOf(it).ifPresent(opaqueClasses::add);
                UnknownCalls.callOf(it.name()).ifPresent(_ -> accessors.add(it.name()));
            });
            var triggers =
                    accessors.stream()
                            .map(name ->
                                    Values.map(pair, it -> Term.function(name, false, List.of(it))))
                            .toList();
            if (!fact.isTrue()) {
                result.add(new Axiom(pair, triggers, fact));
            }
        }
        return result;
    }

    /// Returns the instances of the axioms for the calls in a formula, under its own quantifiers.
    Term instancesIn(Term formula) {
        return instancesIn(formula, List.of());
    }

    private Term instancesIn(Term term, List<String> callers) {
        Translation.checkDeadline();
        if (term.is(Operator.EXISTS)) {
            var isBroken = Terms.not(instancesIn(term.argument(2), callers));
            return Terms.not(
                    Terms.exists(term.argument(0).arguments(), term.argument(1), isBroken));
        }
        var instances =
                new LinkedHashSet<>(Values.map(term.arguments(), it -> instancesIn(it, callers)));
        var axiom = axioms.get(term.name());
        if (axiom != null && !term.isClosed() && !callers.contains(term.name())) {
            var fact = instantiate(axiom.fact(), term);
            instances.add(Terms.and(fact, instancesIn(fact, Values.append(callers, term.name()))));
        }
        return Terms.and(List.copyOf(instances));
    }

    private static Term instantiate(Term fact, Term call) {
        var parameters = UnknownCalls.callOf(call.name()).orElseThrow().parameters();
        var arguments = new HashMap<Term, Term>();
        Streams.forEachPair(parameters.stream(), call.arguments().stream(), arguments::put);
        return Rewriter.substitute(fact, arguments);
    }

    /// Names the conditional numbers in a formula, because a trigger cannot contain one.
    private Term schedule(Term formula, Set<Object> callers) {
        Translation.checkDeadline();
        var named =
                Rewriter.transform(
                        Translation.limitSize(formula),
                        it ->
                                it.is(Operator.CONDITIONAL) && it.isClosed()
                                        ? nameOf(it, callers)
                                        : it);
        pending.add(new Pending(named, callers));
        return named;
    }

    private Term nameOf(Term term, Set<Object> callers) {
        return names.computeIfAbsent(
                term,
                _ -> {
                    var name =
                            Term.function("value!of" + names.size(), term.isBoolean(), List.of());
                    facts.add(Terms.equal(name, term));
                    pending.add(new Pending(term, callers));
                    return name;
                });
    }

    private void define(Term term, Set<Object> callers) {
        Translation.opaqueClassOf(term).ifPresent(opaqueClasses::add);
        if (callers.isEmpty()
                && term.is(Operator.NOT)
                && term.argument(0).is(Operator.EQUAL)
                && term.isClosed()) {
            var sides = term.argument(0).arguments();
            Translation.opaqueClassOf(sides.getFirst())
                    .ifPresent(
                            it -> facts.add(values.extensionality(sides.get(0), sides.get(1), it)));
        }
        var call = UnknownCalls.callOf(term.name()).orElse(null);
        if (call == null || calls.contains(term)) {
            return;
        }
        var key = call.callee().key();
        if (plan.hides(key) || callers.contains(key) && definitions.isRecursive(key)) {
            hasFoldedCall = true;
            return;
        }
        calls.add(term);
        var fact = definitions.of(term.name());
        if (fact.isTrue()) {
            return;
        }
        if (!definitions.constrains(term.name()).isFalse()) {
            code.add(key);
        }
        var chain = Sets.union(callers, Set.of(key)).immutableCopy();
        if (term.isClosed()) {
            facts.add(schedule(instantiate(fact, term), chain));
        } else if (!axioms.containsKey(term.name())) {
            var trigger = List.of(Term.function(term.name(), false, call.parameters()));
            axioms.put(
                    term.name(),
                    new Axiom(call.parameters(), List.of(trigger), schedule(fact, chain)));
        }
    }
}

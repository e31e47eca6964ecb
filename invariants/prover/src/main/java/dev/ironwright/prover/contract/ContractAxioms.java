package dev.ironwright.prover.contract;

import com.google.common.collect.Streams;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Axiom;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.OpaqueCode;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The axioms that state one [dev.ironwright.protocols.Contract].
///
/// Components that consist of scalars become quantified variables. A collection or a sealed value
/// cannot, so it must be an argument of one opaque call, and the contract is translated again for
/// each such call in a query.
public final class ContractAxioms {
    /// A call in the contract whose arguments are the components at these positions.
    private record Subject(Object callee, List<Integer> positions) {}

    private final ContractFormula formula;
    private final Function<List<Value>, Term> restriction;

    private final Set<Subject> subjects = new LinkedHashSet<>();
    private final Optional<Axiom> general;
    private final Map<String, List<Axiom>> axiomsByCall = new HashMap<>();

    /// Translates a contract.
    ///
    /// @throws UnsupportedConstructException if it is outside the supported subset
    public ContractAxioms(ContractFormula formula) {
        this(formula, _ -> Terms.TRUE);
    }

    /// Translates a contract for only some components, as an induction hypothesis.
    ContractAxioms(ContractFormula formula, Function<List<Value>, Term> restriction) {
        this.restriction = restriction;
        this.formula = formula;
        formula.requireWellFormed();
        var components = formula.unknownComponents();
        var structured = Values.filter(components, it -> !Equality.hasTuple(it));
        var calls = UnknownCalls.madeBy(() -> formula.fact(components));
        calls.forEach(it -> requireNotArbitrary(it.callee()));
        for (var call : calls) {
            var positions = Values.map(call.arguments(), components::indexOf);
            if (call.arguments().containsAll(structured)
                    && coverAllCalls(positions, call.callee())) {
                subjects.add(new Subject(call.callee().key(), positions));
            }
        }
        if (!structured.isEmpty() && subjects.isEmpty() && Rejections.collected().isEmpty()) {
            throw new UnsupportedConstructException(
                    "a contract about a collection or a sealed type that it does not pass on",
                    "Pass all such components to one opaque call, whose receiver and arguments are"
                            + " distinct components with exactly the declared types.");
        }
        general =
                structured.isEmpty() ? Optional.of(axiomOf(Map.of(), List.of())) : Optional.empty();
    }

    private static void requireNotArbitrary(UnknownCalls.Callee callee) {
        if (OpaqueCode.isArbitrary(callee)) {
            throw new UnsupportedConstructException(
                    "a contract that calls " + callee.name() + ", which stands for any value",
                    "That would narrow the theorem. Make the value a component of the contract.");
        }
    }

    /// Returns true if the components at these positions can be the arguments of any call.
    private boolean coverAllCalls(List<Integer> positions, UnknownCalls.Callee callee) {
        var components = Records.components(type());
        return !positions.contains(-1)
                && Set.copyOf(positions).size() == positions.size()
                && Values.map(positions, it -> components.get(it).getGenericType())
                        .equals(callee.parameterTypes());
    }

    public Class<?> type() {
        return formula.type();
    }

    public ContractFormula formula() {
        return formula;
    }

    /// Returns the axiom for all values, if the components consist of scalars.
    public Optional<Axiom> general() {
        return general;
    }

    /// Returns the axioms about the function of a call that the general axiom does not cover.
    List<Axiom> at(String function) {
        var sources = formula.evaluator().sources();
        return axiomsByCall.computeIfAbsent(
                function,
                _ ->
                        sources.locatedAt(
                                type(), () -> Failures.inAxiom(() -> translateAt(function))));
    }

    private List<Axiom> translateAt(String function) {
        var call = UnknownCalls.callOf(function).orElseThrow();
        var axioms = new ArrayList<Axiom>();
        for (var subject : subjects) {
            if (subject.callee.equals(call.callee().key())
                    && (general.isEmpty() || UnknownCalls.isNewEachTime(function))) {
                var given = new HashMap<Integer, Value>();
                subject.positions.forEach(it -> given.put(it, call.arguments().get(given.size())));
                axioms.add(UnknownCalls.reusing(function, () -> axiomOf(given, call.parameters())));
            }
        }
        return axioms;
    }

    /// Quantifies over the outer variables, and over the components that are not given.
    private Axiom axiomOf(Map<Integer, Value> given, List<Term> outer) {
        var variables = new ArrayList<>(outer);
        var components = new ArrayList<>(formula.unknownComponents());
        var guards = new ArrayList<Term>();
        var plainColumns = new HashMap<Term, Term>();
        given.forEach(components::set);
        for (int i = 0; i < components.size(); i++) {
            if (!given.containsKey(i)) {
                var columns = new ArrayList<Term>();
                components.set(i, Equality.withFreshScalars(components.get(i), columns));
                // An empty optional has the content zero. Triggers cannot have that conditional.
                var tuple = Equality.tupleOf(components.get(i));
                guards.add(Terms.equal(tuple, columns));
                Streams.forEachPair(tuple.stream(), columns.stream(), plainColumns::put);
                variables.addAll(columns);
            }
        }
        return Translation.binding(
                variables,
                () -> {
                    var body = Rewriter.substitute(formula.fact(components), plainColumns);
                    components.forEach(it -> guards.add(formula.isConstructible(it)));
                    guards.add(restriction.apply(components));
                    var fact = Terms.implies(Terms.and(guards), body);
                    var used = Values.filter(variables, it -> fact.anySubterm(it::equals));
                    var triggers = new AxiomTriggers(fact, used);
                    return new Axiom(
                            used, Failures.ignored(() -> triggers.of(formula, components)), fact);
                });
    }
}

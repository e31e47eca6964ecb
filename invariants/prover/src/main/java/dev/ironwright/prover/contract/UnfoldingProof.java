package dev.ironwright.prover.contract;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.logic.Axiom;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ModelFinder;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.source.Definitions;
import dev.ironwright.prover.source.Descent;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.source.LoopInvariants;
import dev.ironwright.prover.source.OpaqueValues;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.source.Waivers;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// The query that proves a contract from the code that it reaches, from its lemmas, and by
/// induction. It must be created and used within one `Translation.unfolding`.
public final class UnfoldingProof {
    /// The facts that a query has.
    public enum Detail {
        /// The definitions, which mention the sizes of sets only if a contract does.
        BASIC,
        /// Also all sizes, the checks of constructors, and equality by fields at any depth.
        FULL
    }

    private final ContractPlan plan;
    private final Detail detail;
    private final Value instance;
    private final LoopInvariants invariants;
    private final OpaqueValues values;
    private final Definitions definitions;
    private final Unfolding unfolding;
    private final List<ContractAxioms> lemmas = new ArrayList<>();
    private final Term violation;
    private final Term wasConstructed;
    private final Term facts;

    /// Translates a contract and its code.
    public UnfoldingProof(SourceIndex sources, ContractPlan plan, Detail detail) {
        this.plan = plan;
        this.detail = detail;
        plan.requireKnownNames(sources);
        var evaluator = new Evaluator(sources, false);
        var formula = new ContractFormula(evaluator, plan.type());
        var components = formula.unknownComponents();
        var contract = new Value.Composite(plan.type(), components);
        instance = contract;
        invariants = evaluator.useInvariantsOf(contract);
        plan.lemmas()
                .forEach(it -> lemmas.add(new ContractAxioms(new ContractFormula(evaluator, it))));
        if (plan.isByInduction()) {
            lemmas.add(new ContractAxioms(formula, it -> Descent.precedes(it, components)));
        }
        var goal =
                evaluator.byConjunct(
                        plan.type(), Contract.class, "holds", () -> formula.violation(components));
        definitions = new Definitions(evaluator, detail == Detail.FULL || mentionsSize(goal));
        values = new OpaqueValues(evaluator);
        unfolding = new Unfolding(plan, definitions, values);
        var isConstructible = unfolding.add(formula.isConstructible(instance));
        violation = unfolding.add(goal);
        wasConstructed =
                detail == Detail.FULL ? unfolding.add(values.wasConstructed(instance)) : Terms.TRUE;
        facts = Terms.and(isConstructible, unfolding.facts(), wasConstructed);
    }

    private boolean mentionsSize(Term goal) {
        var stated = lemmas.stream().flatMap(it -> it.general().stream()).map(Axiom::fact);
        return Stream.concat(stated, Stream.of(goal))
                .anyMatch(it -> it.anySubterm(term -> term.is(Operator.SIZE)));
    }

    /// Returns the methods, constructors and constants whose translation the proof relies on.
    public Set<Object> unfoldedCode() {
        var constructors = wasConstructed.isTrue() ? Set.of() : values.assumedConstructors();
        return Sets.union(unfolding.code(), constructors);
    }

    /// Returns true if the proof knows which values of an opaque record can be created.
    public boolean assumesConstructors() {
        return !wasConstructed.isTrue();
    }

    /// Returns the unsupported constructs that have left some code undefined.
    public List<String> obstacles() {
        return definitions.obstacles();
    }

    /// Returns the contract's `invariant` methods that apply to no loop.
    public List<String> unusedInvariants() {
        return invariants.unused();
    }

    /// Returns true if [#findModel] has as much knowledge as the proof, and sees all code.
    public boolean hasFaithfulModels() {
        return lemmas.isEmpty() && !unfolding.isPartial();
    }

    /// Returns clauses about the code that the solver knows only in part.
    public List<String> hints() {
        var hints = new ArrayList<String>();
        var code = unfolding.code();
        var loops =
                Streams.stream(Iterables.filter(code, Chosen.class))
                        .flatMap(it -> it.loopLocation().stream())
                        .distinct()
                        .toList();
        if (!loops.isEmpty()) {
            hints.add(
                    "it knows the loop at "
                            + String.join(" and ", loops)
                            + " only by its invariants, such as an assert at the start of its"
                            + " body");
        }
        if (!plan.isByInduction() && code.stream().anyMatch(definitions::isRecursive)) {
            hints.add("recursive code may need @Proof(byInduction = true)");
        }
        return hints;
    }

    public String name() {
        return "the contract " + plan.type().getSimpleName() + " holds";
    }

    /// Tries to refute the violation.
    ///
    /// @param mayStoreNull whether an undefined call could return a value that the logic lacks
    public ObligationSolver.Result solve(ObligationSolver solver, boolean mayStoreNull) {
        var goal =
                mayStoreNull
                        ? Terms.or(violation, Terms.not(unfolding.definesAllCalls()))
                        : violation;
        var axioms = new ArrayList<>(unfolding.axioms());
        if (detail == Detail.FULL) {
            axioms.addAll(unfolding.extensionality());
        }
        var formulas = Values.concat(List.of(facts, goal), Values.map(axioms, Axiom::fact));
        axioms.addAll(new ContractScope(lemmas).axiomsFor(formulas));
        var premises = List.of(new ObligationSolver.Premise("code", facts));
        var informed = solver.assuming(_ -> axioms);
        return detail == Detail.FULL
                ? informed.refute(name(), premises, goal, ObligationSolver.Effort.LOW)
                : informed.refuteContract(name(), premises, goal, rounds());
    }

    /// A required proof must not depend on the seed, but its explanation should be quick.
    private int rounds() {
        if (!plan.isRequired()) {
            return 1;
        }
        return Waivers.areActive() ? 2 : 4;
    }

    /// Searches for small components that the query does not exclude, and passes them to a reader.
    public <T> Optional<T> findModel(
            BooleanSupplier shouldStop, BiFunction<Value, Interpretation, Optional<T>> reader) {
        var opened = values.opened(instance);
        var other =
                new UnknownValues("other!", Map.of(), _ -> {})
                        .read(plan.type(), ContractFormula.PATH, List.of());
        var vocabulary = Failures.ignored(() -> Equality.of(opened, values.opened(other)));
        var formula = Terms.and(facts, violation);
        var instances = unfolding.axioms().isEmpty() ? Terms.TRUE : unfolding.instancesIn(formula);
        return new ModelFinder(vocabulary, List.of(), Library.computedFunctions(), true, shouldStop)
                .readSmallModel(Terms.and(formula, instances), it -> reader.apply(opened, it));
    }
}

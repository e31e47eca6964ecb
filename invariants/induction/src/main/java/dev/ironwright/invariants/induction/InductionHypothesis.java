package dev.ironwright.invariants.induction;

import com.google.common.collect.Maps;

import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.domain.GlobalStateConverter;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.SolverQuery;
import dev.ironwright.invariants.induction.solver.SolverResult;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The induction hypothesis for one problem: the invariants, the constraints, and what is known
/// about duplicate packets.
///
/// On a non-duplicating network, a message class is assumed to have no second copies if that is
/// inductive relative to the invariants, or if a complete search finds none.
final class InductionHypothesis {
    private final InductionProblem problem;
    private final Function<Class<?>, ReachabilityResult> searchForDuplicates;
    private final Map<String, Formula> violationsByInvariant = new LinkedHashMap<>();
    private final Map<Class<?>, PacketCopyBound.MaxCopies> copyBounds = new LinkedHashMap<>();
    private final Set<Class<?>> searchedMessageClasses = new HashSet<>();

    /// @param searchForDuplicates searches for a state with two copies of a packet of a message
    ///     class
    InductionHypothesis(
            InductionProblem problem,
            List<String> invariantNames,
            Function<Class<?>, ReachabilityResult> searchForDuplicates) {
        this.problem = problem;
        this.searchForDuplicates = searchForDuplicates;
        invariantNames.forEach(name ->
                problem.violationFormula(name)
                        .ifPresent(it -> violationsByInvariant.put(name, it)));
        if (problem.space().instance().setup().network().consumes()) {
            inferCopyBounds();
        }
    }

    /// Finds the message classes for which two equal packets are never in flight at once.
    /// First assumes this of every class without duplicates in the initial states, and then
    /// drops each assumption that some step violates.
    private void inferCopyBounds() {
        var stateConverter = new GlobalStateConverter(problem.space());
        for (var messageClass : problem.space().messageClasses()) {
            boolean hasInitialDuplicates =
                    problem.space().initialStates().stream()
                            .anyMatch(it ->
                                    problem.secondCopyFormula(messageClass)
                                            .holds(stateConverter.toFacts(it).orElseThrow()));
            copyBounds.put(
                    messageClass,
                    hasInitialDuplicates
                            ? new PacketCopyBound.MaxCopies.Unbounded(
                                    "an initial state has two copies")
                            : new PacketCopyBound.MaxCopies.ProvedSingleCopy());
        }
        boolean boundsChanged;
        do {
            boundsChanged = false;
            for (var messageClass : singleCopyMessageClasses()) {
                var query =
                        problem.stepQuery(
                                excludedConditions(),
                                Formula.inNextState(problem.secondCopyFormula(messageClass)));
                if (problem.solver().solve(query) instanceof SolverResult.Satisfiable(var step)) {
                    var reason =
                            step.actionName().orElseThrow()
                                    + " may resend the packet while it is in flight";
                    copyBounds.put(messageClass, new PacketCopyBound.MaxCopies.Unbounded(reason));
                    boundsChanged = true;
                }
            }
        } while (boundsChanged);
    }

    private List<Class<?>> singleCopyMessageClasses() {
        return List.copyOf(
                Maps.filterValues(
                                copyBounds,
                                it -> !(it instanceof PacketCopyBound.MaxCopies.Unbounded))
                        .keySet());
    }

    InductionProblem problem() {
        return problem;
    }

    /// Returns the violation of each invariant that could be encoded.
    Map<String, Formula> violationsByInvariant() {
        return violationsByInvariant;
    }

    /// Returns the conditions that are assumed to be false before a step.
    List<Formula> excludedConditions() {
        var conditions = new ArrayList<>(problem.constraintViolations());
        singleCopyMessageClasses()
                .forEach(messageClass -> conditions.add(problem.secondCopyFormula(messageClass)));
        conditions.addAll(violationsByInvariant.values());
        return conditions;
    }

    /// Returns a simplified solution of a query under this hypothesis.
    Optional<FactStep> solve(Formula goalFormula, Optional<Set<String>> actionNames) {
        while (true) {
            var query = new SolverQuery(excludedConditions(), goalFormula, actionNames);
            if (!(problem.solver().solve(query)
                    instanceof SolverResult.Satisfiable(var solution))) {
                return Optional.empty();
            }
            var simplifiedSolution = problem.solver().simplifySolution(query, solution);
            if (!ruleOutDuplicatesIn(simplifiedSolution.stateBefore())) {
                return Optional.of(simplifiedSolution);
            }
        }
    }

    /// Returns a solution with the same action in which each host state and packet also occurs in
    /// explored states, if there is one. It shows what is wrong with their combination.
    FactStep preferExploredValues(Formula goalFormula, FactStep solution, FactTable exploredFacts) {
        var seenFacts =
                IntStream.range(0, exploredFacts.size())
                        .mapToObj(exploredFacts::factAt)
                        .collect(Collectors.toSet());
        var unseenFacts = new BitSet();
        IntStream.range(0, problem.space().size())
                .filter(factId -> !seenFacts.contains(problem.space().factAt(factId)))
                .forEach(unseenFacts::set);
        if (!unseenFacts.intersects(solution.stateBefore())) {
            return solution;
        }
        var query =
                new SolverQuery(
                                excludedConditions(),
                                goalFormula,
                                solution.actionName().map(Set::of))
                        .plusExclusion(Formula.anyFactOf(unseenFacts));
        return problem.solver().solve(query)
                        instanceof SolverResult.Satisfiable(var alternativeSolution)
                ? problem.solver().simplifySolution(query, alternativeSolution)
                : solution;
    }

    /// Searches the reachable states for duplicates of each message class that is duplicated
    /// in a counterexample's state. If a class has no reachable duplicates, adds that
    /// assumption to the induction hypothesis. Returns true if an assumption was added.
    private boolean ruleOutDuplicatesIn(BitSet stateFacts) {
        for (var messageClass : List.copyOf(copyBounds.keySet())) {
            if (problem.secondCopyFormula(messageClass).holds(stateFacts)
                    && searchedMessageClasses.add(messageClass)) {
                var reachability = searchForDuplicates.apply(messageClass);
                copyBounds.put(
                        messageClass,
                        switch (reachability) {
                            case ReachabilityResult.Reachable _ ->
                                    new PacketCopyBound.MaxCopies.Unbounded(
                                            "a reachable state has two copies");
                            case ReachabilityResult.Unreachable(long exploredStateCount) ->
                                    new PacketCopyBound.MaxCopies.AssumedSingleCopy(
                                            exploredStateCount);
                            case ReachabilityResult.Unknown(var reason) ->
                                    new PacketCopyBound.MaxCopies.Unbounded(
                                            "not all reachable states were explored: " + reason);
                        });
                if (reachability instanceof ReachabilityResult.Unreachable) {
                    return true;
                }
            }
        }
        return false;
    }

    List<PacketCopyBound> packetCopyBounds() {
        return copyBounds.entrySet().stream()
                .map(copyBoundEntry ->
                        new PacketCopyBound(
                                copyBoundEntry.getKey().getSimpleName(), copyBoundEntry.getValue()))
                .toList();
    }
}

package dev.ironwright.invariants.induction;

import com.google.common.collect.Maps;

import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.domain.GlobalStates;
import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.Query;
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
final class Hypothesis {
    private final InductionProblem problem;
    private final Function<Class<?>, Reach> searchForCopies;
    private final Map<String, Formula> invariants = new LinkedHashMap<>();
    private final Map<Class<?>, PacketCopyBound.Most> copyBounds = new LinkedHashMap<>();
    private final Set<Class<?>> searchedMessageClasses = new HashSet<>();

    /// @param searchForCopies searches for a state with two copies of a packet of a message class
    Hypothesis(
            InductionProblem problem,
            List<String> names,
            Function<Class<?>, Reach> searchForCopies) {
        this.problem = problem;
        this.searchForCopies = searchForCopies;
        names.forEach(name -> problem.violation(name).ifPresent(it -> invariants.put(name, it)));
        if (problem.space().instance().setup().network().consumes()) {
            inferCopyBounds();
        }
    }

    /// Finds the message classes of which no packet is ever in flight twice. It starts by
    /// assuming this for every class that has no duplicates initially, then drops each
    /// assumption that some step violates.
    private void inferCopyBounds() {
        var states = new GlobalStates(problem.space());
        for (var messageClass : problem.space().kinds()) {
            boolean hasInitialDuplicates =
                    problem.space().initial().stream()
                            .anyMatch(it ->
                                    problem.secondCopy(messageClass)
                                            .holds(states.facts(it).orElseThrow()));
            copyBounds.put(
                    messageClass,
                    hasInitialDuplicates
                            ? new PacketCopyBound.Most.Any("an initial state has two copies")
                            : new PacketCopyBound.Most.One());
        }
        boolean changed;
        do {
            changed = false;
            for (var messageClass : singleCopyMessageClasses()) {
                var query =
                        problem.step(excluded(), Formula.next(problem.secondCopy(messageClass)));
                if (problem.solver().solve(query) instanceof SolverResult.Found(var step)) {
                    var reason =
                            step.action().orElseThrow()
                                    + " may resend the packet while it is in flight";
                    copyBounds.put(messageClass, new PacketCopyBound.Most.Any(reason));
                    changed = true;
                }
            }
        } while (changed);
    }

    private List<Class<?>> singleCopyMessageClasses() {
        return List.copyOf(
                Maps.filterValues(copyBounds, it -> !(it instanceof PacketCopyBound.Most.Any))
                        .keySet());
    }

    InductionProblem problem() {
        return problem;
    }

    /// Returns the violation of each invariant that could be encoded.
    Map<String, Formula> invariants() {
        return invariants;
    }

    /// Returns the conditions that are assumed to be false before a step.
    List<Formula> excluded() {
        var conditions = new ArrayList<>(problem.constraints());
        singleCopyMessageClasses()
                .forEach(messageClass -> conditions.add(problem.secondCopy(messageClass)));
        conditions.addAll(invariants.values());
        return conditions;
    }

    /// Returns a simplified solution of a query under this hypothesis.
    Optional<FactStep> solve(Formula goal, Optional<Set<String>> actions) {
        while (true) {
            var query = new Query(excluded(), goal, actions);
            if (!(problem.solver().solve(query) instanceof SolverResult.Found(var solution))) {
                return Optional.empty();
            }
            var simplified = problem.solver().simplify(query, solution);
            if (!ruleOutCopiesIn(simplified.before())) {
                return Optional.of(simplified);
            }
        }
    }

    /// Returns a solution with the same action in which each host state and packet also occurs in
    /// explored states, if there is one. It shows what is wrong with their combination.
    FactStep preferExploredValues(Formula goal, FactStep solution, Facts exploredFacts) {
        var seenFacts =
                IntStream.range(0, exploredFacts.size())
                        .mapToObj(exploredFacts::fact)
                        .collect(Collectors.toSet());
        var unseenFacts = new BitSet();
        IntStream.range(0, problem.space().size())
                .filter(id -> !seenFacts.contains(problem.space().fact(id)))
                .forEach(unseenFacts::set);
        if (!unseenFacts.intersects(solution.before())) {
            return solution;
        }
        var query =
                new Query(excluded(), goal, solution.action().map(Set::of))
                        .alsoExcluding(Formula.any(unseenFacts));
        return problem.solver().solve(query) instanceof SolverResult.Found(var alternative)
                ? problem.solver().simplify(query, alternative)
                : solution;
    }

    /// Checks whether the duplicate packets in a counterexample's state can occur in reachable
    /// states. Returns true if a message class turns out to have no reachable duplicates; the
    /// induction hypothesis then assumes this.
    private boolean ruleOutCopiesIn(BitSet state) {
        for (var messageClass : List.copyOf(copyBounds.keySet())) {
            if (problem.secondCopy(messageClass).holds(state)
                    && searchedMessageClasses.add(messageClass)) {
                var reachability = searchForCopies.apply(messageClass);
                copyBounds.put(
                        messageClass,
                        switch (reachability) {
                            case Reach.Reachable _ ->
                                    new PacketCopyBound.Most.Any(
                                            "a reachable state has two copies");
                            case Reach.Unreachable(long states) ->
                                    new PacketCopyBound.Most.OneWhereExplored(states);
                            case Reach.Unknown(var reason) ->
                                    new PacketCopyBound.Most.Any(
                                            "not all reachable states were explored: " + reason);
                        });
                if (reachability instanceof Reach.Unreachable) {
                    return true;
                }
            }
        }
        return false;
    }

    List<PacketCopyBound> copies() {
        return copyBounds.entrySet().stream()
                .map(each -> new PacketCopyBound(each.getKey().getSimpleName(), each.getValue()))
                .toList();
    }
}

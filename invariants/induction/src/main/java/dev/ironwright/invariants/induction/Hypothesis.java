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
    private final Map<Class<?>, PacketCopyBound.Most> copies = new LinkedHashMap<>();
    private final Set<Class<?>> searched = new HashSet<>();

    /// @param searchForCopies searches for a state with two copies of a packet of a message class
    Hypothesis(
            InductionProblem problem,
            List<String> names,
            Function<Class<?>, Reach> searchForCopies) {
        this.problem = problem;
        this.searchForCopies = searchForCopies;
        names.forEach(name -> problem.violation(name).ifPresent(it -> invariants.put(name, it)));
        if (problem.space().instance().setup().network().consumes()) {
            boundCopies();
        }
    }

    /// Finds the message classes that are never in flight twice: assumes this of all classes,
    /// then drops each assumption that a step fails to preserve.
    private void boundCopies() {
        var states = new GlobalStates(problem.space());
        for (var kind : problem.space().kinds()) {
            boolean initially =
                    problem.space().initial().stream()
                            .anyMatch(it ->
                                    problem.secondCopy(kind).holds(states.facts(it).orElseThrow()));
            copies.put(
                    kind,
                    initially
                            ? new PacketCopyBound.Most.Any("an initial state has two copies")
                            : new PacketCopyBound.Most.One());
        }
        boolean changed;
        do {
            changed = false;
            for (var kind : singleKinds()) {
                var query = problem.step(excluded(), Formula.next(problem.secondCopy(kind)));
                if (problem.solver().solve(query) instanceof SolverResult.Found(var step)) {
                    var why =
                            step.action().orElseThrow()
                                    + " may resend the packet while it is in flight";
                    copies.put(kind, new PacketCopyBound.Most.Any(why));
                    changed = true;
                }
            }
        } while (changed);
    }

    private List<Class<?>> singleKinds() {
        return List.copyOf(
                Maps.filterValues(copies, it -> !(it instanceof PacketCopyBound.Most.Any))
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
        singleKinds().forEach(kind -> conditions.add(problem.secondCopy(kind)));
        conditions.addAll(invariants.values());
        return conditions;
    }

    /// Returns a simplified solution of a query under this hypothesis.
    Optional<FactStep> solve(Formula goal, Optional<Set<String>> actions) {
        while (true) {
            var query = new Query(excluded(), goal, actions);
            if (!(problem.solver().solve(query) instanceof SolverResult.Found(var found))) {
                return Optional.empty();
            }
            var simplified = problem.solver().simplify(query, found);
            if (!ruleOutCopiesIn(simplified.before())) {
                return Optional.of(simplified);
            }
        }
    }

    /// Returns a solution with the same action in which each host state and packet also occurs in
    /// explored states, if there is one. It shows what is wrong with their combination.
    FactStep plausible(Formula goal, FactStep found, Facts explored) {
        var seen =
                IntStream.range(0, explored.size())
                        .mapToObj(explored::fact)
                        .collect(Collectors.toSet());
        var unseen = new BitSet();
        IntStream.range(0, problem.space().size())
                .filter(id -> !seen.contains(problem.space().fact(id)))
                .forEach(unseen::set);
        if (!unseen.intersects(found.before())) {
            return found;
        }
        var query =
                new Query(excluded(), goal, found.action().map(Set::of))
                        .alsoExcluding(Formula.any(unseen));
        return problem.solver().solve(query) instanceof SolverResult.Found(var other)
                ? problem.solver().simplify(query, other)
                : found;
    }

    /// Searches the reachable states for the duplicate packets that a counterexample
    /// contains. Returns true if one is unreachable, which strengthens the hypothesis.
    private boolean ruleOutCopiesIn(BitSet state) {
        for (var kind : List.copyOf(copies.keySet())) {
            if (problem.secondCopy(kind).holds(state) && searched.add(kind)) {
                var reach = searchForCopies.apply(kind);
                copies.put(
                        kind,
                        switch (reach) {
                            case Reach.Reachable _ ->
                                    new PacketCopyBound.Most.Any(
                                            "a reachable state has two copies");
                            case Reach.Unreachable(long states) ->
                                    new PacketCopyBound.Most.OneWhereExplored(states);
                            case Reach.Unknown(var why) ->
                                    new PacketCopyBound.Most.Any(
                                            "not all reachable states were explored: " + why);
                        });
                if (reach instanceof Reach.Unreachable) {
                    return true;
                }
            }
        }
        return false;
    }

    List<PacketCopyBound> copies() {
        return copies.entrySet().stream()
                .map(each -> new PacketCopyBound(each.getKey().getSimpleName(), each.getValue()))
                .toList();
    }
}

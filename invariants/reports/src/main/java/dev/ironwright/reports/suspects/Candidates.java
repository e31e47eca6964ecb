package dev.ironwright.reports.suspects;

import com.google.common.collect.Iterables;

import dev.ironwright.reports.suspects.LocalStep.Branch;
import dev.ironwright.reports.suspects.ParallelSearch.Remainder;
import dev.ironwright.reports.suspects.StepLabels.Label;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Lists the guards that forbid a step of the counterexample, and finds those that remove all
/// violations from a graph.
final class Candidates {
    /// A guard under which the graph has no violation.
    ///
    /// @param stateIndex the state after the first step of the counterexample that it forbids
    /// @param branch the branch of that step
    /// @param mixesUnits whether its condition compares numbers of different [Units]
    record Finding(
            Guard guard, int stateIndex, Branch branch, boolean mixesUnits, Remainder remainder) {}

    /// The work of creating a condition, in the units of [Budget].
    private static final int CONDITION_WORK = 10;

    private final StepReader reader;
    private final StepLabels labels;
    private final List<Label> traceSteps;
    private final Budget budget;
    private final Map<Class<?>, Terms> termsByAction = new HashMap<>();
    private final Map<Class<?>, Set<Branch>> branchesByAction = new HashMap<>();
    private final Units units = new Units();

    private final Set<Guard> guards = new LinkedHashSet<>();

    Candidates(StepReader reader, StepLabels labels, List<Label> traceSteps, Budget budget) {
        this.reader = reader;
        this.labels = labels;
        this.traceSteps = traceSteps;
        this.budget = budget;
        labels.byAction().forEach(this::observeAction);
        for (var label : traceSteps) {
            if (label.local() != null) {
                addGuardsOf(label.local());
            }
        }
    }

    private void observeAction(Class<?> action, List<Label> actionLabels) {
        var stepsByBranch = new LinkedHashMap<Branch, List<LocalStep>>();
        for (var label : actionLabels) {
            var step = Objects.requireNonNull(label.local());
            stepsByBranch.computeIfAbsent(step.branch(), _ -> new ArrayList<>()).add(step);
        }
        var terms = new Terms(reader.instance().bounds().getClass());
        stepsByBranch.values().forEach(steps -> units.observe(steps, terms));
        termsByAction.put(action, terms);
        branchesByAction.put(action, Set.copyOf(stepsByBranch.keySet()));
    }

    private void addGuardsOf(LocalStep step) {
        var action = step.branch().action();
        var terms = Objects.requireNonNull(termsByAction.get(action)).at(step);
        budget.spend((long) CONDITION_WORK * terms.size() * terms.size());
        for (var condition : Condition.trueAt(step, terms)) {
            guards.add(new Guard(action, null, condition));
            if (branchesOf(action).size() > 1) {
                guards.add(new Guard(action, step.branch(), condition));
            }
        }
    }

    private Set<Branch> branchesOf(Class<?> action) {
        return Objects.requireNonNull(branchesByAction.get(action));
    }

    Suspect suspectOf(Finding finding) {
        var guard = finding.guard();

        var experiment = new Experiment(reader, guard, guard.sentence(branchesOf(guard.action())));
        return new Suspect(finding.stateIndex(), finding.branch().line(), experiment);
    }

    List<Finding> findSafe(StepGraph graph) {
        // A guard must break every counterexample, so a few of them refute most guards cheaply.
        var counterexamples = graph.sampleCounterexamples();
        var pathsByAction = new HashMap<Class<?>, List<List<LocalStep>>>();
        var guardsByEffect = new LinkedHashMap<BitSet, List<Guard>>();
        for (var guard : guards) {
            var paths =
                    pathsByAction.computeIfAbsent(
                            guard.action(), it -> project(counterexamples, it));
            if (breaksAll(guard, paths)) {
                guardsByEffect
                        .computeIfAbsent(forbiddenBy(guard), _ -> new ArrayList<>())
                        .add(guard);
            }
        }
        var effects = List.copyOf(guardsByEffect.keySet());
        var remainders = ParallelSearch.run(graph, effects, budget).iterator();
        var findings = new ArrayList<Finding>();
        guardsByEffect.forEach((forbidden, equivalent) -> {
            var remainder = remainders.next();
            if (remainder.isPresent()) {
                equivalent.forEach(it -> findings.add(findingOf(it, forbidden, remainder.get())));
            }
        });
        return findings;
    }

    private Finding findingOf(Guard guard, BitSet forbidden, Remainder remainder) {
        int index = Iterables.indexOf(traceSteps, it -> forbidden.get(it.id()));
        assert index >= 0 : "a guard forbids the step at which it was listed";
        var step = Objects.requireNonNull(traceSteps.get(index).local());
        boolean mixesUnits = units.areMixedBy(guard.condition(), step);
        return new Finding(guard, index + 1, step.branch(), mixesUnits, remainder);
    }

    /// Returns the steps of each path that belong to an action, with the fewest steps first.
    private List<List<LocalStep>> project(List<List<Integer>> paths, Class<?> action) {
        return paths.stream()
                .map(path ->
                        path.stream()
                                .map(id -> labels.get(id).local())
                                .filter(Objects::nonNull)
                                .filter(it -> it.branch().action() == action)
                                .toList())
                .sorted(Comparator.comparingInt(List::size))
                .toList();
    }

    private boolean breaksAll(Guard guard, List<List<LocalStep>> paths) {
        for (var path : paths) {
            budget.spend(path.size());
            if (!Iterables.any(path, guard::forbids)) {
                return false;
            }
        }
        return true;
    }

    private BitSet forbiddenBy(Guard guard) {
        var actionLabels = Objects.requireNonNull(labels.byAction().get(guard.action()));
        budget.spend(actionLabels.size());
        var forbidden = new BitSet();
        for (var label : actionLabels) {
            if (guard.forbids(Objects.requireNonNull(label.local()))) {
                forbidden.set(label.id());
            }
        }
        return forbidden;
    }
}

package dev.ironwright.explorer.reference;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/// The reference model checker: a plain breadth-first search that evaluates every claim in
/// every state.
///
/// Each level is completed, and the shortest counterexample is reported. On a tie, violations
/// precede deadlocks and are ordered by claim name.
public final class ReferenceExplorer {

    private final Steps steps;
    private final Claims claims;
    private final Plan plan;
    private final Set<State> seen = new HashSet<>();
    private final List<State> pruned = new ArrayList<>();
    private final TreeSet<Finding> findings = new TreeSet<>(Finding.ORDER);
    private final TreeSet<String> unreachedGoals;
    private long generated;
    private int depth;

    private ReferenceExplorer(Instance instance, Plan plan) {
        this.steps = new Steps(instance);
        this.claims = new Claims(instance);
        this.plan = plan;
        this.unreachedGoals = new TreeSet<>(claims.goals());
    }

    /// The result of a search, which every optimized search must reproduce.
    ///
    /// @param verdict by its label, such as `holds-within`
    /// @param property the claim that is broken, when one is
    /// @param length the number of states of a shortest trace, when there is one to show
    /// @param unreached the goals that no state met, by name
    public record Findings(
            String verdict,
            Optional<String> property,
            OptionalInt length,
            long distinct,
            long generated,
            int depth,
            List<String> unreached) {

        /// Extracts the findings from a report of the checker.
        public static Findings of(Report report) {
            var verdict = report.verdict();
            return new Findings(
                    verdict.label(),
                    verdict instanceof Verdict.Violated violated
                            ? Optional.of(violated.property())
                            : Optional.empty(),
                    verdict.counterexample().stream().mapToInt(Trace::length).findFirst(),
                    report.census().distinct(),
                    report.census().generated(),
                    report.census().depth(),
                    unreached(report));
        }

        private static List<String> unreached(Report report) {
            var claims = new Claims(report.instance());
            return claims.goals().stream()
                    .filter(goal -> !report.goals().containsKey(goal))
                    .toList();
        }
    }

    /// A violation of the named claim, or a deadlock if there is no name, with its trace
    /// length.
    private record Finding(int length, Optional<String> property) {
        static final Comparator<Finding> ORDER =
                comparingInt(Finding::length)
                        .thenComparing(it -> it.property().isEmpty())
                        .thenComparing(it -> it.property().orElse(""));
    }

    /// Searches until it finds a counterexample, reaches the depth limit or has visited all
    /// states.
    public static Findings explore(Instance instance, Plan plan) {
        return new ReferenceExplorer(instance, plan).explore();
    }

    /// The findings together with the numbers of pruned states.
    ///
    /// @param leftOut the number of generated states that each constraint pruned
    public record Bounded(Findings findings, Map<String, Long> leftOut) {}

    /// As [#explore], and also counts the pruned states.
    public static Bounded exploreBounded(Instance instance, Plan plan) {
        var explorer = new ReferenceExplorer(instance, plan);
        var findings = explorer.explore();
        var leftOut =
                explorer.pruned.stream()
                        .flatMap(state -> explorer.claims.constraintsBrokenBy(state).stream())
                        .collect(groupingBy(name -> name, counting()));
        return new Bounded(findings, leftOut);
    }

    private Findings explore() {
        var level = new ArrayList<State>();
        steps.initial()
                .forEach(state -> {
                    visit(state, level);
                    claims.refinementsViolatedInitially(state).forEach(this::addViolation);
                });
        if (level.isEmpty()) {
            return new Findings(
                    "error",
                    Optional.empty(),
                    OptionalInt.empty(),
                    0,
                    generated,
                    0,
                    List.copyOf(unreachedGoals));
        }
        while (!level.isEmpty()) {
            depth++;
            if (!findings.isEmpty() || depth == plan.maxDepth()) {
                break;
            }
            var next = new ArrayList<State>();
            level.forEach(state -> expand(state, next));
            level.clear();
            level.addAll(next);
        }
        return report(level.isEmpty());
    }

    private void expand(State state, List<State> next) {
        var after = steps.after(state);
        boolean stuck =
                after.stream().noneMatch(Steps.Next::isProgress)
                        && !claims.isFinal(state)
                        && !steps.waitForClocks(state);
        if (stuck && plan.deadlock()) {
            findings.add(new Finding(depth, Optional.empty()));
        }
        for (var each : after) {
            visit(each.state(), next);
            claims.brokenBy(state, each.state()).forEach(this::addViolation);
        }
    }

    /// Counts a generated state. If the state is new, checks its invariants and adds it to
    /// `level`, unless a state constraint prunes it.
    private void visit(State state, List<State> level) {
        generated++;
        if (!seen.add(state)) {
            return;
        }
        if (!claims.withinBounds(state)) {
            pruned.add(state);
            claims.brokenBy(state).forEach(this::addViolation);
        } else {
            level.add(state);
            claims.brokenBy(state).forEach(this::addViolation);
            unreachedGoals.removeAll(claims.goalsReachedBy(state));
        }
    }

    private void addViolation(String brokenClaim) {
        findings.add(new Finding(depth + 1, Optional.of(brokenClaim)));
    }

    private Findings report(boolean exhausted) {
        var first = findings.isEmpty() ? Optional.<Finding>empty() : Optional.of(findings.first());
        return new Findings(
                first.map(it -> it.property().isPresent() ? "violated" : "deadlock")
                        .orElse(
                                !exhausted
                                        ? "holds-within"
                                        : unreachedGoals.isEmpty() ? "holds" : "unreached"),
                first.flatMap(Finding::property),
                first.stream().mapToInt(Finding::length).findFirst(),
                seen.size() - pruned.size(),
                generated,
                depth,
                List.copyOf(unreachedGoals));
    }
}

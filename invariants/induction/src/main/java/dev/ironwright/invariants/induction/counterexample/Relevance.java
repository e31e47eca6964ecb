package dev.ironwright.invariants.induction.counterexample;

import com.google.common.collect.Lists;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.Query;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Determines which parts of a counterexample to induction cause it. A field is irrelevant if each
/// of its values either still causes the violation or is excluded by the invariants.
public final class Relevance {
    /// A field is considered relevant if more combinations would have to be tried.
    private static final int MAX_VARIANTS = 2_000;

    private final StateSpace space;
    private final TransitionSet moves;
    private final FactStep step;
    private final Query query;
    private final BitSet state;
    private final Map<Integer, List<Integer>> variants = new LinkedHashMap<>();

    private Relevance(InductionProblem problem, Query query, FactStep step) {
        space = problem.space();
        moves = problem.moves();
        this.step = step;
        this.query = step.action().map(action -> query.by(Set.of(action))).orElse(query);
        state = step.before();
    }

    /// Returns the parts of the first state that matter.
    ///
    /// @param step a simplified solution of the query
    public static List<RelevantPart> of(InductionProblem problem, Query query, FactStep step) {
        var relevance = new Relevance(problem, query, step);
        var essential = problem.solver().essentialFacts(step);
        var parts = new ArrayList<RelevantPart>();
        step.before().stream()
                .forEach(fact -> relevance.part(fact, essential.get(fact)).ifPresent(parts::add));
        long candidates = relevance.space.packets().filter(relevance::wouldPrevent).count();
        if (candidates > 0) {
            parts.add(new RelevantPart.Missing(candidates));
        }
        return parts;
    }

    /// Returns true if the invariants allow an additional packet with which the goal is not met.
    private boolean wouldPrevent(int packet) {
        HangGuard.checkDeadline();
        var variant = (BitSet) state.clone();
        variant.set(packet);
        return !state.get(packet) && prevents(variant);
    }

    /// Returns true if the invariants allow a state in which the same host cannot meet the goal.
    private boolean prevents(BitSet variant) {
        var slots = step.move().map(move -> move.label().slots());
        return query.admits(variant)
                && moves.stepsOrState(variant, query.actions())
                        .noneMatch(it ->
                                it.move().map(move -> move.label().slots()).equals(slots)
                                        && it.satisfies(query.goal()));
    }

    private Optional<RelevantPart> part(int fact, boolean essential) {
        int slot = space.slotOf(fact);
        if (space.fact(fact) instanceof SecondCopy(var packet)) {
            return Optional.of(new RelevantPart.Present(packet, Set.of()));
        }
        if (slot >= 0 && !essential && tryReplacing(fact, space.factsOf(slot).boxed().toList())) {
            variants.remove(fact);
            return Optional.empty();
        }
        var irrelevantFields = new TreeSet<String>();
        if (Fields.isExpandable(content(fact))) {
            for (var path : Fields.paths(content(fact))) {
                irrelevantFields.add(path);
                var peers = slot >= 0 ? space.factsOf(slot) : space.packets();
                if (!tryReplacing(
                        fact,
                        peers.filter(it -> differsOnlyIn(fact, it, irrelevantFields))
                                .boxed()
                                .toList())) {
                    irrelevantFields.remove(path);
                }
            }
        }
        return Optional.of(
                slot < 0
                        ? new RelevantPart.Present(space.packet(fact), irrelevantFields)
                        : new RelevantPart.Part(
                                space.name(slot), space.fact(fact), irrelevantFields));
    }

    private Object content(int fact) {
        return space.fact(fact) instanceof Packet<?> packet ? packet.message() : space.value(fact);
    }

    private boolean differsOnlyIn(int fact, int other, Set<String> ignoredPaths) {
        return (space.slotOf(fact) >= 0
                        || space.packet(fact).source().equals(space.packet(other).source())
                                && space.packet(fact)
                                        .destination()
                                        .equals(space.packet(other).destination()))
                && Fields.alike(content(fact), content(other), ignoredPaths);
    }

    /// Returns whether the counterexample persists when a fact is replaced by each
    /// alternative, in combination with the replacements accepted so far. If so, accepts
    /// these too.
    private boolean tryReplacing(int fact, List<Integer> replacements) {
        var tried = new LinkedHashMap<>(variants);
        tried.put(fact, replacements);
        if (tried.values().stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b)
                > MAX_VARIANTS) {
            return false;
        }
        for (var chosen : Lists.cartesianProduct(List.copyOf(tried.values()))) {
            HangGuard.checkDeadline();
            var variant = (BitSet) state.clone();
            tried.keySet().forEach(variant::clear);
            chosen.forEach(variant::set);
            if (prevents(variant)) {
                return false;
            }
        }
        variants.put(fact, replacements);
        return true;
    }
}

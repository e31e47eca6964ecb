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
    private final TransitionSet transitions;
    private final FactStep step;
    private final Query query;
    private final BitSet state;
    private final Map<Integer, List<Integer>> acceptedReplacements = new LinkedHashMap<>();

    private Relevance(InductionProblem problem, Query query, FactStep step) {
        space = problem.space();
        transitions = problem.moves();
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
                .forEach(fact ->
                        relevance.relevantPart(fact, essential.get(fact)).ifPresent(parts::add));
        long preventingPackets =
                relevance.space.packets().filter(relevance::packetPreventsViolation).count();
        if (preventingPackets > 0) {
            parts.add(new RelevantPart.Missing(preventingPackets));
        }
        return parts;
    }

    /// Returns whether adding a packet to the counterexample's state would prevent the
    /// violation while the invariants still hold.
    private boolean packetPreventsViolation(int packet) {
        HangGuard.checkDeadline();
        var modifiedState = (BitSet) state.clone();
        modifiedState.set(packet);
        return !state.get(packet) && preventsViolation(modifiedState);
    }

    /// Returns whether a modified state still satisfies the invariants but no longer leads to
    /// the violation. Only steps that access the same state variables as the counterexample's
    /// step are considered.
    private boolean preventsViolation(BitSet modifiedState) {
        var slots = step.move().map(move -> move.label().slots());
        return query.admits(modifiedState)
                && transitions
                        .stepsOrState(modifiedState, query.actions())
                        .noneMatch(it ->
                                it.move().map(move -> move.label().slots()).equals(slots)
                                        && it.satisfies(query.goal()));
    }

    private Optional<RelevantPart> relevantPart(int fact, boolean essential) {
        int slot = space.slotOf(fact);
        if (space.fact(fact) instanceof SecondCopy(var packet)) {
            return Optional.of(new RelevantPart.Present(packet, Set.of()));
        }
        if (slot >= 0 && !essential && tryReplacing(fact, space.factsOf(slot).boxed().toList())) {
            acceptedReplacements.remove(fact);
            return Optional.empty();
        }
        var irrelevantFields = new TreeSet<String>();
        if (Fields.isExpandable(valueOrMessage(fact))) {
            for (var path : Fields.paths(valueOrMessage(fact))) {
                irrelevantFields.add(path);
                var alternatives = slot >= 0 ? space.factsOf(slot) : space.packets();
                if (!tryReplacing(
                        fact,
                        alternatives
                                .filter(it -> differsOnlyIn(fact, it, irrelevantFields))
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

    private Object valueOrMessage(int fact) {
        return space.fact(fact) instanceof Packet<?> packet ? packet.message() : space.value(fact);
    }

    private boolean differsOnlyIn(int fact, int other, Set<String> ignoredPaths) {
        return (space.slotOf(fact) >= 0
                        || space.packet(fact).source().equals(space.packet(other).source())
                                && space.packet(fact)
                                        .destination()
                                        .equals(space.packet(other).destination()))
                && Fields.equalExcept(valueOrMessage(fact), valueOrMessage(other), ignoredPaths);
    }

    /// Returns whether the counterexample survives every replacement of one value or packet
    /// (`fact`) by one of `replacements`. Replacements that were accepted earlier are tried in
    /// combination. On success, these replacements are accepted too.
    private boolean tryReplacing(int fact, List<Integer> replacements) {
        var combinedReplacements = new LinkedHashMap<>(acceptedReplacements);
        combinedReplacements.put(fact, replacements);
        if (combinedReplacements.values().stream()
                        .mapToDouble(List::size)
                        .reduce(1, (a, b) -> a * b)
                > MAX_VARIANTS) {
            return false;
        }
        for (var combination : Lists.cartesianProduct(List.copyOf(combinedReplacements.values()))) {
            HangGuard.checkDeadline();
            var modifiedState = (BitSet) state.clone();
            combinedReplacements.keySet().forEach(modifiedState::clear);
            combination.forEach(modifiedState::set);
            if (preventsViolation(modifiedState)) {
                return false;
            }
        }
        acceptedReplacements.put(fact, replacements);
        return true;
    }
}

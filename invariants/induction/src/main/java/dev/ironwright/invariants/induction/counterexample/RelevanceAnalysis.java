package dev.ironwright.invariants.induction.counterexample;

import com.google.common.collect.Lists;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.SolverQuery;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Determines which parts of a counterexample to induction cause it. A field is irrelevant if the
/// invariants allow it another value, and each value that they allow still causes the violation.
public final class RelevanceAnalysis {
    /// A field is considered relevant if more combinations would have to be tried.
    private static final int MAX_COMBINATIONS = 2_000;

    private final StateSpace stateSpace;
    private final TransitionSet transitions;
    private final FactStep solverStep;
    private final SolverQuery query;
    private final BitSet stateFacts;
    private final Map<Integer, List<Integer>> acceptedReplacements = new LinkedHashMap<>();

    private RelevanceAnalysis(InductionProblem problem, SolverQuery query, FactStep solverStep) {
        stateSpace = problem.space();
        transitions = problem.transitions();
        this.solverStep = solverStep;
        this.query =
                solverStep
                        .actionName()
                        .map(actionName -> query.restrictedToActions(Set.of(actionName)))
                        .orElse(query);
        stateFacts = solverStep.stateBefore();
    }

    /// Returns the parts of the first state that matter.
    ///
    /// @param solverStep a simplified solution of the query
    public static List<RelevantStatePart> findRelevantParts(
            InductionProblem problem, SolverQuery query, FactStep solverStep) {
        var analysis = new RelevanceAnalysis(problem, query, solverStep);
        var essentialFacts = problem.solver().essentialFacts(solverStep);
        var relevantParts = new ArrayList<RelevantStatePart>();
        solverStep.stateBefore().stream()
                .forEach(factId ->
                        analysis.relevantPart(factId, essentialFacts.get(factId))
                                .ifPresent(relevantParts::add));
        long preventingPacketCount =
                analysis.stateSpace
                        .packetFactIds()
                        .filter(analysis::packetPreventsViolation)
                        .count();
        if (preventingPacketCount > 0) {
            relevantParts.add(new RelevantStatePart.AbsentPackets(preventingPacketCount));
        }
        return relevantParts;
    }

    /// Returns whether adding a packet to the counterexample's state would prevent the
    /// violation while the invariants still hold.
    private boolean packetPreventsViolation(int packetFactId) {
        HangGuard.checkDeadline();
        var modifiedState = (BitSet) stateFacts.clone();
        modifiedState.set(packetFactId);
        return !stateFacts.get(packetFactId) && preventsViolation(modifiedState);
    }

    /// Returns whether a modified state still satisfies the invariants but no longer leads to
    /// the violation. Only steps that access the same state variables as the counterexample's
    /// step are considered.
    private boolean preventsViolation(BitSet modifiedState) {
        var accessedSlots = solverStep.transition().map(move -> move.signature().accessedSlots());
        return query.admitsState(modifiedState)
                && transitions
                        .stepsOrState(modifiedState, query.allowedActions())
                        .noneMatch(it ->
                                it.transition()
                                                .map(move -> move.signature().accessedSlots())
                                                .equals(accessedSlots)
                                        && it.satisfies(query.goal()));
    }

    private Optional<RelevantStatePart> relevantPart(int factId, boolean isEssential) {
        int slot = stateSpace.slotOf(factId);
        if (stateSpace.factAt(factId) instanceof SecondCopy(var packet)) {
            return Optional.of(new RelevantStatePart.RequiredPacket(packet, Set.of()));
        }
        if (stateSpace.factAt(factId) instanceof SharedPart part && part.values().isEmpty()) {
            return Optional.empty();
        }
        if (slot >= 0
                && !isEssential
                && tryReplacing(factId, stateSpace.factIdsOf(slot).boxed().toList())) {
            acceptedReplacements.remove(factId);
            return Optional.empty();
        }
        var irrelevantFields = new TreeSet<String>();
        if (RecordPaths.isExpandable(valueOrMessage(factId))) {
            for (var fieldPath : RecordPaths.leafPaths(valueOrMessage(factId))) {
                irrelevantFields.add(fieldPath);
                var alternativeFactIds =
                        slot >= 0 ? stateSpace.factIdsOf(slot) : stateSpace.packetFactIds();
                if (!tryReplacing(
                        factId,
                        alternativeFactIds
                                .filter(it -> differsOnlyIn(factId, it, irrelevantFields))
                                .boxed()
                                .toList())) {
                    irrelevantFields.remove(fieldPath);
                }
            }
        }
        if (!irrelevantFields.isEmpty()) {
            irrelevantFields.retainAll(fieldsThatCanVary(factId, irrelevantFields));
        }
        return Optional.of(
                slot < 0
                        ? new RelevantStatePart.RequiredPacket(
                                stateSpace.packetOfFact(factId), irrelevantFields)
                        : new RelevantStatePart.RequiredValue(
                                stateSpace.slotName(slot),
                                stateSpace.factAt(factId) instanceof SharedPart part
                                        ? part.displayValue()
                                        : stateSpace.factAt(factId),
                                irrelevantFields));
    }

    /// Returns the fields that differ in some accepted replacement that satisfies the invariants.
    /// The invariants determine the others, so no other value of theirs has been tested.
    private Set<String> fieldsThatCanVary(int factId, Set<String> fieldPaths) {
        var original = valueOrMessage(factId);
        int position = List.copyOf(acceptedReplacements.keySet()).indexOf(factId);
        var varyingPaths = new TreeSet<String>();
        for (var combination : Lists.cartesianProduct(List.copyOf(acceptedReplacements.values()))) {
            HangGuard.checkDeadline();
            var replacement = valueOrMessage(combination.get(position));
            var changedPaths =
                    fieldPaths.stream()
                            .filter(path ->
                                    !RecordPaths.valueAt(path, original)
                                            .equals(RecordPaths.valueAt(path, replacement)))
                            .toList();
            if (!varyingPaths.containsAll(changedPaths)
                    && query.admitsState(stateWith(acceptedReplacements.keySet(), combination))) {
                varyingPaths.addAll(changedPaths);
            }
        }
        return varyingPaths;
    }

    private BitSet stateWith(Set<Integer> removedFactIds, List<Integer> addedFactIds) {
        var modifiedState = (BitSet) stateFacts.clone();
        removedFactIds.forEach(modifiedState::clear);
        addedFactIds.forEach(modifiedState::set);
        return modifiedState;
    }

    private Object valueOrMessage(int factId) {
        return switch (stateSpace.factAt(factId)) {
            case Packet<?> packet -> packet.message();
            case SharedPart part -> part.displayValue();
            default -> stateSpace.valueOfFact(factId);
        };
    }

    private boolean differsOnlyIn(int factId, int otherFactId, Set<String> ignoredPaths) {
        return (stateSpace.slotOf(factId) >= 0
                        || stateSpace
                                        .packetOfFact(factId)
                                        .source()
                                        .equals(stateSpace.packetOfFact(otherFactId).source())
                                && stateSpace
                                        .packetOfFact(factId)
                                        .destination()
                                        .equals(stateSpace.packetOfFact(otherFactId).destination()))
                && RecordPaths.equalExcept(
                        valueOrMessage(factId), valueOrMessage(otherFactId), ignoredPaths);
    }

    /// Tests whether one value or packet (`factId`) is irrelevant to a counterexample. Returns
    /// true, and records the replacements, if the violation remains when it is replaced by
    /// each of `replacementFactIds`. Each replacement is tested in combination with all those
    /// recorded earlier.
    private boolean tryReplacing(int factId, List<Integer> replacementFactIds) {
        var combinedReplacements = new LinkedHashMap<>(acceptedReplacements);
        combinedReplacements.put(factId, replacementFactIds);
        if (combinedReplacements.values().stream()
                        .mapToDouble(List::size)
                        .reduce(1, (a, b) -> a * b)
                > MAX_COMBINATIONS) {
            return false;
        }
        for (var combination : Lists.cartesianProduct(List.copyOf(combinedReplacements.values()))) {
            HangGuard.checkDeadline();
            if (preventsViolation(stateWith(combinedReplacements.keySet(), combination))) {
                return false;
            }
        }
        acceptedReplacements.put(factId, replacementFactIds);
        return true;
    }
}

package dev.ironwright.invariants.induction.solver;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import com.google.common.primitives.ImmutableIntArray;
import com.google.common.primitives.Ints;

import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.moves.GhostUpdates;
import dev.ironwright.invariants.induction.moves.LocalTransition;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.invariants.induction.moves.TransitionSignature;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Encodes one step of a model as clauses, and translates formulas about that step to literals.
///
/// Every fact has a variable before the step and a literal after it. Exactly one label is chosen,
/// or the idle step, which stands for queries about a single state.
final class StepEncoding {

    private static final int MAX_REDUNDANT_CLAUSES = 1_000_000;

    private final StateSpace space;
    private final SatProblem satProblem;
    private final int[] literalsBefore;
    private final int[] literalsAfter;
    private final int[] slotChangedLiterals;
    private final int idleLiteral;
    private final int outOfDomainLiteral;
    private final Map<TransitionSignature, Integer> signatureLiterals = new LinkedHashMap<>();
    private final Map<String, Integer> actionLiterals = new HashMap<>();
    private final Map<Gate, Integer> gateLiterals = new HashMap<>();
    private final Map<Gate, Integer> membershipLiterals = new HashMap<>();
    private long redundantClauseCount;

    /// A literal that implies that a formula has a value, before or after the step.
    private record Gate(Formula formula, boolean isAfterStep, boolean truthValue) {}

    StepEncoding(StateSpace space, TransitionSet transitions, SatProblem satProblem) {
        this.space = space;
        this.satProblem = satProblem;
        literalsBefore = new int[space.size()];
        literalsAfter = new int[space.size()];
        slotChangedLiterals = new int[space.slotCount()];
        idleLiteral = satProblem.newVariable();
        transitions
                .transitionsBySignature()
                .keySet()
                .forEach(signature -> signatureLiterals.put(signature, satProblem.newVariable()));
        satProblem.requireExactlyOne(
                Ints.concat(new int[] {idleLiteral}, Ints.toArray(signatureLiterals.values())));
        for (var actionName : TransitionSet.actionNames(space.instance())) {
            actionLiterals.put(
                    actionName,
                    anySignatureLiteral(signature -> signature.actionName().equals(actionName)));
        }
        for (int slot = 0; slot < space.slotCount(); slot++) {
            encodeSlot(slot, transitions.ghostUpdates());
        }
        encodePackets();
        transitions.transitionsBySignature().forEach(this::encodeTransitions);
        outOfDomainLiteral =
                satProblem.orLiteral(
                        anySignatureLiteral(TransitionSignature::leavesDomains),
                        encodeGhostUpdates(transitions.ghostUpdates()));
    }

    private int signatureLiteral(TransitionSignature signature) {
        return Objects.requireNonNull(signatureLiterals.get(signature));
    }

    private int anySignatureLiteral(Predicate<TransitionSignature> isIncluded) {
        return anyChosenLiteral(signatureLiterals.keySet().stream().filter(isIncluded).toList());
    }

    private int anyChosenLiteral(Collection<TransitionSignature> selectedSignatures) {
        return satProblem.orLiteral(
                selectedSignatures.stream().mapToInt(this::signatureLiteral).toArray());
    }

    private void encodeSlot(int slot, GhostUpdates ghostUpdates) {
        slotChangedLiterals[slot] =
                slot == space.ghostSlot()
                        ? anyChosenLiteral(ghostUpdates.updateTables().keySet())
                        : anySignatureLiteral(
                                signature -> signature.accessedSlots().contains(slot));
        for (int factId : space.factIdsOf(slot).toArray()) {
            literalsBefore[factId] = satProblem.newVariable();
            literalsAfter[factId] = satProblem.newVariable();
            satProblem.addClause(
                    slotChangedLiterals[slot], -literalsBefore[factId], literalsAfter[factId]);
            satProblem.addClause(
                    slotChangedLiterals[slot], literalsBefore[factId], -literalsAfter[factId]);
        }
        satProblem.requireExactlyOne(
                space.factIdsOf(slot).map(factId -> literalsBefore[factId]).toArray());
        satProblem.requireExactlyOne(
                space.factIdsOf(slot).map(factId -> literalsAfter[factId]).toArray());
    }

    /// Adds clauses that describe how a step changes the packets in flight. Each packet has
    /// two literals: "at least one copy" and "at least two copies".
    ///
    /// Higher counts are not represented, so receiving a duplicated packet is assumed to leave
    /// one copy. Only the second literal can be inexact after the step, and only if the packet
    /// was already duplicated.
    private void encodePackets() {
        var sendersByPacket = ArrayListMultimap.<Integer, TransitionSignature>create();
        var doubleSendersByPacket = ArrayListMultimap.<Integer, TransitionSignature>create();
        var consumersByPacket = ArrayListMultimap.<Integer, TransitionSignature>create();
        for (var signature : signatureLiterals.keySet()) {
            var sentByStep = new HashSet<Integer>();
            signature
                    .sentFactIds()
                    .forEach(it ->
                            (sentByStep.add(it) ? sendersByPacket : doubleSendersByPacket)
                                    .put(it, signature));
            if (signature.consumesPacket()) {
                consumersByPacket.put(signature.receivedFactId(), signature);
            }
        }
        boolean countsPacketCopies = space.instance().setup().network().consumes();
        for (int packetId : space.packetFactIds().toArray()) {
            int inFlightLiteral = satProblem.newVariable();
            int secondCopyLiteral =
                    countsPacketCopies
                            ? satProblem.newVariable()
                            : satProblem.constantLiteral(false);
            satProblem.addClause(-secondCopyLiteral, inFlightLiteral);
            int sentByStep = anyChosenLiteral(sendersByPacket.get(packetId));
            int consumedLiteral = anyChosenLiteral(consumersByPacket.get(packetId));
            int stillInFlightLiteral =
                    satProblem.orLiteral(
                            secondCopyLiteral,
                            satProblem.andLiteral(inFlightLiteral, -consumedLiteral));
            literalsBefore[packetId] = inFlightLiteral;
            literalsBefore[packetId + 1] = secondCopyLiteral;
            literalsAfter[packetId] = satProblem.orLiteral(sentByStep, stillInFlightLiteral);
            literalsAfter[packetId + 1] =
                    countsPacketCopies
                            ? satProblem.orLiteral(
                                    anyChosenLiteral(doubleSendersByPacket.get(packetId)),
                                    satProblem.andLiteral(sentByStep, stillInFlightLiteral),
                                    satProblem.andLiteral(secondCopyLiteral, -consumedLiteral))
                            : secondCopyLiteral;
        }
    }

    private void encodeTransitions(
            TransitionSignature signature, List<LocalTransition> transitions) {
        int chosenLiteral = signatureLiteral(signature);
        if (signature.receivedFactId() >= 0) {
            satProblem.addClause(-chosenLiteral, literalsBefore[signature.receivedFactId()]);
        }
        var guard = transitions.getFirst().guard();
        if (signature.accessedSlots().length() == 1
                && transitions.stream().allMatch(it -> it.guard().equals(guard))) {
            // The usual case needs no variable for each move.
            satProblem.addClause(-chosenLiteral, literalFor(guard, false, true));
            var transitionsBySourceFact =
                    Multimaps.index(transitions, transition -> transition.factsBefore().get(0))
                            .asMap();
            var enablingValues = new BitSet();
            transitionsBySourceFact.keySet().forEach(enablingValues::set);
            satProblem.addClause(
                    -chosenLiteral, literalFor(Formula.anyFactOf(enablingValues), false, true));
            transitionsBySourceFact.forEach((factId, transitionsFromFact) ->
                    satProblem.addImplication(
                            chosenLiteral,
                            IntStream.concat(
                                    IntStream.of(-literalsBefore[factId]),
                                    transitionsFromFact.stream()
                                            .mapToInt(transition ->
                                                    literalsAfter[
                                                            transition.factsAfter().get(0)]))));
            var sourcesByNewValue = LinkedHashMultimap.<Integer, Integer>create();
            transitions.forEach(transition ->
                    sourcesByNewValue.put(
                            transition.factsAfter().get(0), transition.factsBefore().get(0)));
            encodePredecessorValues(
                    chosenLiteral, signature.accessedSlots().get(0), sourcesByNewValue);
            return;
        }
        satProblem.addImplication(
                chosenLiteral,
                Arrays.stream(transitions.stream().mapToInt(this::encodeTransition).toArray()));
    }

    /// Adds redundant clauses that speed up the solver. For each new value of the state
    /// variable `slot`, a clause requires one of the old values that can lead to it. The
    /// solver can then rule out values by unit propagation instead of trying each one.
    private void encodePredecessorValues(
            int chosenLiteral, int slot, Multimap<Integer, Integer> sourcesByNewValue) {
        if (redundantClauseCount > MAX_REDUNDANT_CLAUSES) {
            return;
        }
        redundantClauseCount += space.domainSize(slot);
        var impossibleValues = new BitSet();
        for (int factId : space.factIdsOf(slot).toArray()) {
            if (sourcesByNewValue.containsKey(factId)) {
                satProblem.addImplication(
                        chosenLiteral,
                        IntStream.concat(
                                IntStream.of(-literalsAfter[factId]),
                                sourcesByNewValue.get(factId).stream()
                                        .mapToInt(sourceFactId -> literalsBefore[sourceFactId])));
            } else {
                impossibleValues.set(factId);
            }
        }
        satProblem.addClause(
                -chosenLiteral, literalFor(Formula.anyFactOf(impossibleValues), true, false));
    }

    private int encodeTransition(LocalTransition transition) {
        int takenLiteral = satProblem.newVariable();
        transition
                .factsBefore()
                .forEach(factId -> satProblem.addClause(-takenLiteral, literalsBefore[factId]));
        transition
                .factsAfter()
                .forEach(factId -> satProblem.addClause(-takenLiteral, literalsAfter[factId]));
        satProblem.addClause(-takenLiteral, literalFor(transition.guard(), false, true));
        return takenLiteral;
    }

    /// Encodes the updates of the ghost variables. Returns a literal that is true if an update
    /// fails or produces a value outside their domain.
    private int encodeGhostUpdates(GhostUpdates ghostUpdates) {
        var signaturesByUpdateTable =
                new LinkedHashMap<ImmutableIntArray, List<TransitionSignature>>();
        ghostUpdates
                .updateTables()
                .forEach((signature, updateTable) ->
                        signaturesByUpdateTable
                                .computeIfAbsent(updateTable, _ -> new ArrayList<>())
                                .add(signature));
        var outOfDomainLiterals = new ArrayList<Integer>();
        signaturesByUpdateTable.forEach((updateTable, signatures) -> {
            int chosenLiteral = anyChosenLiteral(signatures);
            int firstGhostFactId = space.firstFactId(space.ghostSlot());
            var outOfDomainSources = new ArrayList<Integer>();
            var sourcesByNewValue = LinkedHashMultimap.<Integer, Integer>create();
            for (int i = 0; i < updateTable.length(); i++) {
                if (updateTable.get(i) < 0) {
                    outOfDomainSources.add(literalsBefore[firstGhostFactId + i]);
                }
                // After an escape the value is irrelevant, so it stays as it is.
                int nextFactId = updateTable.get(i) < 0 ? firstGhostFactId + i : updateTable.get(i);
                satProblem.addClause(
                        -chosenLiteral,
                        -literalsBefore[firstGhostFactId + i],
                        literalsAfter[nextFactId]);
                sourcesByNewValue.put(nextFactId, firstGhostFactId + i);
            }
            encodePredecessorValues(chosenLiteral, space.ghostSlot(), sourcesByNewValue);
            outOfDomainLiterals.add(
                    satProblem.andLiteral(
                            chosenLiteral, satProblem.orLiteral(Ints.toArray(outOfDomainSources))));
        });
        return satProblem.orLiteral(Ints.toArray(outOfDomainLiterals));
    }

    int idleLiteral() {
        return idleLiteral;
    }

    /// Returns the literal of each action.
    Map<String, Integer> actionLiterals() {
        return actionLiterals;
    }

    /// Returns the state before the step in the last solution.
    BitSet solutionState() {
        var state = new BitSet();
        for (int factId = 0; factId < literalsBefore.length; factId++) {
            state.set(
                    factId,
                    literalsBefore[factId] > 0 && satProblem.solutionValue(literalsBefore[factId]));
        }
        return state;
    }

    /// Returns a literal that implies that a formula has the given value. The converse is not
    /// encoded, so the clauses are satisfiable whenever the literal is not assumed.
    ///
    /// @param isAfterStep whether to evaluate the formula after the step
    int literalFor(Formula formula, boolean isAfterStep, boolean truthValue) {
        var gateKey = new Gate(formula, isAfterStep, truthValue);
        var cachedLiteral = gateLiterals.get(gateKey);
        if (cachedLiteral != null) {
            return cachedLiteral;
        }
        var operands = formula.operands();
        int literal =
                switch (formula.operator()) {
                    case ANY -> anyFactLiteral(formula, isAfterStep, truthValue);
                    case NOT -> literalFor(operands.getFirst(), isAfterStep, !truthValue);
                    case AND ->
                            encodeGate(literalsFor(operands, isAfterStep, truthValue), truthValue);
                    case OR ->
                            encodeGate(literalsFor(operands, isAfterStep, truthValue), !truthValue);
                    case AT_LEAST ->
                            encodeAtLeast(
                                    truthValue
                                            ? formula.threshold()
                                            : operands.size() - formula.threshold() + 1,
                                    literalsFor(operands, isAfterStep, truthValue));
                    case NEXT ->
                            encodeGate(
                                    new int[] {
                                        truthValue ? -outOfDomainLiteral : outOfDomainLiteral,
                                        literalFor(operands.getFirst(), true, truthValue)
                                    },
                                    truthValue);
                    case ESCAPES -> truthValue ? outOfDomainLiteral : -outOfDomainLiteral;
                };
        gateLiterals.put(gateKey, literal);
        return literal;
    }

    private int[] literalsFor(List<Formula> formulas, boolean isAfterStep, boolean truthValue) {
        return formulas.stream()
                .mapToInt(formula -> literalFor(formula, isAfterStep, truthValue))
                .toArray();
    }

    /// Returns a literal that implies the conjunction of the operands if `isConjunction` is
    /// set, and their disjunction otherwise.
    private int encodeGate(int[] operands, boolean isConjunction) {
        if (operands.length < 2) {
            return operands.length == 0 ? satProblem.constantLiteral(isConjunction) : operands[0];
        }
        int gateLiteral = satProblem.newVariable();
        if (isConjunction) {
            Arrays.stream(operands).forEach(operand -> satProblem.addClause(-gateLiteral, operand));
        } else {
            satProblem.addImplication(gateLiteral, Arrays.stream(operands));
        }
        return gateLiteral;
    }

    /// Returns a literal that implies at least `threshold` of the operands, using a sequential
    /// counter. Counts from which the threshold cannot be reached are omitted.
    private int encodeAtLeast(int threshold, int[] operands) {
        int[] countLiterals = new int[threshold + 1];
        Arrays.setAll(countLiterals, count -> satProblem.constantLiteral(count == 0));
        for (int i = 0; i < operands.length; i++) {
            int minCount = Math.max(1, threshold - (operands.length - 1 - i));
            for (int count = Math.min(threshold, i + 1); count >= minCount; count--) {
                int literal = satProblem.newVariable();
                satProblem.addClause(-literal, countLiterals[count], operands[i]);
                satProblem.addClause(-literal, countLiterals[count - 1]);
                countLiterals[count] = literal;
            }
        }
        return countLiterals[threshold];
    }

    private int anyFactLiteral(Formula formula, boolean isAfterStep, boolean truthValue) {
        var factsBySlot = new LinkedHashMap<Integer, BitSet>();
        formula.factIds()
                .forEach(factId ->
                        factsBySlot
                                .computeIfAbsent(space.slotOf(factId), _ -> new BitSet())
                                .set(factId));
        if (factsBySlot.size() > 1) {
            return literalFor(
                    Formula.or(factsBySlot.values().stream().map(Formula::anyFactOf).toList()),
                    isAfterStep,
                    truthValue);
        }
        int slot = factsBySlot.firstEntry().getKey();
        if (slot >= 0) {
            int membershipLiteral =
                    membershipLiteral(slot, factsBySlot.firstEntry().getValue(), isAfterStep);
            return truthValue ? membershipLiteral : -membershipLiteral;
        }
        int[] factLiterals = isAfterStep ? literalsAfter : literalsBefore;
        return encodeGate(
                formula.factIds()
                        .map(it -> truthValue ? factLiterals[it] : -factLiterals[it])
                        .toArray(),
                !truthValue);
    }

    /// Returns a literal that is true if and only if the state variable `slot` has one of the
    /// given values. `isAfterStep` selects the state after the step instead of the state
    /// before it. Whether the literal is set to true or false, unit propagation excludes the
    /// values that contradict it.
    private int membershipLiteral(int slot, BitSet valueFactIds, boolean isAfterStep) {
        int[] factLiterals = isAfterStep ? literalsAfter : literalsBefore;
        if (valueFactIds.cardinality() == 1) {
            return factLiterals[valueFactIds.nextSetBit(0)];
        }
        var otherFactIds = (BitSet) valueFactIds.clone();
        otherFactIds.flip(space.firstFactId(slot), space.firstFactId(slot + 1));
        if (valueFactIds.get(space.firstFactId(slot))) {
            return otherFactIds.isEmpty()
                    ? satProblem.constantLiteral(true)
                    : literalFor(Formula.anyFactOf(otherFactIds), isAfterStep, false);
        }
        var gateKey = new Gate(Formula.anyFactOf(valueFactIds), isAfterStep, true);
        var cachedLiteral = membershipLiterals.get(gateKey);
        if (cachedLiteral != null) {
            return cachedLiteral;
        }
        int gateLiteral = satProblem.newVariable();
        satProblem.addImplication(gateLiteral, valueFactIds.stream().map(it -> factLiterals[it]));
        valueFactIds.stream().forEach(it -> satProblem.addClause(gateLiteral, -factLiterals[it]));
        satProblem.addImplication(-gateLiteral, otherFactIds.stream().map(it -> factLiterals[it]));
        otherFactIds.stream().forEach(it -> satProblem.addClause(-gateLiteral, -factLiterals[it]));
        membershipLiterals.put(gateKey, gateLiteral);
        if (isAfterStep) {
            // Redundant, but saves a case split over the values of an unchanged variable.
            int membershipLiteralBefore = membershipLiteral(slot, valueFactIds, false);
            satProblem.addClause(slotChangedLiterals[slot], -gateLiteral, membershipLiteralBefore);
            satProblem.addClause(slotChangedLiterals[slot], gateLiteral, -membershipLiteralBefore);
        }
        return gateLiteral;
    }
}

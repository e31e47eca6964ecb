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
    private final Clauses clauses;
    private final int[] literalsBefore;
    private final int[] literalsAfter;
    private final int[] slotChangedLiterals;
    private final int idleLiteral;
    private final int outOfDomainLiteral;
    private final Map<TransitionSignature, Integer> labelLiterals = new LinkedHashMap<>();
    private final Map<String, Integer> actionLiterals = new HashMap<>();
    private final Map<Gate, Integer> gateLiterals = new HashMap<>();
    private final Map<Gate, Integer> membershipLiterals = new HashMap<>();
    private long redundantClauses;

    /// A literal that implies that a formula has a value, before or after the step.
    private record Gate(Formula formula, boolean next, boolean value) {}

    StepEncoding(StateSpace space, TransitionSet moves, Clauses clauses) {
        this.space = space;
        this.clauses = clauses;
        literalsBefore = new int[space.size()];
        literalsAfter = new int[space.size()];
        slotChangedLiterals = new int[space.slots()];
        idleLiteral = clauses.variable();
        moves.byLabel().keySet().forEach(label -> labelLiterals.put(label, clauses.variable()));
        clauses.exactlyOne(
                Ints.concat(new int[] {idleLiteral}, Ints.toArray(labelLiterals.values())));
        for (var action : TransitionSet.actions(space.instance())) {
            actionLiterals.put(action, anyLabel(label -> label.action().equals(action)));
        }
        for (int slot = 0; slot < space.slots(); slot++) {
            encodeSlot(slot, moves.ghost());
        }
        encodePackets();
        moves.byLabel().forEach(this::encodeMoves);
        outOfDomainLiteral =
                clauses.or(anyLabel(TransitionSignature::escapes), encodeGhost(moves.ghost()));
    }

    private int label(TransitionSignature label) {
        return Objects.requireNonNull(labelLiterals.get(label));
    }

    private int anyLabel(Predicate<TransitionSignature> isIncluded) {
        return anyOf(labelLiterals.keySet().stream().filter(isIncluded).toList());
    }

    private int anyOf(Collection<TransitionSignature> selectedLabels) {
        return clauses.or(selectedLabels.stream().mapToInt(this::label).toArray());
    }

    private void encodeSlot(int slot, GhostUpdates ghost) {
        slotChangedLiterals[slot] =
                slot == space.ghostSlot()
                        ? anyOf(ghost.tables().keySet())
                        : anyLabel(label -> label.slots().contains(slot));
        for (int fact : space.factsOf(slot).toArray()) {
            literalsBefore[fact] = clauses.variable();
            literalsAfter[fact] = clauses.variable();
            clauses.add(slotChangedLiterals[slot], -literalsBefore[fact], literalsAfter[fact]);
            clauses.add(slotChangedLiterals[slot], literalsBefore[fact], -literalsAfter[fact]);
        }
        clauses.exactlyOne(space.factsOf(slot).map(fact -> literalsBefore[fact]).toArray());
        clauses.exactlyOne(space.factsOf(slot).map(fact -> literalsAfter[fact]).toArray());
    }

    /// Encodes how a step changes the packets in flight. Each packet has zero, one or "at
    /// least two" copies, and receiving one of "at least two" leaves one. The presence of a
    /// packet after the step is exact. The presence of a second copy is exact if there was
    /// none before.
    private void encodePackets() {
        var sendersByPacket = ArrayListMultimap.<Integer, TransitionSignature>create();
        var doubleSendersByPacket = ArrayListMultimap.<Integer, TransitionSignature>create();
        var consumersByPacket = ArrayListMultimap.<Integer, TransitionSignature>create();
        for (var label : labelLiterals.keySet()) {
            var sent = new HashSet<Integer>();
            label.sent()
                    .forEach(it ->
                            (sent.add(it) ? sendersByPacket : doubleSendersByPacket)
                                    .put(it, label));
            if (label.consumes()) {
                consumersByPacket.put(label.received(), label);
            }
        }
        boolean countsCopies = space.instance().setup().network().consumes();
        for (int packet : space.packets().toArray()) {
            int inFlight = clauses.variable();
            int secondCopy = countsCopies ? clauses.variable() : clauses.constant(false);
            clauses.add(-secondCopy, inFlight);
            int sent = anyOf(sendersByPacket.get(packet));
            int consumed = anyOf(consumersByPacket.get(packet));
            int remainsInFlight = clauses.or(secondCopy, clauses.and(inFlight, -consumed));
            literalsBefore[packet] = inFlight;
            literalsBefore[packet + 1] = secondCopy;
            literalsAfter[packet] = clauses.or(sent, remainsInFlight);
            literalsAfter[packet + 1] =
                    countsCopies
                            ? clauses.or(
                                    anyOf(doubleSendersByPacket.get(packet)),
                                    clauses.and(sent, remainsInFlight),
                                    clauses.and(secondCopy, -consumed))
                            : secondCopy;
        }
    }

    private void encodeMoves(TransitionSignature label, List<LocalTransition> moves) {
        int chosenLiteral = label(label);
        if (label.received() >= 0) {
            clauses.add(-chosenLiteral, literalsBefore[label.received()]);
        }
        var guard = moves.getFirst().guard();
        if (label.slots().length() == 1
                && moves.stream().allMatch(it -> it.guard().equals(guard))) {
            // The usual case needs no variable for each move.
            clauses.add(-chosenLiteral, literal(guard, false, true));
            var results = Multimaps.index(moves, move -> move.before().get(0)).asMap();
            var enablingValues = new BitSet();
            results.keySet().forEach(enablingValues::set);
            clauses.add(-chosenLiteral, literal(Formula.any(enablingValues), false, true));
            results.forEach((fact, group) ->
                    clauses.implies(
                            chosenLiteral,
                            IntStream.concat(
                                    IntStream.of(-literalsBefore[fact]),
                                    group.stream()
                                            .mapToInt(
                                                    move -> literalsAfter[move.after().get(0)]))));
            var sourcesByNewValue = LinkedHashMultimap.<Integer, Integer>create();
            moves.forEach(move -> sourcesByNewValue.put(move.after().get(0), move.before().get(0)));
            encodeSources(chosenLiteral, label.slots().get(0), sourcesByNewValue);
            return;
        }
        clauses.implies(
                chosenLiteral, Arrays.stream(moves.stream().mapToInt(this::encodeMove).toArray()));
    }

    /// Adds redundant clauses which say that a state variable's new value implies one of the
    /// old values that lead to it. They let the solver rule out many values by propagation
    /// instead of trying each one.
    private void encodeSources(
            int chosenLiteral, int slot, Multimap<Integer, Integer> sourcesByNewValue) {
        if (redundantClauses > MAX_REDUNDANT_CLAUSES) {
            return;
        }
        redundantClauses += space.size(slot);
        var impossibleValues = new BitSet();
        for (int fact : space.factsOf(slot).toArray()) {
            if (sourcesByNewValue.containsKey(fact)) {
                clauses.implies(
                        chosenLiteral,
                        IntStream.concat(
                                IntStream.of(-literalsAfter[fact]),
                                sourcesByNewValue.get(fact).stream()
                                        .mapToInt(source -> literalsBefore[source])));
            } else {
                impossibleValues.set(fact);
            }
        }
        clauses.add(-chosenLiteral, literal(Formula.any(impossibleValues), true, false));
    }

    private int encodeMove(LocalTransition move) {
        int takenLiteral = clauses.variable();
        move.before().forEach(fact -> clauses.add(-takenLiteral, literalsBefore[fact]));
        move.after().forEach(fact -> clauses.add(-takenLiteral, literalsAfter[fact]));
        clauses.add(-takenLiteral, literal(move.guard(), false, true));
        return takenLiteral;
    }

    /// Encodes the updates of the ghost variables. Returns a literal that is true if an update
    /// fails or produces a value outside their domain.
    private int encodeGhost(GhostUpdates ghost) {
        var byTable = new LinkedHashMap<ImmutableIntArray, List<TransitionSignature>>();
        ghost.tables()
                .forEach((label, table) ->
                        byTable.computeIfAbsent(table, _ -> new ArrayList<>()).add(label));
        var outOfDomainLiterals = new ArrayList<Integer>();
        byTable.forEach((table, group) -> {
            int chosenLiteral = anyOf(group);
            int first = space.first(space.ghostSlot());
            var outOfDomainSources = new ArrayList<Integer>();
            var sourcesByNewValue = LinkedHashMultimap.<Integer, Integer>create();
            for (int i = 0; i < table.length(); i++) {
                if (table.get(i) < 0) {
                    outOfDomainSources.add(literalsBefore[first + i]);
                }
                // After an escape the value is irrelevant, so it stays as it is.
                int next = table.get(i) < 0 ? first + i : table.get(i);
                clauses.add(-chosenLiteral, -literalsBefore[first + i], literalsAfter[next]);
                sourcesByNewValue.put(next, first + i);
            }
            encodeSources(chosenLiteral, space.ghostSlot(), sourcesByNewValue);
            outOfDomainLiterals.add(
                    clauses.and(chosenLiteral, clauses.or(Ints.toArray(outOfDomainSources))));
        });
        return clauses.or(Ints.toArray(outOfDomainLiterals));
    }

    int idle() {
        return idleLiteral;
    }

    /// Returns the literal of each action.
    Map<String, Integer> actions() {
        return actionLiterals;
    }

    /// Returns the state before the step in the last solution.
    BitSet solution() {
        var state = new BitSet();
        for (int fact = 0; fact < literalsBefore.length; fact++) {
            state.set(fact, literalsBefore[fact] > 0 && clauses.value(literalsBefore[fact]));
        }
        return state;
    }

    /// Returns a literal that implies that a formula has the given value. The converse is not
    /// encoded, so the clauses are satisfiable whenever the literal is not assumed.
    ///
    /// @param next whether to evaluate the formula after the step
    int literal(Formula formula, boolean next, boolean value) {
        var key = new Gate(formula, next, value);
        var cached = gateLiterals.get(key);
        if (cached != null) {
            return cached;
        }
        var operands = formula.operands();
        int literal =
                switch (formula.operator()) {
                    case ANY -> any(formula, next, value);
                    case NOT -> literal(operands.getFirst(), next, !value);
                    case AND -> gate(literals(operands, next, value), value);
                    case OR -> gate(literals(operands, next, value), !value);
                    case NEXT ->
                            gate(
                                    new int[] {
                                        value ? -outOfDomainLiteral : outOfDomainLiteral,
                                        literal(operands.getFirst(), true, value)
                                    },
                                    value);
                    case ESCAPES -> value ? outOfDomainLiteral : -outOfDomainLiteral;
                };
        gateLiterals.put(key, literal);
        return literal;
    }

    private int[] literals(List<Formula> formulas, boolean next, boolean value) {
        return formulas.stream().mapToInt(each -> literal(each, next, value)).toArray();
    }

    /// Returns a literal that implies the conjunction of the operands if `isConjunction` is
    /// set, and their disjunction otherwise.
    private int gate(int[] operands, boolean isConjunction) {
        if (operands.length < 2) {
            return operands.length == 0 ? clauses.constant(isConjunction) : operands[0];
        }
        int gate = clauses.variable();
        if (isConjunction) {
            Arrays.stream(operands).forEach(operand -> clauses.add(-gate, operand));
        } else {
            clauses.implies(gate, Arrays.stream(operands));
        }
        return gate;
    }

    private int any(Formula formula, boolean next, boolean value) {
        var bySlot = new LinkedHashMap<Integer, BitSet>();
        formula.facts()
                .forEach(fact ->
                        bySlot.computeIfAbsent(space.slotOf(fact), _ -> new BitSet()).set(fact));
        if (bySlot.size() > 1) {
            return literal(
                    Formula.or(bySlot.values().stream().map(Formula::any).toList()), next, value);
        }
        int slot = bySlot.firstEntry().getKey();
        if (slot >= 0) {
            int membership = membershipLiteral(slot, bySlot.firstEntry().getValue(), next);
            return value ? membership : -membership;
        }
        int[] facts = next ? literalsAfter : literalsBefore;
        return gate(formula.facts().map(it -> value ? facts[it] : -facts[it]).toArray(), !value);
    }

    /// Returns a literal that is true exactly if state variable `slot` has one of the given
    /// values, before or after the step. Assigning the literal either way narrows the
    /// variable's values by unit propagation.
    private int membershipLiteral(int slot, BitSet values, boolean next) {
        int[] facts = next ? literalsAfter : literalsBefore;
        if (values.cardinality() == 1) {
            return facts[values.nextSetBit(0)];
        }
        var otherValues = (BitSet) values.clone();
        otherValues.flip(space.first(slot), space.first(slot + 1));
        if (values.get(space.first(slot))) {
            return otherValues.isEmpty()
                    ? clauses.constant(true)
                    : literal(Formula.any(otherValues), next, false);
        }
        var key = new Gate(Formula.any(values), next, true);
        var cached = membershipLiterals.get(key);
        if (cached != null) {
            return cached;
        }
        int gate = clauses.variable();
        clauses.implies(gate, values.stream().map(it -> facts[it]));
        values.stream().forEach(it -> clauses.add(gate, -facts[it]));
        clauses.implies(-gate, otherValues.stream().map(it -> facts[it]));
        otherValues.stream().forEach(it -> clauses.add(-gate, -facts[it]));
        membershipLiterals.put(key, gate);
        if (next) {
            // Redundant, but saves a case split over the values of an unchanged variable.
            int membershipBefore = membershipLiteral(slot, values, false);
            clauses.add(slotChangedLiterals[slot], -gate, membershipBefore);
            clauses.add(slotChangedLiterals[slot], gate, -membershipBefore);
        }
        return gate;
    }
}

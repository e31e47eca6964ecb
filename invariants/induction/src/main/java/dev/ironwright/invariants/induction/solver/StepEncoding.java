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
    private final int[] before;
    private final int[] after;
    private final int[] changed;
    private final int idle;
    private final int escapes;
    private final Map<TransitionSignature, Integer> labels = new LinkedHashMap<>();
    private final Map<String, Integer> actions = new HashMap<>();
    private final Map<Gate, Integer> gates = new HashMap<>();
    private final Map<Gate, Integer> members = new HashMap<>();
    private long redundantClauses;

    /// A literal that implies that a formula has a value, before or after the step.
    private record Gate(Formula formula, boolean next, boolean value) {}

    StepEncoding(StateSpace space, TransitionSet moves, Clauses clauses) {
        this.space = space;
        this.clauses = clauses;
        before = new int[space.size()];
        after = new int[space.size()];
        changed = new int[space.slots()];
        idle = clauses.variable();
        moves.byLabel().keySet().forEach(label -> labels.put(label, clauses.variable()));
        clauses.exactlyOne(Ints.concat(new int[] {idle}, Ints.toArray(labels.values())));
        for (var action : TransitionSet.actions(space.instance())) {
            actions.put(action, anyLabel(label -> label.action().equals(action)));
        }
        for (int slot = 0; slot < space.slots(); slot++) {
            encodeSlot(slot, moves.ghost());
        }
        encodePackets();
        moves.byLabel().forEach(this::encodeMoves);
        escapes = clauses.or(anyLabel(TransitionSignature::escapes), encodeGhost(moves.ghost()));
    }

    private int label(TransitionSignature label) {
        return Objects.requireNonNull(labels.get(label));
    }

    private int anyLabel(Predicate<TransitionSignature> isIncluded) {
        return anyOf(labels.keySet().stream().filter(isIncluded).toList());
    }

    private int anyOf(Collection<TransitionSignature> selected) {
        return clauses.or(selected.stream().mapToInt(this::label).toArray());
    }

    private void encodeSlot(int slot, GhostUpdates ghost) {
        changed[slot] =
                slot == space.ghostSlot()
                        ? anyOf(ghost.tables().keySet())
                        : anyLabel(label -> label.slots().contains(slot));
        for (int fact : space.factsOf(slot).toArray()) {
            before[fact] = clauses.variable();
            after[fact] = clauses.variable();
            clauses.add(changed[slot], -before[fact], after[fact]);
            clauses.add(changed[slot], before[fact], -after[fact]);
        }
        clauses.exactlyOne(space.factsOf(slot).map(fact -> before[fact]).toArray());
        clauses.exactlyOne(space.factsOf(slot).map(fact -> after[fact]).toArray());
    }

    /// Encodes the packets in flight. Copies are counted up to two, and consuming one of two
    /// leaves one. That is exact for the presence of a packet, and for second copies if there
    /// were none before the step.
    private void encodePackets() {
        var sending = ArrayListMultimap.<Integer, TransitionSignature>create();
        var sendingTwice = ArrayListMultimap.<Integer, TransitionSignature>create();
        var consuming = ArrayListMultimap.<Integer, TransitionSignature>create();
        for (var label : labels.keySet()) {
            var sent = new HashSet<Integer>();
            label.sent().forEach(it -> (sent.add(it) ? sending : sendingTwice).put(it, label));
            if (label.consumes()) {
                consuming.put(label.received(), label);
            }
        }
        boolean countsCopies = space.instance().setup().network().consumes();
        for (int packet : space.packets().toArray()) {
            int inFlight = clauses.variable();
            int secondCopy = countsCopies ? clauses.variable() : clauses.constant(false);
            clauses.add(-secondCopy, inFlight);
            int sent = anyOf(sending.get(packet));
            int consumed = anyOf(consuming.get(packet));
            int remains = clauses.or(secondCopy, clauses.and(inFlight, -consumed));
            before[packet] = inFlight;
            before[packet + 1] = secondCopy;
            after[packet] = clauses.or(sent, remains);
            after[packet + 1] =
                    countsCopies
                            ? clauses.or(
                                    anyOf(sendingTwice.get(packet)),
                                    clauses.and(sent, remains),
                                    clauses.and(secondCopy, -consumed))
                            : secondCopy;
        }
    }

    private void encodeMoves(TransitionSignature label, List<LocalTransition> moves) {
        int chosen = label(label);
        if (label.received() >= 0) {
            clauses.add(-chosen, before[label.received()]);
        }
        var guard = moves.getFirst().guard();
        if (label.slots().length() == 1
                && moves.stream().allMatch(it -> it.guard().equals(guard))) {
            // The usual case needs no variable for each move.
            clauses.add(-chosen, literal(guard, false, true));
            var results = Multimaps.index(moves, move -> move.before().get(0)).asMap();
            var enabled = new BitSet();
            results.keySet().forEach(enabled::set);
            clauses.add(-chosen, literal(Formula.any(enabled), false, true));
            results.forEach((fact, group) ->
                    clauses.implies(
                            chosen,
                            IntStream.concat(
                                    IntStream.of(-before[fact]),
                                    group.stream().mapToInt(move -> after[move.after().get(0)]))));
            var sources = LinkedHashMultimap.<Integer, Integer>create();
            moves.forEach(move -> sources.put(move.after().get(0), move.before().get(0)));
            encodeSources(chosen, label.slots().get(0), sources);
            return;
        }
        clauses.implies(chosen, Arrays.stream(moves.stream().mapToInt(this::encodeMove).toArray()));
    }

    /// Adds the redundant converse of an update: each new value comes from one of its sources. The
    /// solver can then exclude sets of values by propagation, instead of trying each value.
    private void encodeSources(int chosen, int slot, Multimap<Integer, Integer> sources) {
        if (redundantClauses > MAX_REDUNDANT_CLAUSES) {
            return;
        }
        redundantClauses += space.size(slot);
        var impossible = new BitSet();
        for (int fact : space.factsOf(slot).toArray()) {
            if (sources.containsKey(fact)) {
                clauses.implies(
                        chosen,
                        IntStream.concat(
                                IntStream.of(-after[fact]),
                                sources.get(fact).stream().mapToInt(source -> before[source])));
            } else {
                impossible.set(fact);
            }
        }
        clauses.add(-chosen, literal(Formula.any(impossible), true, false));
    }

    private int encodeMove(LocalTransition move) {
        int taken = clauses.variable();
        move.before().forEach(fact -> clauses.add(-taken, before[fact]));
        move.after().forEach(fact -> clauses.add(-taken, after[fact]));
        clauses.add(-taken, literal(move.guard(), false, true));
        return taken;
    }

    /// Returns the literal for the ghost update leaving its domain.
    private int encodeGhost(GhostUpdates ghost) {
        var byTable = new LinkedHashMap<ImmutableIntArray, List<TransitionSignature>>();
        ghost.tables()
                .forEach((label, table) ->
                        byTable.computeIfAbsent(table, _ -> new ArrayList<>()).add(label));
        var escaping = new ArrayList<Integer>();
        byTable.forEach((table, group) -> {
            int chosen = anyOf(group);
            int first = space.first(space.ghostSlot());
            var outside = new ArrayList<Integer>();
            var sources = LinkedHashMultimap.<Integer, Integer>create();
            for (int i = 0; i < table.length(); i++) {
                if (table.get(i) < 0) {
                    outside.add(before[first + i]);
                }
                // After an escape the value is irrelevant, so it stays as it is.
                int next = table.get(i) < 0 ? first + i : table.get(i);
                clauses.add(-chosen, -before[first + i], after[next]);
                sources.put(next, first + i);
            }
            encodeSources(chosen, space.ghostSlot(), sources);
            escaping.add(clauses.and(chosen, clauses.or(Ints.toArray(outside))));
        });
        return clauses.or(Ints.toArray(escaping));
    }

    int idle() {
        return idle;
    }

    /// Returns the literal of each action.
    Map<String, Integer> actions() {
        return actions;
    }

    /// Returns the state before the step in the last solution.
    BitSet solution() {
        var state = new BitSet();
        for (int fact = 0; fact < before.length; fact++) {
            state.set(fact, before[fact] > 0 && clauses.value(before[fact]));
        }
        return state;
    }

    /// Returns a literal that implies that a formula has the given value. The converse is not
    /// encoded, so the clauses are satisfiable whenever the literal is not assumed.
    ///
    /// @param next whether to evaluate the formula after the step
    int literal(Formula formula, boolean next, boolean value) {
        var key = new Gate(formula, next, value);
        var cached = gates.get(key);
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
                                        value ? -escapes : escapes,
                                        literal(operands.getFirst(), true, value)
                                    },
                                    value);
                    case ESCAPES -> value ? escapes : -escapes;
                };
        gates.put(key, literal);
        return literal;
    }

    private int[] literals(List<Formula> formulas, boolean next, boolean value) {
        return formulas.stream().mapToInt(each -> literal(each, next, value)).toArray();
    }

    /// Returns a literal that implies the conjunction of the operands if `all` is set, and
    /// their disjunction otherwise.
    private int gate(int[] operands, boolean all) {
        if (operands.length < 2) {
            return operands.length == 0 ? clauses.constant(all) : operands[0];
        }
        int gate = clauses.variable();
        if (all) {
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
            int member = member(slot, bySlot.firstEntry().getValue(), next);
            return value ? member : -member;
        }
        int[] facts = next ? after : before;
        return gate(formula.facts().map(it -> value ? facts[it] : -facts[it]).toArray(), !value);
    }

    /// Returns a literal that is equivalent to a slot having one of some values. Either value of
    /// the literal removes values from the slot by propagation.
    private int member(int slot, BitSet values, boolean next) {
        int[] facts = next ? after : before;
        if (values.cardinality() == 1) {
            return facts[values.nextSetBit(0)];
        }
        var others = (BitSet) values.clone();
        others.flip(space.first(slot), space.first(slot + 1));
        if (values.get(space.first(slot))) {
            return others.isEmpty()
                    ? clauses.constant(true)
                    : literal(Formula.any(others), next, false);
        }
        var key = new Gate(Formula.any(values), next, true);
        var cached = members.get(key);
        if (cached != null) {
            return cached;
        }
        int gate = clauses.variable();
        clauses.implies(gate, values.stream().map(it -> facts[it]));
        values.stream().forEach(it -> clauses.add(gate, -facts[it]));
        clauses.implies(-gate, others.stream().map(it -> facts[it]));
        others.stream().forEach(it -> clauses.add(-gate, -facts[it]));
        members.put(key, gate);
        if (next) {
            // Redundant, but saves a case split over the values of an unchanged variable.
            int earlier = member(slot, values, false);
            clauses.add(changed[slot], -gate, earlier);
            clauses.add(changed[slot], gate, -earlier);
        }
        return gate;
    }
}

package dev.ironwright.invariants.induction.sample;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.explorer.tables.Values;
import dev.ironwright.invariants.claims.monitor.Claims;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// Steps through the reachable states of an instance, and numbers the facts that occur in them.
public final class Walker implements Facts {
    private final Tables tables;
    private final Claims claims;
    private final Row[] transitionRows;
    private final List<Object> facts = new ArrayList<>();
    private final Map<Object, Integer> ids = new HashMap<>();
    private final Map<Long, int[]> factIdsBySlotValue = new HashMap<>();
    private boolean failed;

    /// A reachable state, linked to the state from which it was reached.
    public static final class Node {
        private final int[] stateVector;
        private final @Nullable Node parent;
        private final @Nullable Step step;

        private Node(int[] stateVector, @Nullable Node parent, @Nullable Step step) {
            this.stateVector = stateVector;
            this.parent = parent;
            this.step = step;
        }

        /// Returns the step that led to this state, which must not be initial.
        Step step() {
            return Objects.requireNonNull(step);
        }
    }

    public Walker(Instance instance) {
        tables = new Tables(instance);
        claims = new Claims(tables);
        transitionRows = new Row[tables.rowsAtMost()];
    }

    public List<Node> initial() {
        return tables.initial().stream()
                .map(stateVector -> new Node(stateVector, null, null))
                .toList();
    }

    /// Returns the successors of a state: none if a constraint prunes it, or if model code fails.
    public List<Node> successors(Node from) {
        return tryModelCode(() -> expand(from)).orElse(List.of());
    }

    private List<Node> expand(Node from) {
        var successors = new ArrayList<Node>();
        int count =
                claims.admits(Arrival.at(from.stateVector))
                        ? tables.rowsOf(from.stateVector, transitionRows)
                        : 0;
        for (int r = 0; r < count; r++) {
            for (int t = 0; t < transitionRows[r].size(); t++) {
                var after = new Arrival(tables.width());
                tables.apply(from.stateVector, transitionRows[r], t, after);
                if (!Arrays.equals(after.state(), from.stateVector)) {
                    successors.add(
                            new Node(after.state(), from, transitionRows[r].event(t).step()));
                }
            }
        }
        return successors;
    }

    /// Returns whether a state violates an invariant of the instance.
    boolean violates(Node state) {
        return tryModelCode(
                        () -> claims.stateViolation(Arrival.at(state.stateVector)) != Monitor.NONE)
                .orElse(true);
    }

    private <T> Optional<T> tryModelCode(Supplier<T> code) {
        try {
            return Optional.of(
                    HangGuard.invoke(
                            () -> Mistake.Site.of(instance().model().type(), "step"), code));
        } catch (MistakeException _) {
            failed = true;
            return Optional.empty();
        }
    }

    /// Returns whether model code failed in a visited state, so that successors may be missing.
    public boolean failed() {
        return failed;
    }

    public long fingerprint(Node state) {
        return tables.fingerprint(state.stateVector);
    }

    /// Returns the ids of the facts that hold in a state.
    public int[] factsOf(Node state) {
        var factIds = ImmutableIntArray.builder();
        for (int host = 0; host < tables.hosts(); host++) {
            int slot = host;
            addFactsOfSlot(factIds, state, slot, id -> host(slot, id));
        }
        if (tables.hasShared()) {
            addFactsOfSlot(factIds, state, tables.sharedSlot(), id -> List.of(tables.shared(id)));
        }
        if (tables.hasGhost()) {
            addFactsOfSlot(factIds, state, tables.ghostSlot(), id -> List.of(tables.ghost(id)));
        }
        if (tables.hasEnvironment()) {
            addFactsOfSlot(
                    factIds,
                    state,
                    tables.environmentSlot(),
                    id -> List.of(tables.environment(id)));
        }
        for (var channel : tables.channels()) {
            addFactsOfSlot(factIds, state, channel.slot(), id -> withCopies(channel.packets(id)));
        }
        return factIds.build().toArray();
    }

    private void addFactsOfSlot(
            ImmutableIntArray.Builder collectedIds,
            Node state,
            int slot,
            IntFunction<List<?>> decode) {
        int value = state.stateVector[slot];
        collectedIds.addAll(
                factIdsBySlotValue.computeIfAbsent(
                        (long) value * tables.width() + slot,
                        _ -> decode.apply(value).stream().mapToInt(this::id).toArray()));
    }

    private List<?> host(int host, int state) {
        return List.of(new At<>(tables.hostId(host), tables.state(host, state)));
    }

    private static List<?> withCopies(List<Packet<?>> packets) {
        var packetFacts = new LinkedHashSet<>();
        for (var packet : packets) {
            if (!packetFacts.add(packet)) {
                packetFacts.add(new SecondCopy(packet));
            }
        }
        return List.copyOf(packetFacts);
    }

    private int id(Object fact) {
        return ids.computeIfAbsent(
                fact,
                _ -> {
                    facts.add(fact);
                    return facts.size() - 1;
                });
    }

    /// Returns the execution that led to a state.
    public Trace trace(Node last) {
        var values = new Values(tables);
        var steps = new ArrayList<Trace.Transition>();
        var node = last;
        while (node.parent != null) {
            steps.add(new Trace.Transition(node.step(), values.of(node.stateVector)));
            node = node.parent;
        }
        return new Trace(values.of(node.stateVector), steps.reversed());
    }

    @Override
    public Instance instance() {
        return tables.instance();
    }

    @Override
    public int size() {
        return facts.size();
    }

    @Override
    public Object fact(int id) {
        return facts.get(id);
    }
}

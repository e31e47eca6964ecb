package dev.ironwright.explorer.hostsets;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/// The steps of one part in one [context][Parts#contextOf], computed on demand. Thread-safe.
final class LocalGraph {

    /// The work of a state beyond its rows, which is mostly allocation.
    private static final int WORK_PER_STATE = 8;

    private final LocalGraphs graphs;
    private final int part;
    private final IdVector context;
    private final Vertex.Table vertices = new Vertex.Table();
    private final Map<Exit, Exit> exits = new HashMap<>();
    private final Map<LocalSet, LocalSet> closures = new HashMap<>();
    private final Map<LocalSet, Steps> stepsBySet = new HashMap<>();
    private int lastMark;

    /// The effect of steps that are not silent.
    ///
    /// @param writes the changes to the centre, as pairs of a slot and an id
    /// @param violated the constraints that the part's next state violates
    record Exit(ImmutableIntArray writes, List<Integer> violated) {}

    /// The steps from a set that have the same exit.
    ///
    /// @param moves empty unless there are step claims
    record Branch(Exit exit, LocalSet targets, LocalSet moves) {}

    /// All steps from a closed set.
    ///
    /// @param silentMoves includes the steps that change nothing; empty without step claims
    /// @param stuck the states that enable at most faults
    record Steps(
            List<Branch> branches,
            LocalSet silentMoves,
            LocalSet stuck,
            @Nullable Failure failure) {}

    /// A state in which the model throws an exception.
    record Failure(int state, Mistake mistake) {}

    LocalGraph(LocalGraphs graphs, int part, IdVector context) {
        this.graphs = graphs;
        this.part = part;
        this.context = context;
    }

    /// Returns the states that silent steps reach from the given ones.
    synchronized LocalSet close(LocalSet seeds) {
        var closure = closures.get(seeds);
        if (closure == null) {
            var states = new LocalSet.Builder();
            walkFrom(seeds, (_, reached) -> states.addState(reached.state));
            closure = graphs.intern(states);
            closures.put(seeds, closure);
            closures.putIfAbsent(closure, closure);
        }
        return closure;
    }

    /// Reports each state of a closure with its predecessor, in breadth-first order. A seed is its
    /// own predecessor.
    private void walkFrom(LocalSet seeds, BiConsumer<Vertex, Vertex> visitor) {
        int mark = ++lastMark;
        var queue = new ArrayList<Vertex>(seeds.size());
        for (int i = 0; i < seeds.size(); i++) {
            var seed = vertices.get(seeds.stateAt(i));
            seed.mark = mark;
            queue.add(seed);
            visitor.accept(seed, seed);
        }
        for (int i = 0; i < queue.size(); i++) {
            var source = evaluated(queue.get(i));
            for (var target : source.silentTargets) {
                if (target.mark != mark) {
                    target.mark = mark;
                    queue.add(target);
                    visitor.accept(source, target);
                }
            }
        }
        graphs.budget.spend(2 + queue.size());
    }

    /// Returns the states of a shortest sequence of silent steps from a seed to a target.
    synchronized List<Integer> silentPath(LocalSet seeds, int target) {
        var predecessors = new HashMap<Integer, Integer>();
        walkFrom(seeds, (source, reached) -> predecessors.put(reached.state, source.state));
        var path = new ArrayList<>(List.of(target));
        while (!seeds.containsState(path.getLast())) {
            path.add(Objects.requireNonNull(predecessors.get(path.getLast())));
        }
        return path.reversed();
    }

    /// Returns a state of a set from which a step with the given exit leads to a target.
    synchronized int sourceOf(LocalSet states, Exit exit, int target) {
        return IntStream.range(0, states.size())
                .map(states::stateAt)
                .filter(it -> evaluated(vertices.get(it)).hasExit(exit, target))
                .findFirst()
                .orElseThrow();
    }

    /// Returns the steps from a result of [#close], or from a union of such results.
    synchronized Steps stepsFrom(LocalSet states) {
        var steps = stepsBySet.get(states);
        if (steps == null) {
            steps = collectSteps(states);
            stepsBySet.put(states, steps);
        }
        return steps;
    }

    private Steps collectSteps(LocalSet states) {
        var movesByExit = new LinkedHashMap<Exit, LocalSet.Builder>();
        var silentMoves = new LocalSet.Builder();
        var stuck = new LocalSet.Builder();
        Failure failure = null;
        for (int i = 0; i < states.size(); i++) {
            var source = evaluated(vertices.get(states.stateAt(i)));
            for (int edge = 0; edge < source.exits.length; edge++) {
                movesByExit
                        .computeIfAbsent(source.exits[edge], _ -> new LocalSet.Builder())
                        .addMove(LocalSet.move(source.state, source.exitTargets[edge]));
            }
            if (graphs.keepsMoves) {
                for (var target : source.silentTargets) {
                    silentMoves.addMove(LocalSet.move(source.state, target.state));
                }
            }
            if (source.mistake != null) {
                failure = new Failure(source.state, source.mistake);
            } else if (!source.progresses) {
                stuck.addState(source.state);
            }
        }
        var branches = new ArrayList<Branch>(movesByExit.size());
        movesByExit.forEach((exit, moves) -> branches.add(branchOf(exit, moves)));
        graphs.budget.spend(2L * states.size() + 4L * branches.size());
        return new Steps(branches, graphs.intern(silentMoves), graphs.intern(stuck), failure);
    }

    private Branch branchOf(Exit exit, LocalSet.Builder collectedMoves) {
        var moves = collectedMoves.build();
        var targets = new LocalSet.Builder();
        for (int i = 0; i < moves.size(); i++) {
            targets.addState(LocalSet.after(moves.moveAt(i)));
        }
        return new Branch(
                exit,
                graphs.intern(targets),
                graphs.intern(graphs.keepsMoves ? collectedMoves : new LocalSet.Builder()));
    }

    private Vertex evaluated(Vertex vertex) {
        if (!vertex.isEvaluated) {
            int rowCount = 0;
            try {
                rowCount = addTransitions(vertex);
            } catch (MistakeException e) {
                vertex.mistake = e.mistake();
            }
            vertex.isEvaluated = true;
            graphs.countState();
            graphs.budget.spend(WORK_PER_STATE + rowCount / 2);
        }
        return vertex;
    }

    private int addTransitions(Vertex vertex) {
        var tables = graphs.tables;
        var state = context.toArray(tables.width());
        graphs.parts.write(state, part, vertex.state);
        var successor = graphs.successorBuffer();
        int rowCount = 0;
        for (var source : graphs.parts.sourcesOf(part)) {
            if (source.input() instanceof StepInput.PacketDelivery(var _, var channel, var rows)) {
                var messages = channel.deliverable(state[channel.slot()]);
                if (messages.length > 0 && source.applies(state)) {
                    int key = tables.rowTable().receiverKeys().keyIn(state, channel.to());
                    for (int message : messages) {
                        addRow(vertex, state, rows.transitionRowFor(key, message), successor);
                    }
                    rowCount += messages.length;
                }
            } else {
                var row = source.row(state);
                if (row != null) {
                    addRow(vertex, state, row, successor);
                    rowCount++;
                }
            }
        }
        return rowCount;
    }

    private void addRow(Vertex vertex, int[] state, Row row, Arrival successor) {
        graphs.markUsed(row);
        vertex.progresses = vertex.progresses || row.progresses();
        for (int i = 0; i < row.size(); i++) {
            graphs.tables.apply(state, row, i, successor);
            int target = graphs.parts.stateIn(successor.state(), part);
            var exit = exitOf(successor, target);
            if (exit != null) {
                vertex.addExit(exit, target);
            } else {
                vertex.addSilentTarget(vertices.get(target));
            }
        }
    }

    /// Returns null for a silent step.
    private @Nullable Exit exitOf(Arrival successor, int target) {
        var before = Objects.requireNonNull(successor.before());
        ImmutableIntArray.Builder writes = null;
        for (int i = 0; i < successor.changes(); i++) {
            int slot = successor.changed(i);
            // A host that sends itself the packet that it has received restores the channel.
            if (graphs.parts.partOfSlot(slot) < 0 && successor.state()[slot] != before[slot]) {
                writes = writes == null ? ImmutableIntArray.builder() : writes;
                writes.add(slot).add(successor.state()[slot]);
            }
        }
        var violated = graphs.constraints.violatedByState(part, target);
        if (writes == null && violated.isEmpty()) {
            return null;
        }
        var exit = new Exit(writes == null ? ImmutableIntArray.of() : writes.build(), violated);
        return exits.computeIfAbsent(exit, it -> it);
    }
}

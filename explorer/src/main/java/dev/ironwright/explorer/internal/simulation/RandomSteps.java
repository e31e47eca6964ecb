package dev.ironwright.explorer.internal.simulation;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Takes steps through the transition tables, for the walks that other modules take. A walk
/// supplies only its [Chooser], and thus cannot disagree with a search about what a step does.
/// Not thread-safe.
public final class RandomSteps {
    /// The policy of a walk.
    @FunctionalInterface
    public interface Chooser {
        /// Returns the index of the step to take. The list is never empty.
        int choose(List<Step> steps);
    }

    /// A step, and the state vector after it.
    @SuppressWarnings("ArrayRecordComponent")
    public record Successor(Step step, int[] state) {}

    private record Transition(Row row, int index) {
        Step step() {
            return row.event(index).step();
        }
    }

    private final Tables tables;
    private final Row[] rowBuffer;

    public RandomSteps(Tables tables) {
        this.tables = tables;
        rowBuffer = new Row[tables.rowsAtMost()];
    }

    /// Takes one of the steps that change a state, if there is any. The other successors are not
    /// built.
    ///
    /// @throws MistakeException if any step of the state fails
    public Optional<Successor> take(int[] state, Chooser chooser) {
        var changes = transitionsOf(state);
        // A step that is lost to a collision of fingerprints only makes the walk less random.
        changes.removeIf(it -> tables.change(state, it.row, it.index) == 0);
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        int choice = chooser.choose(changes.stream().map(Transition::step).toList());
        return Optional.of(apply(state, changes.get(choice)));
    }

    /// Returns the successors of a state by all enabled steps, in a deterministic order.
    ///
    /// @throws MistakeException if a step fails
    public List<Successor> successorsOf(int[] state) {
        return transitionsOf(state).stream().map(it -> apply(state, it)).toList();
    }

    /// Like [#successorsOf], without the steps that change nothing.
    public List<Successor> changesOf(int[] state) {
        return successorsOf(state).stream().filter(it -> !Arrays.equals(it.state, state)).toList();
    }

    /// Returns the rows of a state. The list is valid until the next call of this object.
    public List<Row> rowsOf(int[] state) {
        return Arrays.asList(rowBuffer).subList(0, tables.rowsOf(state, rowBuffer));
    }

    private List<Transition> transitionsOf(int[] state) {
        var transitions = new ArrayList<Transition>();
        for (var row : rowsOf(state)) {
            for (int i = 0; i < row.size(); i++) {
                transitions.add(new Transition(row, i));
            }
        }
        return transitions;
    }

    private Successor apply(int[] state, Transition transition) {
        var arrival = new Arrival(tables.width());
        tables.apply(state, transition.row, transition.index, arrival);
        return new Successor(transition.step(), arrival.state());
    }
}

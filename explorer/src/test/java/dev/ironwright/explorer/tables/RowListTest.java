package dev.ironwright.explorer.tables;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

class RowListTest {

    private static final int SEEDS = 12;
    private static final int STATES = 60;

    private record Neighbour(Step step, GlobalState state) {}

    @ParameterizedTest
    @EnumSource
    void whatIsForgottenIsTheSameWhenItIsAskedAgain(Network network) {
        long forgetting =
                LongStream.range(0, SEEDS)
                        .mapToObj(seed -> RandomProtocols.instance(seed, network))
                        .filter(instance -> instance.setup().ghost().isEmpty())
                        .filter(RowListTest::agrees)
                        .count();
        assertTrue(forgetting > 0, "nothing was ever forgotten");
    }

    /// True when something was forgotten.
    private static boolean agrees(Instance instance) {
        var keeping = new Tables(instance, Optimizations.OFF);
        var forgetting = new Tables(instance, Optimizations.EAGER);
        forgetting.journal().begin();
        var expected = explore(keeping);
        assertEquals(expected, explore(forgetting));
        boolean forgot =
                IntStream.range(0, forgetting.rowCount())
                        .anyMatch(forgetting.rowTable()::isEvicted);
        assertEquals(expected, explore(forgetting));
        assertEquals(keeping.rowCount(), forgetting.rowCount());
        for (int row = 0; row < keeping.rowCount(); row++) {
            assertEquals(keeping.useOfRow(row), forgetting.useOfRow(row));
        }
        assertEquals(keeping.cells(), forgetting.cells());
        assertEquals(new HashSet<>(keeping.cellValues()), new HashSet<>(forgetting.cellValues()));
        assertEquals(keeping.cells(), forgetting.cellValues().size());
        var written = forgetting.journal().drain();
        assertDoesNotThrow(() -> new Tables(instance, Optimizations.EAGER).replayJournal(written));
        return forgot;
    }

    /// What can happen in each of the first states.
    private static List<List<Neighbour>> explore(Tables tables) {
        var values = new Values(tables);
        var states = new LinkedHashSet<GlobalState>();
        tables.initial().forEach(state -> states.add(values.of(state)));
        var found = new ArrayList<List<Neighbour>>();
        for (int i = 0; i < Math.min(STATES, states.size()); i++) {
            var successors = successors(tables, values.idsOf(List.copyOf(states).get(i)));
            successors.forEach(each -> states.add(each.state));
            found.add(successors);
        }
        return found;
    }

    private static List<Neighbour> successors(Tables tables, int[] state) {
        var all = new ArrayList<Neighbour>();
        var rows = new Row[tables.rowsAtMost()];
        int found = tables.rowsOf(state, rows);
        for (int r = 0; r < found; r++) {
            for (int transition = 0; transition < rows[r].size(); transition++) {
                var after = new Arrival(tables.width());
                tables.apply(state, rows[r], transition, after);
                var reached = new Values(tables).of(after.state().clone());
                all.add(new Neighbour(rows[r].event(transition).step(), reached));
            }
        }
        return all;
    }
}

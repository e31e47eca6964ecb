package dev.ironwright.explorer.tables;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

@Tag("integration")
class TransitionRowStoreTest {

    private static final int SEEDS = 12;
    private static final int STATES = 60;

    private record Neighbour(Step step, GlobalState state) {}

    @ParameterizedTest
    @NetworksWithoutConnections
    void evictedStepResultsAreRecomputedIdentically(Network network) {
        // The first seeds are always included, because they are known to cause evictions.
        var seeds =
                LongStream.range(0, SEEDS).flatMap(n -> LongStream.of(n, Seeds.of(n))).distinct();
        long evicting =
                seeds.mapToObj(seed -> RandomProtocols.instance(seed, network))
                        .filter(instance -> instance.setup().ghost().isEmpty())
                        .filter(instance ->
                                assertDoesNotThrow(
                                        () -> compareWithAndWithoutEviction(instance),
                                        instance.bounds()::toString))
                        .count();
        assertTrue(evicting > 0, "no row was evicted");
    }

    /// Asserts that cache eviction does not change the transitions of the model. Returns
    /// whether any cache entry was evicted.
    private static boolean compareWithAndWithoutEviction(Instance instance) {
        var retaining = new Tables(instance, Optimizations.OFF);
        var evicting = new Tables(instance, Optimizations.EAGER);
        evicting.journal().begin();
        var expected = explore(retaining);
        assertEquals(expected, explore(evicting));
        boolean evicted =
                IntStream.range(0, evicting.rowCount()).anyMatch(evicting.rowTable()::isEvicted);
        assertEquals(expected, explore(evicting));
        assertEquals(retaining.rowCount(), evicting.rowCount());
        for (int row = 0; row < retaining.rowCount(); row++) {
            assertEquals(retaining.useOfRow(row), evicting.useOfRow(row));
        }
        assertEquals(retaining.cells(), evicting.cells());
        assertEquals(new HashSet<>(retaining.cellValues()), new HashSet<>(evicting.cellValues()));
        assertEquals(retaining.cells(), evicting.cellValues().size());
        assertTrue(evicting.rowTable().evictAll());
        assertEquals(expected, explore(evicting));
        assertEquals(retaining.cells(), evicting.cells());
        var written = evicting.journal().drain();
        assertDoesNotThrow(() -> new Tables(instance, Optimizations.EAGER).replayJournal(written));
        return evicted;
    }

    /// Explores the model breadth-first, up to `STATES` states, and returns the list of
    /// successors of each state.
    private static List<List<Neighbour>> explore(Tables tables) {
        var values = new StateVectorCodec(tables);
        var states = new LinkedHashSet<GlobalState>();
        tables.initial().forEach(state -> states.add(values.decode(state)));
        var found = new ArrayList<List<Neighbour>>();
        for (int i = 0; i < Math.min(STATES, states.size()); i++) {
            var successors = successors(tables, values.encode(List.copyOf(states).get(i)));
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
                var reached = new StateVectorCodec(tables).decode(after.state().clone());
                all.add(new Neighbour(rows[r].event(transition).step(), reached));
            }
        }
        return all;
    }
}

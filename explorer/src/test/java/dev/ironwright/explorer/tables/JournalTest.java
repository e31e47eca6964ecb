package dev.ironwright.explorer.tables;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.protocols.Network;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;

class JournalTest {

    private static final int SEEDS = 3;
    private static final int STATES = 12;

    @Timeout(60)
    @ParameterizedTest
    @NetworksWithoutConnections
    void journalIsReplayableAfterTwoWorkersRaceToFillSameCacheEntry(Network network)
            throws InterruptedException {
        for (long seed = Seeds.of(0); seed < Seeds.of(SEEDS); seed++) {
            var instance = RandomProtocols.instance(seed, network);
            var tables = new Tables(instance);
            tables.journal().begin();
            explore(tables);
            var written = tables.journal().drain();
            assertDoesNotThrow(() -> new Tables(instance).replayJournal(written), "seed=" + seed);
        }
    }

    private static void explore(Tables tables) throws InterruptedException {
        var queue = new ArrayDeque<int[]>(tables.initial());
        var seen = new HashSet<List<Integer>>();
        while (!queue.isEmpty() && seen.size() < STATES) {
            var state = queue.remove();
            if (!seen.add(Arrays.stream(state).boxed().toList())) {
                continue;
            }
            for (var source : tables.rowSources()) {
                runOnTwoThreads(tables, () -> source.row(state));
            }
            var rows = new Row[tables.rowsAtMost()];
            int found = tables.rowsOf(state, rows);
            for (var row : Arrays.asList(rows).subList(0, found)) {
                for (int transition = 0; transition < row.size; transition++) {
                    var after = new Arrival(tables.width());
                    tables.apply(state, row, transition, after);
                    queue.add(after.state());
                }
            }
        }
    }

    /// Runs the lookup on two threads, so that the second thread misses the cache before the
    /// first fills it, and acquires the lock afterwards.
    private static void runOnTwoThreads(Tables tables, Runnable lookup)
            throws InterruptedException {
        var other = new Thread(lookup);
        synchronized (tables) {
            other.start();
            while (other.getState() != Thread.State.BLOCKED && other.isAlive()) {
                other.join(1);
            }
            lookup.run();
        }
        other.join();
    }
}

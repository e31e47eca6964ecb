package dev.ironwright.explorer.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

class StateTreeTest {

    /// Slots come into use gradually. Ids are small, so that many states are equal and many
    /// slots are 0.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 40, 131})
    void statesHaveSameKeyIfAndOnlyIfEqual(int width) {
        var random = new SplittableRandom(Seeds.of(width));
        var tree = new StateTree(width);
        var words = new HashMap<Long, String>();
        var states = new HashMap<String, Long>();
        for (int round = 0; round < 20_000; round++) {
            int used = 1 + width * round / 20_000;
            var state = new int[width];
            for (int i = 0; i < 6; i++) {
                state[random.nextInt(used)] = random.nextInt(4);
            }
            long word = tree.stateKey(state);
            var text = Arrays.toString(state);
            var other = words.putIfAbsent(word, text);
            assertEquals(text, other == null ? text : other);
            var before = states.putIfAbsent(text, word);
            assertEquals(word, before == null ? word : before);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 40})
    void incrementalKeyEqualsKeyComputedFromScratch(int width) {
        var random = new SplittableRandom(Seeds.of(width));
        var tree = new StateTree(width);
        var view = tree.newCursor();
        for (int round = 0; round < 2000; round++) {
            var state = new int[width];
            Arrays.setAll(state, _ -> random.nextInt(3));
            view.loadState(state, width);
            for (int step = 0; step < 5; step++) {
                var next = state.clone();
                for (int i = 0; i < 3; i++) {
                    int slot = random.nextInt(width);
                    next[slot] = random.nextInt(5);
                    view.setSlot(slot, next[slot]);
                }
                assertEquals(tree.stateKey(next), view.stateKey());
                view.undoChanges();
            }
            assertEquals(tree.stateKey(state), view.stateKey());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void concurrentThreadsInterningTheSamePairGetTheSameId(int seed) throws InterruptedException {
        var pairs = new PairInterner(new AtomicInteger(-1));
        var found = new int[4][100_000];
        var threads = new Thread[4];
        for (int i = 0; i < threads.length; i++) {
            var numbers = found[i];
            threads[i] =
                    Thread.ofPlatform()
                            .start(() -> {
                                var random = new SplittableRandom(Seeds.of(seed));
                                Arrays.setAll(
                                        numbers,
                                        _ ->
                                                pairs.intern(
                                                        random.nextInt(300),
                                                        1 + random.nextInt(300)));
                            });
        }
        for (var thread : threads) {
            thread.join();
        }
        for (int i = 1; i < threads.length; i++) {
            assertEquals(-1, Arrays.mismatch(found[0], found[i]));
        }
        var random = new SplittableRandom(Seeds.of(seed));
        var distinctPairs = new HashSet<Integer>();
        for (int i = 0; i < 100_000; i++) {
            distinctPairs.add(1000 * random.nextInt(300) + random.nextInt(300));
        }
        assertEquals(distinctPairs.size(), Arrays.stream(found[0]).distinct().count());
    }
}

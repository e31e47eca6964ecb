package dev.ironwright.explorer.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

class StepMemoTest {
    @Test
    void findsOnlyCompleteRecordingsThatAreNotOverwritten() {
        var random = Seeds.random(1);
        var memo = new StepMemo(32);
        var recordings = new HashMap<Long, List<Long>>();
        int hits = 0;
        for (int i = 0; i < 5_000; i++) {
            long key = random.nextInt(24);
            int start = memo.find(key);
            if (start != StepMemo.ABSENT) {
                var words = new ArrayList<Long>();
                for (int at = start; memo.kind(at) != StepMemo.END; at = memo.next(at)) {
                    words.add(memo.word(at));
                }
                assertEquals(recordings.get(key), words);
                hits++;
            }
            var words =
                    random.longs(random.nextInt(random.nextInt(10) == 0 ? 70 : 6)).boxed().toList();
            memo.setRecording(true);
            words.forEach(word -> memo.add(1, 0, word, null));
            if (random.nextInt(5) > 0) {
                memo.finishRecording(key);
                recordings.put(key, words);
            }
        }
        assertTrue(hits > 100);
    }
}

package dev.ironwright.samples.raftservice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.SessionTable;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class StoreTest {
    private static final long FIRST = SessionTable.FIRST_EVICTABLE;

    private static Entry put(int client, long number, String value) {
        return new Entry(
                1, new Entry.Execute(new HostId("client", client), number, "put k " + value));
    }

    @Test
    void retryFromAnEvictedSessionIsRejectedButANewRequestIsExecuted() {
        var store = Store.EMPTY.applyEntry(put(0, 1, "of an earlier release"));
        for (int i = 1; i <= 4 * Store.RETAINED_SESSIONS; i++) {
            store = store.applyEntry(put(i, FIRST + i, "v" + i));
            assertEquals("v" + i, store.values().get("k"));
            assertTrue(store.sessions().size() <= 3 * Store.RETAINED_SESSIONS);
        }
        assertEquals(store.values(), store.applyEntry(put(0, 1, "again")).values());
        assertEquals(store.values(), store.applyEntry(put(1, FIRST + 1, "again")).values());
        assertTrue(
                store.cachedReply(new HostId("client", 1), FIRST + 1)
                        .orElseThrow()
                        .result()
                        .startsWith("!expired"));
        assertEquals(
                Map.of("k", "new"), store.applyEntry(put(1, FIRST + 1_000_000, "new")).values());
    }

    @Test
    void aBatchOfLargeEntriesFitsIntoAMessage() {
        var largeEntry = put(0, FIRST, "x".repeat(3_000_000));
        assertEquals(2, Entry.limitSize(List.of(largeEntry, largeEntry, largeEntry), false).size());
        assertEquals(2, Entry.limitSize(List.of(largeEntry, largeEntry, largeEntry), true).size());
    }

    @Test
    void onlyLegacyBatchesIgnoreTheSizeOfRequestsWithLowNumbers() {
        var entry = put(0, 1, "x".repeat(3_000_000));
        assertEquals(2, Entry.limitSize(List.of(entry, entry, entry), false).size());
        assertEquals(3, Entry.limitSize(List.of(entry, entry, entry), true).size());
    }
}

package dev.ironwright.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

final class KeyValueTableTest {

    @Test
    void contentsAndSizeMatchAPlainMap() {
        var random = Seeds.random(1);
        var expected = new TreeMap<String, String>();
        var table = Map.<String, String>of();
        var representations = new HashSet<Class<?>>();
        for (int i = 0; i < 5000; i++) {
            var key = "k" + random.nextInt(32);
            var value =
                    Optional.of("x".repeat(random.nextInt(4))).filter(_ -> random.nextBoolean());
            expected.compute(key, (_, _) -> value.orElse(null));
            table = KeyValueTable.with(table, key, value);
            representations.add(table.getClass());
            assertEquals(expected, table);
            assertEquals(List.copyOf(expected.keySet()), List.copyOf(table.keySet()));
            long characters =
                    String.join("", expected.keySet()).length()
                            + (long) String.join("", expected.values()).length();
            assertEquals(128L * expected.size() + characters, KeyValueTable.sizeOf(table));
        }
        assertEquals(2, representations.size());
    }

    @Test
    void requestCannotOverrideTheAttachedQuota() {
        var request = new KeyValueQuota(999).attachTo("k=v");
        var logged = new KeyValueQuota(5).attachTo(request);
        assertEquals(5, KeyValueQuota.attachedTo(logged).maxBytes());
        assertEquals(request, KeyValueQuota.detachFrom(logged));
        assertEquals("[maxStoreBytes=x]", KeyValueQuota.detachFrom("[maxStoreBytes=x]"));
    }

    @Test
    void bytesMatchTheUtf8EncodingOfSmallAndLargeTables() {
        var random = Seeds.random(2);
        // The second surrogate of the last text is also the escape of a byte.
        var texts = List.of("x", "é", "東", Character.toString(0x1F4A1));
        var table = Map.<String, String>of();
        for (int i = 0; i < 2000; i++) {
            var key = texts.get(random.nextInt(4)) + random.nextInt(1 + i / 200);
            var value = texts.get(random.nextInt(4)).repeat(random.nextInt(1500));
            table =
                    KeyValueTable.with(
                            table, key, Optional.of(value).filter(_ -> random.nextBoolean()));
            var text = String.join("", table.keySet()) + String.join("", table.values());
            long expected = 128L * table.size() + text.getBytes(StandardCharsets.UTF_8).length;
            assertEquals(expected, KeyValueTable.bytesOf(table));
            assertEquals(
                    expected, KeyValueTable.bytesOf(KeyValueTable.copyOf(new TreeMap<>(table))));
            assertEquals(128L * table.size() + text.length(), KeyValueTable.sizeOf(table));
        }
        assertEquals(130, KeyValueTable.bytesOf(Map.of("k", Character.toString(0xDCFF))));
    }

    @Test
    void loggedRequestDeterminesTheUnitOfItsQuota() {
        var table = Map.of("k", "東京");
        assertEquals("[maxStoreBytes=131]k", new KeyValueQuota(131).attachTo("k"));
        assertTrue(KeyValueQuota.attachedTo("[maxStoreBytes=131]k").allows(Map.of(), table));
        assertFalse(KeyValueQuota.attachedTo("[maxStoreUtf8=134]k").allows(Map.of(), table));
        assertTrue(KeyValueQuota.attachedTo("[maxStoreUtf8=135]k").allows(Map.of(), table));
        var logged = new KeyValueQuota(5, true).attachTo("[maxStoreBytes=131]k");
        assertEquals(new KeyValueQuota(5, true), KeyValueQuota.attachedTo(logged));
        assertEquals("[maxStoreBytes=131]k", KeyValueQuota.detachFrom(logged));
    }
}

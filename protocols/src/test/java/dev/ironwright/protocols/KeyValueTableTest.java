package dev.ironwright.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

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
}

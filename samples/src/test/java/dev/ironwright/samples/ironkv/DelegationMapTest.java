package dev.ironwright.samples.ironkv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.HostId;
import dev.ironwright.samples.ironkv.KeyPlus.KeyInf;
import dev.ironwright.samples.ironkv.KeyPlus.KeyZero;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Tests the range-based delegation map against a map with one entry per key.
class DelegationMapTest {

    private static final List<Integer> KEYS = IntStream.range(0, 6).boxed().toList();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void rangeMapMatchesPerKeyMapAfterRandomDelegations(long seed) {
        var random = new SplittableRandom(Seeds.of(seed));
        var map = DelegationMap.allOwnedBy(host(0));
        var perKeyMap = new HashMap<Integer, HostId>();
        KEYS.forEach(key -> perKeyMap.put(key, host(0)));
        for (int round = 0; round < 60; round++) {
            var range = new KeyRange(randomEndpoint(random), randomEndpoint(random));
            var owner = host(random.nextInt(3));
            map = map.withOwner(range, owner);
            KEYS.stream().filter(range::contains).forEach(key -> perKeyMap.put(key, owner));
            assertSameOwners(
                    perKeyMap, map, new KeyRange(randomEndpoint(random), randomEndpoint(random)));
        }
    }

    private static void assertSameOwners(
            Map<Integer, HostId> perKeyMap, DelegationMap map, KeyRange range) {
        KEYS.forEach(key -> assertEquals(perKeyMap.get(key), map.owner(key), map::toString));
        if (range.isEmpty() || range.klo() instanceof KeyZero || range.khi() instanceof KeyInf) {
            return;
        }
        var owned = KEYS.stream().filter(range::contains).map(perKeyMap::get).distinct().toList();
        assertEquals(
                owned.equals(List.of(host(0))), map.isRangeOwnedBy(range, host(0)), map::toString);
    }

    /// Returns a random range endpoint: zero, infinity or one of the keys.
    private static KeyPlus randomEndpoint(SplittableRandom random) {
        int index = random.nextInt(KEYS.size() + 2);
        return index == 0
                ? new KeyZero()
                : index > KEYS.size() ? new KeyInf() : new KeyPlus.Key(KEYS.get(index - 1));
    }

    private static HostId host(int index) {
        return new HostId("host", index);
    }
}

package dev.ironwright.explorer.ids;

import com.google.common.base.Equivalence;

import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Assigns consecutive ids to distinct values, and gives each id a 64-bit hash (its *word*)
/// that contributes to state fingerprints.
///
/// Writers must hold the lock on the transition tables. Lookups need no lock.
public final class Interner {

    private final Map<Object, Integer> idsByValue = new ConcurrentHashMap<>();
    private final AppendOnlyArray<Object> valuesById = new AppendOnlyArray<>();
    private final Set<Long> usedHashes = new HashSet<>();
    private final Map<Integer, Long> originalHashesById = new ConcurrentHashMap<>();
    private final Equivalence<Object> equivalence;
    private final String slotName;
    private final long hashSalt;
    private volatile long[] valueHashes = new long[16];

    /// @param slotName a name that salts the hashes, so that a value hashes differently in each
    ///   slot
    public Interner(String slotName) {
        this(slotName, Equivalence.equals());
    }

    /// @param equivalence decides which values share an id
    public Interner(String slotName, Equivalence<Object> equivalence) {
        this.equivalence = equivalence;
        this.slotName = slotName;
        hashSalt = StableHash.of(slotName);
    }

    /// Returns the id of a value, assigning one if necessary.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if the value is null or mutable
    public int id(@Nullable Object value) {
        var wrappedValue = equivalence.wrap(value);
        var existingId = idsByValue.get(wrappedValue);
        if (existingId != null) {
            return existingId;
        }
        if (value == null) {
            throw Mistake.malformed(
                    Interner.class,
                    "a state or message is null in " + slotName,
                    "Initialize the value, or use Optional if it can be absent.");
        }
        int id = valuesById.size();
        long valueHash = reserveUniqueHash(id, saltedHashOf(value));
        if (id == valueHashes.length) {
            valueHashes = Arrays.copyOf(valueHashes, 2 * id);
        }
        valueHashes[id] = valueHash;
        valuesById.add(value);
        idsByValue.put(wrappedValue, id);
        return id;
    }

    /// Returns the id of a value, or [PairMap#ABSENT] if it has none yet.
    public int find(@Nullable Object value) {
        return idsByValue.getOrDefault(equivalence.wrap(value), PairMap.ABSENT);
    }

    private long saltedHashOf(Object value) {
        return wordOfHash(StableHash.of(value));
    }

    /// Returns the word of a value with this [StableHash], unless that hash collides.
    public long wordOfHash(long hash) {
        return StableHash.mix(hashSalt ^ hash);
    }

    /// Returns true if different values have had the same hash.
    public boolean hasCollisions() {
        return !originalHashesById.isEmpty();
    }

    /// Returns `preferredHash` if no other value has that hash, and otherwise rehashes until
    /// it finds an unused one. Two values with the same hash would merge distinct states.
    private long reserveUniqueHash(int id, long preferredHash) {
        long valueHash = preferredHash;
        while (!usedHashes.add(valueHash)) {
            valueHash = StableHash.mix(valueHash + 1);
            originalHashesById.put(id, preferredHash);
        }
        return valueHash;
    }

    /// Returns the value with the given id.
    public Object value(int id) {
        return valuesById.get(id);
    }

    /// Returns all values, indexed by id.
    public List<Object> values() {
        return valuesById.toList();
    }

    public long word(int id) {
        return valueHashes[id];
    }

    /// Returns true if the value still has the hash that it had when it was interned.
    public boolean unchanged(int id) {
        return originalHashesById.getOrDefault(id, valueHashes[id])
                == saltedHashOf(valuesById.get(id));
    }

    public int size() {
        return valuesById.size();
    }
}

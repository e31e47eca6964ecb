package dev.ironwright.explorer.ids;

import com.google.common.base.Equivalence;

import dev.ironwright.explorer.equivalence.EqualsHash;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntSupplier;

/// Assigns consecutive ids to distinct values, and gives each id a 64-bit hash (its *word*)
/// that contributes to state fingerprints.
///
/// Writers must hold the lock on the transition tables. Lookups need no lock.
public final class Interner {

    private final Map<Key, Integer> idsByValue = new ConcurrentHashMap<>();
    private final AppendOnlyArray<Object> valuesById = new AppendOnlyArray<>();

    private final Map<Integer, Long> originalHashesById = new ConcurrentHashMap<>();
    private final Equivalence<Object> equivalence;
    private final String slotName;
    private final long hashSalt;
    private volatile long[] valueHashes = new long[16];

    /// An open-addressing hash table from each word to its id plus 1.
    private volatile AtomicIntegerArray idsByWord = new AtomicIntegerArray(32);

    /// A value and its hash code. The map stores many keys with one hash code in a tree, which it
    /// orders with [#compareTo]. Only those keys pay for a second hash.
    private final class Key implements Comparable<Key> {
        private final @Nullable Object value;
        private final int hashCode;

        /// Zero until it is needed. Threads that race write the same number.
        private int secondHash;

        Key(@Nullable Object value) {
            this.value = value;
            hashCode = equivalence.hash(value);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && equivalence.equivalent(value, key.value);
        }

        @Override
        public int hashCode() {
            return hashCode;
        }

        /// Equivalent values are equal, so they compare as 0. The map tolerates other ties.
        @Override
        public int compareTo(Key other) {
            return Integer.compare(secondHash(), other.secondHash());
        }

        private int secondHash() {
            int hash = secondHash;
            if (hash == 0) {
                hash = EqualsHash.of(value);
                secondHash = hash;
            }
            return hash;
        }
    }

    /// @param slotName a name that salts the hashes, so that a value hashes differently in each
    ///   slot
    public Interner(String slotName) {
        this(slotName, Equivalence.equals());
    }

    /// @param equivalence decides which values share an id; it must imply `equals`
    public Interner(String slotName, Equivalence<Object> equivalence) {
        this.equivalence = equivalence;
        this.slotName = slotName;
        hashSalt = StableHash.of(slotName);
    }

    /// Returns the id of a value, assigning one if necessary.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if the value is null or mutable
    public int id(@Nullable Object value) {
        return prepare(value).getAsInt();
    }

    /// Does the expensive part of [#id], which needs no lock. The result does the rest, and must be
    /// called with the lock.
    public IntSupplier prepare(@Nullable Object value) {
        if (value == null) {
            throw Mistake.malformed(
                    Interner.class,
                    "a state or message is null in " + slotName,
                    "Initialize the value, or use Optional if it can be absent.");
        }
        var key = new Key(value);
        var existingId = idsByValue.get(key);
        if (existingId != null) {
            return existingId::intValue;
        }
        long word = saltedHashOf(value);
        return () -> addIfAbsent(key, word);
    }

    /// Returns the id of a [plain][FastValueHasher] value, and takes the lock only if it is new. All
    /// interned values must be plain too, because only words are compared.
    public int idOfPlain(Object value, long word, Object lock) {
        int id = idOfWord(word);
        if (id != PairMap.ABSENT) {
            return id;
        }
        var key = new Key(value);
        synchronized (lock) {
            return addIfAbsent(key, word);
        }
    }

    /// Like [#id(Object)], but faster for a plain value.
    public int id(Object value, FastValueHasher hasher) {
        try {
            long word = wordOfHash(hasher.of(value));
            int id = idOfWord(word);
            return id != PairMap.ABSENT && hasher.isHashable(value(id))
                    ? id
                    : addIfAbsent(new Key(value), word);
        } catch (FastValueHasher.UnhashableValueException _) {
            return id(value);
        }
    }

    private int addIfAbsent(Key key, long word) {
        var existingId = idsByValue.get(key);
        if (existingId != null) {
            return existingId;
        }
        int id = valuesById.size();
        if (id == valueHashes.length) {
            valueHashes = Arrays.copyOf(valueHashes, 2 * id);
            var largerTable = new AtomicIntegerArray(4 * id);
            for (int oldId = 0; oldId < id; oldId++) {
                indexWord(largerTable, oldId);
            }
            idsByWord = largerTable;
        }
        valueHashes[id] = reserveUniqueHash(id, word);
        valuesById.add(Objects.requireNonNull(key.value));
        indexWord(idsByWord, id);
        idsByValue.put(key, id);
        return id;
    }

    private void indexWord(AtomicIntegerArray table, int id) {
        int mask = table.length() - 1;
        int bucket = (int) valueHashes[id] & mask;
        while (table.getPlain(bucket) != 0) {
            bucket = bucket + 1 & mask;
        }
        table.setRelease(bucket, id + 1);
    }

    private int idOfWord(long word) {
        var table = idsByWord;
        int mask = table.length() - 1;
        for (int bucket = (int) word & mask; ; bucket = bucket + 1 & mask) {
            int id = table.getAcquire(bucket) - 1;
            if (id == PairMap.ABSENT || valueHashes[id] == word) {
                return id;
            }
        }
    }

    /// Returns the id of a value, or [PairMap#ABSENT] if it has none yet.
    public int find(@Nullable Object value) {
        return idsByValue.getOrDefault(new Key(value), PairMap.ABSENT);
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
        while (idOfWord(valueHash) != PairMap.ABSENT) {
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

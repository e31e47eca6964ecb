package dev.ironwright.explorer.symmetry;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.At;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/// Caches hashes of state components that are invariant under permutations of interchangeable
/// hosts and values. They guide the choice of a canonical state.
final class AnonymousHashes {

    private static final VarHandle SIGNATURES =
            MethodHandles.arrayElementVarHandle(Signature[].class);
    private static final long BLANK = 0x626C616E6BL;
    private static final long MARKED = 0x6D61726B6564L;

    private final Tables tables;
    private final InterchangeableValues interchangeable;
    private volatile Signature[][] signatures = new Signature[0][];

    /// The permutation-invariant signature of one state component.
    ///
    /// @param hash its hash with all interchangeable hosts and values masked
    /// @param points the interchangeable hosts and values that it contains
    /// @param marks for each of those, the hash with only that one marked
    @SuppressWarnings("ArrayRecordComponent")
    record Signature(long hash, int[] points, long[] marks) {}

    AnonymousHashes(Tables tables, InterchangeableValues interchangeable) {
        this.tables = tables;
        this.interchangeable = interchangeable;
    }

    /// Returns the signature of the value with this id in a slot.
    Signature signature(int slot, int id) {
        var cached = signatures;
        if (slot < cached.length && id < cached[slot].length) {
            var signature = (Signature) SIGNATURES.getAcquire(cached[slot], id);
            if (signature != null) {
                return signature;
            }
        }
        return compute(slot, id);
    }

    private Signature compute(int slot, int id) {
        synchronized (tables) {
            var signature = signatureOf(slot, id);
            var cachedSignatures = signatures;
            if (slot >= cachedSignatures.length) {
                int cached = cachedSignatures.length;
                cachedSignatures = Arrays.copyOf(cachedSignatures, tables.slots());
                Arrays.fill(cachedSignatures, cached, cachedSignatures.length, new Signature[0]);
            }
            if (id >= cachedSignatures[slot].length) {
                cachedSignatures = cachedSignatures.clone();
                cachedSignatures[slot] =
                        Arrays.copyOf(cachedSignatures[slot], Math.max(16, 2 * (id + 1)));
            }
            SIGNATURES.setRelease(cachedSignatures[slot], id, signature);
            signatures = cachedSignatures;
            return signature;
        }
    }

    /// Computes the permutation-invariant signature of one state-vector entry. A host state is
    /// hashed together with its host id, and a packet with its source and destination.
    private Signature signatureOf(int slot, int id) {
        if (slot < tables.hosts()) {
            var host = tables.instance().hosts().get(slot);
            return signatureOf(List.of(new At<>(host, tables.state(slot, id))));
        }
        if (slot == tables.sharedSlot()) {
            return signatureOf(tables.hasShared() ? List.of(tables.shared(id)) : List.of());
        }
        if (slot == tables.ghostSlot()) {
            return signatureOf(tables.hasGhost() ? List.of(tables.ghost(id)) : List.of());
        }
        return slot < tables.firstChannelSlot()
                ? signatureOf(List.of(tables.environment(id)))
                : signatureOf(tables.channelAt(slot).packets(id));
    }

    private Signature signatureOf(Collection<?> values) {
        var mentionedPoints = new BitSet();
        long hash = hash(values, value -> maskedHash(value, mentionedPoints));
        var pointArray = mentionedPoints.stream().toArray();
        var marks = new long[pointArray.length];
        for (int i = 0; i < pointArray.length; i++) {
            int markedPoint = pointArray[i];
            marks[i] = hash(values, value -> hashWithMarkedPoint(value, markedPoint));
        }
        return new Signature(hash, pointArray, marks);
    }

    private long hash(Collection<?> values, StableHash.Names names) {
        boolean ordered = tables.instance().setup().network().ordered();
        long hash = 0;
        for (var value : values) {
            long valueHash = StableHash.of(value, names);
            hash =
                    ordered
                            ? StableHash.mix(hash * 3 + valueHash)
                            : hash + StableHash.mix(valueHash);
        }
        return hash;
    }

    private long maskedHash(Object value, BitSet mentionedPoints) {
        int point = interchangeable.number(value);
        if (point < 0) {
            return 0;
        }
        mentionedPoints.set(point);
        return StableHash.mix(BLANK + interchangeable.blocks().get(point));
    }

    private long hashWithMarkedPoint(Object value, int markedPoint) {
        int point = interchangeable.number(value);
        if (point < 0) {
            return 0;
        }
        return StableHash.mix(
                (point == markedPoint ? MARKED : BLANK) + interchangeable.blocks().get(point));
    }
}

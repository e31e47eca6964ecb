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
            var all = signatures;
            if (slot >= all.length) {
                int cached = all.length;
                all = Arrays.copyOf(all, tables.slots());
                Arrays.fill(all, cached, all.length, new Signature[0]);
            }
            if (id >= all[slot].length) {
                all = all.clone();
                all[slot] = Arrays.copyOf(all[slot], Math.max(16, 2 * (id + 1)));
            }
            SIGNATURES.setRelease(all[slot], id, signature);
            signatures = all;
            return signature;
        }
    }

    /// Computes the signature of the value in a slot. A host state is hashed together with its
    /// host id, and a packet with its source and destination.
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
        var mentioned = new BitSet();
        long hash = hash(values, value -> maskedHash(value, mentioned));
        var all = mentioned.stream().toArray();
        var marks = new long[all.length];
        for (int i = 0; i < all.length; i++) {
            int marked = all[i];
            marks[i] = hash(values, value -> marked(value, marked));
        }
        return new Signature(hash, all, marks);
    }

    private long hash(Collection<?> values, StableHash.Names names) {
        boolean ordered = tables.instance().setup().network().ordered();
        long hash = 0;
        for (var value : values) {
            long each = StableHash.of(value, names);
            hash = ordered ? StableHash.mix(hash * 3 + each) : hash + StableHash.mix(each);
        }
        return hash;
    }

    private long maskedHash(Object value, BitSet mentioned) {
        int point = interchangeable.number(value);
        if (point < 0) {
            return 0;
        }
        mentioned.set(point);
        return StableHash.mix(BLANK + interchangeable.blocks().get(point));
    }

    private long marked(Object value, int marked) {
        int point = interchangeable.number(value);
        if (point < 0) {
            return 0;
        }
        return StableHash.mix(
                (point == marked ? MARKED : BLANK) + interchangeable.blocks().get(point));
    }
}

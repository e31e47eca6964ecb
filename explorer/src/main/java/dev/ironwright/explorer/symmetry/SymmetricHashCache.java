package dev.ironwright.explorer.symmetry;

import com.google.common.primitives.Ints;

import dev.ironwright.explorer.ids.PermutedHasher;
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
final class SymmetricHashCache {

    private static final VarHandle SIGNATURE_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(Signature[].class);
    private static final long MASKED_VALUE_SEED = 0x626C616E6BL;
    private static final long MARKED_VALUE_SEED = 0x6D61726B6564L;

    private final Tables transitionTables;
    private final InterchangeableValues interchangeableValues;
    private volatile Signature[][] signaturesBySlot = new Signature[0][];

    /// The permutation-invariant signature of one state component.
    ///
    /// @param hash its hash with all interchangeable hosts and values masked
    /// @param elementIndexes the interchangeable hosts and values that it contains
    /// @param markedHashes for each of those, the hash with only that one marked
    @SuppressWarnings("ArrayRecordComponent")
    record Signature(long hash, int[] elementIndexes, long[] markedHashes) {

        /// Returns the signature of a value from a hasher of [#newHasher].
        static Signature of(PermutedHasher.HashTree tree, int elementCount) {
            long maskedHash = tree.variantHash(0);
            var elementIndexes = new int[elementCount];
            var markedHashes = new long[elementCount];
            int containedCount = 0;
            for (int i = 0; i < elementCount; i++) {
                if (tree.variantHash(1 + i) != maskedHash) {
                    elementIndexes[containedCount] = i;
                    markedHashes[containedCount++] = StableHash.mix(tree.variantHash(1 + i));
                }
            }
            return new Signature(
                    StableHash.mix(maskedHash),
                    containedCount == elementCount
                            ? elementIndexes
                            : Arrays.copyOf(elementIndexes, containedCount),
                    markedHashes);
        }

        boolean contains(int elementIndex) {
            return Ints.contains(elementIndexes, elementIndex);
        }

        /// Returns the signature of the permuted component.
        Signature permuted(int[] elementImages) {
            var permutedIndexes = new int[elementIndexes.length];
            Arrays.setAll(permutedIndexes, i -> elementImages[elementIndexes[i]]);
            return new Signature(hash, permutedIndexes, markedHashes);
        }
    }

    SymmetricHashCache(Tables transitionTables, InterchangeableValues interchangeableValues) {
        this.transitionTables = transitionTables;
        this.interchangeableValues = interchangeableValues;
    }

    /// Returns a hasher whose variant 0 masks all interchangeable hosts and values, and whose
    /// variant `1 + i` marks the one with index `i`.
    PermutedHasher newHasher() {
        var elements = interchangeableValues.elements();
        var substituteHashes = new long[elements.size()][1 + elements.size()];
        for (int i = 0; i < elements.size(); i++) {
            var element = elements.get(i);
            Arrays.setAll(
                    substituteHashes[i], variant -> hashWithMarkedElement(element, variant - 1));
        }
        return new PermutedHasher(elements, interchangeableValues::indexOf, substituteHashes);
    }

    /// Returns the signature of the value with this id in a slot.
    Signature signature(int slot, int valueId) {
        var cachedSignatures = signaturesBySlot;
        if (slot < cachedSignatures.length && valueId < cachedSignatures[slot].length) {
            var signature =
                    (Signature) SIGNATURE_ARRAY_HANDLE.getAcquire(cachedSignatures[slot], valueId);
            if (signature != null) {
                return signature;
            }
        }
        return computeAndCache(slot, valueId);
    }

    private Signature computeAndCache(int slot, int valueId) {
        synchronized (transitionTables) {
            var signature = signatureOf(slot, valueId);
            var cachedSignatures = signaturesBySlot;
            if (slot >= cachedSignatures.length) {
                int cachedSlotCount = cachedSignatures.length;
                cachedSignatures = Arrays.copyOf(cachedSignatures, transitionTables.slots());
                Arrays.fill(
                        cachedSignatures,
                        cachedSlotCount,
                        cachedSignatures.length,
                        new Signature[0]);
            }
            if (valueId >= cachedSignatures[slot].length) {
                cachedSignatures = cachedSignatures.clone();
                cachedSignatures[slot] =
                        Arrays.copyOf(cachedSignatures[slot], Math.max(16, 2 * (valueId + 1)));
            }
            SIGNATURE_ARRAY_HANDLE.setRelease(cachedSignatures[slot], valueId, signature);
            signaturesBySlot = cachedSignatures;
            return signature;
        }
    }

    /// Computes the permutation-invariant signature of one state-vector entry. A host state is
    /// hashed together with its host id, and a packet with its source and destination.
    private Signature signatureOf(int slot, int valueId) {
        if (slot < transitionTables.hosts()) {
            var host = transitionTables.instance().hosts().get(slot);
            return signatureOf(List.of(new At<>(host, transitionTables.state(slot, valueId))));
        }
        if (slot == transitionTables.sharedSlot()) {
            return signatureOf(
                    transitionTables.hasShared()
                            ? List.of(transitionTables.shared(valueId))
                            : List.of());
        }
        if (slot == transitionTables.ghostSlot()) {
            return signatureOf(
                    transitionTables.hasGhost()
                            ? List.of(transitionTables.ghost(valueId))
                            : List.of());
        }
        return slot < transitionTables.firstChannelSlot()
                ? signatureOf(List.of(transitionTables.environment(valueId)))
                : signatureOf(transitionTables.channelAt(slot).packets(valueId));
    }

    private Signature signatureOf(Collection<?> values) {
        var containedElements = new BitSet();
        long hash = hashValues(values, value -> maskedHash(value, containedElements));
        var elementIndexes = containedElements.stream().toArray();
        var markedHashes = new long[elementIndexes.length];
        for (int i = 0; i < elementIndexes.length; i++) {
            int markedElementIndex = elementIndexes[i];
            markedHashes[i] =
                    hashValues(values, value -> hashWithMarkedElement(value, markedElementIndex));
        }
        return new Signature(hash, elementIndexes, markedHashes);
    }

    private long hashValues(Collection<?> values, StableHash.HashOverrides identifierHasher) {
        boolean isNetworkOrdered = transitionTables.instance().setup().network().ordered();
        long hash = 0;
        for (var value : values) {
            long valueHash = StableHash.of(value, identifierHasher);
            hash =
                    isNetworkOrdered
                            ? StableHash.mix(hash * 3 + valueHash)
                            : hash + StableHash.mix(valueHash);
        }
        return hash;
    }

    private long maskedHash(Object value, BitSet containedElements) {
        int elementIndex = interchangeableValues.indexOf(value);
        if (elementIndex < 0) {
            return 0;
        }
        containedElements.set(elementIndex);
        return StableHash.mix(
                MASKED_VALUE_SEED + interchangeableValues.groupOfElement().get(elementIndex));
    }

    private long hashWithMarkedElement(Object value, int markedElementIndex) {
        int elementIndex = interchangeableValues.indexOf(value);
        if (elementIndex < 0) {
            return 0;
        }
        return StableHash.mix(
                (elementIndex == markedElementIndex ? MARKED_VALUE_SEED : MASKED_VALUE_SEED)
                        + interchangeableValues.groupOfElement().get(elementIndex));
    }
}

package dev.ironwright.explorer.symmetry;

import dev.ironwright.explorer.direct.UninternedSlotValues;
import dev.ironwright.explorer.ids.PermutedHasher;
import dev.ironwright.explorer.ids.PermutedHasher.HashTree;
import dev.ironwright.explorer.symmetry.SymmetricHashCache.Signature;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.At;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Applies permutations to the direct slots of one state, by hashing instead of building values.
///
/// Signatures and fingerprints are the same as for interned values, so a symmetry class has one
/// key whichever slots are direct. Not thread-safe.
final class UninternedImages {

    private static final int CACHED_VALUES_PER_SLOT = 1 << 7;

    private final Tables transitionTables;
    private final UninternedSlotValues slotValues;
    private final PermutedHasher hasher;
    private final int[] directSlots;
    private final boolean[] isDirectBySlot;

    /// The point of the host of each direct slot, or -1.
    private final int[] hostPoints;

    /// The slot of each point that is a host.
    private final int[] slotsByPoint;

    private final AnalyzedValue[] currentValues;
    private final @Nullable AnalyzedValue[][] cachedValues;
    private final int[] pointOrigins;
    private final int[] pointImages;

    /// The sum of the words that the direct slots have while they hold id 0.
    private final long placeholderWordSum;

    /// @param word the value's contribution to a fingerprint in its own slot
    private record AnalyzedValue(long word, HashTree tree, Signature signature) {}

    UninternedImages(Symmetry symmetry, UninternedSlotValues slotValues) {
        transitionTables = symmetry.transitionTables();
        this.slotValues = slotValues;
        var points = symmetry.interchangeableValues();
        hasher = symmetry.signatureCache().newHasher();
        directSlots = slotValues.uninternedSlots();
        isDirectBySlot = new boolean[transitionTables.firstChannelSlot()];
        hostPoints = new int[directSlots.length];
        slotsByPoint = new int[points.size()];
        for (int i = 0; i < directSlots.length; i++) {
            int slot = directSlots[i];
            isDirectBySlot[slot] = true;
            hostPoints[i] = symmetry.pointOfSlot(slot);
            if (hostPoints[i] >= 0) {
                slotsByPoint[hostPoints[i]] = slot;
            }
        }
        assert IntStream.range(0, transitionTables.hosts())
                        .allMatch(it ->
                                isDirectBySlot[it] == isDirectBySlot[symmetry.leastImageOf(it)])
                : "interchangeable hosts must become direct together";
        currentValues = new AnalyzedValue[directSlots.length];
        cachedValues = new AnalyzedValue[directSlots.length][CACHED_VALUES_PER_SLOT];
        pointOrigins = new int[points.size()];
        pointImages = new int[points.size()];
        placeholderWordSum =
                IntStream.of(directSlots)
                        .mapToLong(it -> transitionTables.values(it).word(0))
                        .sum();
    }

    /// Returns which slots are direct. The array must not be modified.
    boolean[] isDirectBySlot() {
        return isDirectBySlot;
    }

    /// Takes the direct values out of a state, and leaves id 0 in their slots.
    void extractValues(int[] state) {
        for (int i = 0; i < directSlots.length; i++) {
            int slot = directSlots[i];
            long word = slotValues.wordOf(state[slot]);
            int cacheIndex = (int) word & CACHED_VALUES_PER_SLOT - 1;
            var analyzedValue = cachedValues[i][cacheIndex];
            if (analyzedValue == null || analyzedValue.word != word) {
                analyzedValue = analyze(slot, slotValues.value(slot, state[slot]), word);
                cachedValues[i][cacheIndex] = analyzedValue;
            }
            currentValues[i] = analyzedValue;
            state[slot] = 0;
        }
    }

    private AnalyzedValue analyze(int slot, Object value, long word) {
        var tree = hasher.treeOf(value);
        var signedTree =
                slot < transitionTables.hosts()
                        ? hasher.treeOf(new At<>(transitionTables.hostId(slot), value))
                        : tree;
        return new AnalyzedValue(word, tree, Signature.of(signedTree, pointImages.length));
    }

    /// Reports the signatures of the permuted values.
    void forEachSignature(Permutation permutation, Consumer<Signature> signatureConsumer) {
        boolean isIdentity = permutation.swapCount() == 0;
        if (!isIdentity) {
            loadImages(permutation);
        }
        for (var value : currentValues) {
            signatureConsumer.accept(
                    isIdentity ? value.signature : value.signature.permuted(pointImages));
        }
    }

    /// Returns true if swapping a point with the next one leaves the permuted values unchanged.
    boolean areFixedBySwap(Permutation permutation, int pointIndex) {
        permutation.fillOrigins(pointOrigins);
        int firstPoint = pointOrigins[pointIndex];
        int secondPoint = pointOrigins[pointIndex + 1];
        Arrays.setAll(pointImages, point -> point);
        pointImages[firstPoint] = secondPoint;
        pointImages[secondPoint] = firstPoint;
        long fingerprintDelta = 0;
        for (int i = 0; i < currentValues.length; i++) {
            var signature = currentValues[i].signature;
            if (signature.contains(firstPoint) || signature.contains(secondPoint)) {
                fingerprintDelta += permutedWord(i) - currentValues[i].word;
            }
        }
        return fingerprintDelta == 0;
    }

    /// Returns what the permuted values add to the fingerprint of a state without them.
    long fingerprintDelta(Permutation permutation) {
        loadImages(permutation);
        long wordSum = 0;
        for (int i = 0; i < currentValues.length; i++) {
            wordSum += permutation.swapCount() == 0 ? currentValues[i].word : permutedWord(i);
        }
        return wordSum - placeholderWordSum;
    }

    private void loadImages(Permutation permutation) {
        permutation.fillOrigins(pointOrigins);
        for (int point = 0; point < pointOrigins.length; point++) {
            pointImages[pointOrigins[point]] = point;
        }
    }

    private long permutedWord(int valueIndex) {
        int hostPoint = hostPoints[valueIndex];
        int slot = hostPoint < 0 ? directSlots[valueIndex] : slotsByPoint[pointImages[hostPoint]];
        return transitionTables
                .values(slot)
                .wordOfHash(hasher.permutedHash(currentValues[valueIndex].tree, pointImages));
    }
}

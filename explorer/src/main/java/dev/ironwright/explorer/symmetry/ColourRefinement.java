package dev.ironwright.explorer.symmetry;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// Colour refinement (Weisfeiler-Leman) for symmetry reduction: classifies interchangeable
/// hosts and values by how they occur in a state, regardless of their names.
///
/// Each round combines a colour with the hashes of the state components in which the host or
/// value occurs, and with the other colours there. Colours are hashes, and a collision affects
/// only speed. Not thread-safe.
final class ColourRefinement {

    private static final long INDIVIDUALISATION_SEED = 0x64697374L;

    private final Tables transitionTables;
    private final InterchangeableValues interchangeableValues;
    private final SymmetricHashCache signatureCache;
    private SymmetricHashCache.Signature[] componentSignatures =
            new SymmetricHashCache.Signature[16];
    private final @Nullable UninternedImages uninternedImages;
    private int signatureCount;
    private final long[] neighbourHashSums;
    private final long[] sortedColours;

    ColourRefinement(Symmetry symmetry, @Nullable UninternedImages uninternedImages) {
        this.uninternedImages = uninternedImages;
        transitionTables = symmetry.transitionTables();
        interchangeableValues = symmetry.interchangeableValues();
        signatureCache = symmetry.signatureCache();
        neighbourHashSums = new long[interchangeableValues.size()];
        sortedColours = new long[interchangeableValues.size()];
    }

    /// Assigns the initial colours: one for each block of interchangeable points.
    void assignInitialColours(long[] colours) {
        for (int elementIndex = 0; elementIndex < colours.length; elementIndex++) {
            colours[elementIndex] =
                    StableHash.mix(1 + interchangeableValues.groupOfElement().get(elementIndex));
        }
    }

    /// Gives a point a unique colour.
    void individualise(long[] colours, int elementIndex) {
        colours[elementIndex] = StableHash.mix(colours[elementIndex] + INDIVIDUALISATION_SEED);
    }

    /// Refines the colours until a round distinguishes no further points.
    ///
    /// @param permutation the permutation that `state` has undergone, unlike the direct values
    void refine(int[] state, Permutation permutation, long[] colours) {
        collectSignatures(state);
        if (uninternedImages != null) {
            uninternedImages.forEachSignature(permutation, this::addSignature);
        }
        int previousColourCount = 0;
        int colourCount = countDistinct(colours);
        while (colourCount > previousColourCount && colourCount < colours.length
                || previousColourCount == 0) {
            previousColourCount = colourCount;
            refineOnce(colours);
            colourCount = countDistinct(colours);
        }
    }

    private void collectSignatures(int[] state) {
        signatureCount = 0;
        int slotsInUse = transitionTables.slots();
        for (int slot = 0; slot < slotsInUse; slot++) {
            int valueId = state[slot];
            if (valueId != 0
                    || slot < transitionTables.firstChannelSlot()
                            && (uninternedImages == null
                                    || !uninternedImages.isDirectBySlot()[slot])) {
                var signature = signatureCache.signature(slot, valueId);
                if (signature.elementIndexes().length > 0) {
                    addSignature(signature);
                }
            }
        }
    }

    private void addSignature(SymmetricHashCache.Signature signature) {
        if (signatureCount == componentSignatures.length) {
            componentSignatures = Arrays.copyOf(componentSignatures, 2 * signatureCount);
        }
        componentSignatures[signatureCount++] = signature;
    }

    private void refineOnce(long[] colours) {
        Arrays.fill(neighbourHashSums, 0);
        for (int i = 0; i < signatureCount; i++) {
            addNeighbourHashes(componentSignatures[i], colours);
        }
        for (int elementIndex = 0; elementIndex < colours.length; elementIndex++) {
            colours[elementIndex] =
                    StableHash.mix(colours[elementIndex] * 5 + neighbourHashSums[elementIndex]);
        }
    }

    private void addNeighbourHashes(SymmetricHashCache.Signature signature, long[] colours) {
        var elementIndexes = signature.elementIndexes();
        var markedHashes = signature.markedHashes();
        long signatureHash = signature.hash();
        for (int i = 0; i < elementIndexes.length; i++) {
            signatureHash += StableHash.mix(markedHashes[i] + colours[elementIndexes[i]]);
        }
        for (int i = 0; i < elementIndexes.length; i++) {
            neighbourHashSums[elementIndexes[i]] +=
                    StableHash.mix(markedHashes[i] * 3 + signatureHash);
        }
    }

    private int countDistinct(long[] colours) {
        System.arraycopy(colours, 0, sortedColours, 0, colours.length);
        Arrays.sort(sortedColours);
        int distinctCount = 1;
        for (int i = 1; i < sortedColours.length; i++) {
            distinctCount += sortedColours[i] == sortedColours[i - 1] ? 0 : 1;
        }
        return distinctCount;
    }

    /// Returns a hash of a state and its colours.
    long leafHash(long fingerprint, long[] colours) {
        long leafHash = fingerprint;
        for (long colour : colours) {
            leafHash = StableHash.mix(leafHash * 3 + colour);
        }
        return leafHash;
    }
}

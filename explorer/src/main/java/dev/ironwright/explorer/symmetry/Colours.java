package dev.ironwright.explorer.symmetry;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;

/// Colour refinement (Weisfeiler-Leman) for symmetry reduction: classifies interchangeable
/// hosts and values by how they occur in a state, regardless of their names.
///
/// Each round combines a colour with the hashes of the state components in which the host or
/// value occurs, and with the other colours there. Colours are hashes, and a collision affects
/// only speed. Not thread-safe.
final class Colours {

    private static final long DISTINGUISHED = 0x64697374L;

    private final Tables tables;
    private final InterchangeableValues interchangeable;
    private final AnonymousHashes signatures;
    private AnonymousHashes.Signature[] components = new AnonymousHashes.Signature[16];
    private int count;
    private final long[] sums;
    private final long[] sorted;

    Colours(Symmetry symmetry) {
        tables = symmetry.tables();
        interchangeable = symmetry.points();
        signatures = symmetry.signatures();
        sums = new long[interchangeable.size()];
        sorted = new long[interchangeable.size()];
    }

    /// Assigns the initial colours: one for each block of interchangeable points.
    void begin(long[] colours) {
        for (int point = 0; point < colours.length; point++) {
            colours[point] = StableHash.mix(1 + interchangeable.blocks().get(point));
        }
    }

    /// Gives a point a unique colour.
    void distinguish(long[] colours, int point) {
        colours[point] = StableHash.mix(colours[point] + DISTINGUISHED);
    }

    /// Refines the colours until a round distinguishes no further points.
    void refine(int[] state, long[] colours) {
        collectSignatures(state);
        int before = 0;
        int distinctNow = countDistinct(colours);
        while (distinctNow > before && distinctNow < colours.length || before == 0) {
            before = distinctNow;
            refineOnce(colours);
            distinctNow = countDistinct(colours);
        }
    }

    private void collectSignatures(int[] state) {
        count = 0;
        int slotsInUse = tables.slots();
        for (int slot = 0; slot < slotsInUse; slot++) {
            int id = state[slot];
            if (id != 0 || slot < tables.firstChannelSlot()) {
                var signature = signatures.signature(slot, id);
                if (signature.points().length > 0) {
                    add(signature);
                }
            }
        }
    }

    private void add(AnonymousHashes.Signature signature) {
        if (count == components.length) {
            components = Arrays.copyOf(components, 2 * count);
        }
        components[count++] = signature;
    }

    private void refineOnce(long[] colours) {
        Arrays.fill(sums, 0);
        for (int i = 0; i < count; i++) {
            accumulate(components[i], colours);
        }
        for (int point = 0; point < colours.length; point++) {
            colours[point] = StableHash.mix(colours[point] * 5 + sums[point]);
        }
    }

    private void accumulate(AnonymousHashes.Signature signature, long[] colours) {
        var mentionedPoints = signature.points();
        var marks = signature.marks();
        long signatureHash = signature.hash();
        for (int i = 0; i < mentionedPoints.length; i++) {
            signatureHash += StableHash.mix(marks[i] + colours[mentionedPoints[i]]);
        }
        for (int i = 0; i < mentionedPoints.length; i++) {
            sums[mentionedPoints[i]] += StableHash.mix(marks[i] * 3 + signatureHash);
        }
    }

    private int countDistinct(long[] colours) {
        System.arraycopy(colours, 0, sorted, 0, colours.length);
        Arrays.sort(sorted);
        int distinct = 1;
        for (int i = 1; i < sorted.length; i++) {
            distinct += sorted[i] == sorted[i - 1] ? 0 : 1;
        }
        return distinct;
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

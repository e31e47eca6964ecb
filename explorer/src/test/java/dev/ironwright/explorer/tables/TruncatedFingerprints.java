package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Optional;

/// Creates transition tables with truncated fingerprints, to force collisions in tests.
public final class TruncatedFingerprints {

    private TruncatedFingerprints() {}

    /// Returns the transition tables of an instance.
    ///
    /// @param bits the number of fingerprint bits to keep
    public static Tables of(Instance instance, int bits) {
        return new Tables(
                instance,
                List.of(),
                Optional.empty(),
                Optimizations.ON,
                (tables, ghosts) -> new Shifted(tables, ghosts, Long.SIZE - bits));
    }

    /// Shifts fingerprints to the left. A shift distributes over addition modulo 2^64, so
    /// incremental updates stay correct.
    private static final class Shifted extends TransitionApplier {

        private final int droppedBits;

        Shifted(Tables tables, GhostVariableTable ghosts, int droppedBits) {
            super(tables, ghosts);
            this.droppedBits = droppedBits;
        }

        @Override
        long fingerprintDelta(int[] state, Row row, int transition) {
            return super.fingerprintDelta(state, row, transition) << droppedBits;
        }

        @Override
        long fingerprint(int[] state) {
            return super.fingerprint(state) << droppedBits;
        }
    }
}

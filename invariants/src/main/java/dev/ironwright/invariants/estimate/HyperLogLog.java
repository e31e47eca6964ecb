package dev.ironwright.invariants.estimate;

import java.util.concurrent.atomic.AtomicIntegerArray;

/// A thread-safe HyperLogLog sketch, which estimates the number of distinct hashes with an
/// error of about 2% (Flajolet, Fusy, Gandouet and Meunier, AofA 2007).
final class HyperLogLog {

    private static final int INDEX_BITS = 12;
    private static final int REGISTER_COUNT = 1 << INDEX_BITS;
    private static final double BIAS_CORRECTION = 0.7213 / (1 + 1.079 / REGISTER_COUNT);

    private final AtomicIntegerArray registers = new AtomicIntegerArray(REGISTER_COUNT);

    /// @param hash a uniformly distributed hash
    void add(long hash) {
        raiseRegister(
                (int) (hash >>> 64 - INDEX_BITS),
                Long.numberOfLeadingZeros(hash << INDEX_BITS | 1L) + 1);
    }

    /// Merges another sketch into this one.
    void addAll(HyperLogLog otherSketch) {
        for (int i = 0; i < REGISTER_COUNT; i++) {
            raiseRegister(i, otherSketch.registers.get(i));
        }
    }

    private void raiseRegister(int registerIndex, int rank) {
        if (registers.getPlain(registerIndex) < rank) {
            registers.accumulateAndGet(registerIndex, rank, Math::max);
        }
    }

    double estimateDistinctCount() {
        double harmonicSum = 0;
        int emptyRegisterCount = 0;
        for (int i = 0; i < REGISTER_COUNT; i++) {
            harmonicSum += Math.scalb(1.0, -registers.get(i));
            emptyRegisterCount += registers.get(i) == 0 ? 1 : 0;
        }
        double rawEstimate = BIAS_CORRECTION * REGISTER_COUNT * REGISTER_COUNT / harmonicSum;
        boolean isSmallRange = rawEstimate < 2.5 * REGISTER_COUNT && emptyRegisterCount > 0;
        return isSmallRange
                ? REGISTER_COUNT * Math.log((double) REGISTER_COUNT / emptyRegisterCount)
                : rawEstimate;
    }
}

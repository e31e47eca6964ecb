package dev.ironwright.invariants.estimate;

import java.util.concurrent.atomic.AtomicIntegerArray;

/// A thread-safe HyperLogLog sketch, which estimates the number of distinct hashes with an
/// error of about 2% (Flajolet, Fusy, Gandouet and Meunier, AofA 2007).
final class HyperLogLog {

    private static final int INDEX_BITS = 12;
    private static final int REGISTERS = 1 << INDEX_BITS;
    private static final double BIAS = 0.7213 / (1 + 1.079 / REGISTERS);

    private final AtomicIntegerArray registers = new AtomicIntegerArray(REGISTERS);

    /// @param hash a uniformly distributed hash
    void add(long hash) {
        raiseRegister(
                (int) (hash >>> 64 - INDEX_BITS),
                Long.numberOfLeadingZeros(hash << INDEX_BITS | 1L) + 1);
    }

    /// Merges another sketch into this one.
    void addAll(HyperLogLog other) {
        for (int i = 0; i < REGISTERS; i++) {
            raiseRegister(i, other.registers.get(i));
        }
    }

    private void raiseRegister(int register, int rank) {
        if (registers.getPlain(register) < rank) {
            registers.accumulateAndGet(register, rank, Math::max);
        }
    }

    double distinct() {
        double sum = 0;
        int emptyRegisters = 0;
        for (int i = 0; i < REGISTERS; i++) {
            sum += Math.scalb(1.0, -registers.get(i));
            emptyRegisters += registers.get(i) == 0 ? 1 : 0;
        }
        double rawEstimate = BIAS * REGISTERS * REGISTERS / sum;
        boolean isSmallRange = rawEstimate < 2.5 * REGISTERS && emptyRegisters > 0;
        return isSmallRange
                ? REGISTERS * Math.log((double) REGISTERS / emptyRegisters)
                : rawEstimate;
    }
}

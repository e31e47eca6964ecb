package dev.ironwright.benchmarks;

import java.io.PrintStream;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/// Measures random memory read throughput, which is the hardware limit for visited-set lookups.
///
/// `java RandomReads.java WORDS THREADS` prints the total reads per second. Addresses do not
/// depend on earlier reads, so the CPU can overlap cache misses.
public final class RandomReads {

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final int READS_PER_BATCH = 1 << 20;

    private RandomReads() {}

    /// Prints the total number of reads per second.
    ///
    /// @param args the table's length in 8-byte words, which must be a power of two, and the
    /// number of threads
    public static void main(String[] args) throws InterruptedException, ExecutionException {
        measureThroughput(
                new long[Integer.parseInt(args[0])], Integer.parseInt(args[1]), System.out);
    }

    private static void measureThroughput(long[] table, int threadCount, PrintStream out)
            throws InterruptedException, ExecutionException {
        for (int i = 0; i < table.length; i++) {
            table[i] = i;
        }
        try (var pool = Executors.newFixedThreadPool(threadCount)) {
            double totalReadsPerSecond = 0;
            var readerTasks =
                    IntStream.range(0, threadCount)
                            .mapToObj(threadIndex ->
                                    pool.submit(() -> readsPerSecond(table, threadIndex)));
            for (var task : readerTasks.toList()) {
                totalReadsPerSecond += task.get();
            }
            out.println(Math.round(totalReadsPerSecond));
        }
    }

    /// Returns one thread's reads per second, measured for two seconds after one second of
    /// warm-up.
    private static double readsPerSecond(long[] table, int seed) {
        long randomState = new SplittableRandom(seed).nextLong();
        long warmUpEndNanos = System.nanoTime() + NANOS_PER_SECOND;
        while (System.nanoTime() < warmUpEndNanos) {
            randomState = readBatch(table, randomState);
        }
        long startNanos = System.nanoTime();
        long readCount = 0;
        while (System.nanoTime() - startNanos < 2 * NANOS_PER_SECOND) {
            randomState = readBatch(table, randomState);
            readCount += READS_PER_BATCH;
        }
        double elapsedSeconds = (System.nanoTime() - startNanos) / 1e9;
        return randomState == 0 ? 0 : readCount / elapsedSeconds;
    }

    private static long readBatch(long[] table, long seed) {
        int indexMask = table.length - 1;
        long randomState = seed;
        long checksum = 0;
        for (int i = 0; i < READS_PER_BATCH; i++) {
            randomState = randomState * 0x5851F42D4C957F2DL + 0x14057B7EF767814FL;
            checksum += table[(int) (randomState >>> 33) & indexMask];
        }
        return randomState + (checksum & 1);
    }
}

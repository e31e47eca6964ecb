package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.ids.PairMap;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.VarHandle;

/// Maps pairs of value ids to transition-table rows, with lock-free reads and one writer at a
/// time.
///
/// Small ids index a matrix directly. Memory fences publish rows safely, and a reader that
/// misses a row retries under the lock.
public final class RowMap {

    /// The maximum number of matrix entries per stored row.
    private static final int MAX_ENTRIES_PER_ROW = 8;

    private static final int MIN_MATRIX_SIZE = 1 << 10;

    private final PairMap ids = new PairMap();
    private Matrix matrix = new Matrix(0, 0);
    private int maxA;
    private int maxB;

    private static final class Matrix {
        final @Nullable Row[] rows;
        final int aLimit;
        final int bLimit;
        final int bBits;

        Matrix(int aBits, int bBits) {
            rows = new Row[1 << aBits + bBits];
            aLimit = 1 << aBits;
            bLimit = 1 << bBits;
            this.bBits = bBits;
        }

        boolean contains(int a, int b) {
            return a < aLimit && b < bLimit;
        }

        Matrix widened(int aBits, int bBits) {
            var widerMatrix = new Matrix(aBits, bBits);
            for (int i = 0; i < rows.length; i++) {
                widerMatrix.rows[i >>> this.bBits << bBits | i & bLimit - 1] = rows[i];
            }
            return widerMatrix;
        }
    }

    /// Returns the row if it is in the matrix, otherwise null.
    public @Nullable Row get(int a, int b) {
        var current = matrix;
        var row = current.contains(a, b) ? current.rows[a << current.bBits | b] : null;
        VarHandle.acquireFence();
        return row;
    }

    /// The row's id, or [PairMap#ABSENT].
    public int id(int a, int b) {
        return ids.get(a, b);
    }

    /// Visits each key pair and its row id. The caller must hold the lock on the tables.
    public void forEach(PairMap.Visitor visitor) {
        ids.forEach(visitor);
    }

    /// Evicts a row but retains its id. The caller must hold the lock on the tables.
    public void forget(int a, int b) {
        if (matrix.contains(a, b)) {
            matrix.rows[a << matrix.bBits | b] = null;
        }
    }

    /// Adds a new or previously evicted row. The caller must hold the lock on the tables.
    public void put(int a, int b, Row row) {
        if (ids.get(a, b) == PairMap.ABSENT) {
            ids.put(a, b, row.id);
        }
        VarHandle.releaseFence();
        maxA = Math.max(maxA, a);
        maxB = Math.max(maxB, b);
        int aBits = bitsOf(maxA);
        int bBits = bitsOf(maxB);
        if (!matrix.contains(a, b)
                && 1L << aBits + bBits
                        <= Math.max(MIN_MATRIX_SIZE, (long) MAX_ENTRIES_PER_ROW * ids.size())) {
            matrix = matrix.widened(aBits, bBits);
        }
        if (matrix.contains(a, b)) {
            matrix.rows[a << matrix.bBits | b] = row;
        }
    }

    private static int bitsOf(int maxId) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(maxId);
    }
}

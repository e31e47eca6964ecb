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
    private static final int SPARSEST = 8;

    private static final int SMALL = 1 << 10;

    private final PairMap ids = new PairMap();
    private Square square = new Square(0, 0);
    private int as;
    private int bs;

    private static final class Square {
        final @Nullable Row[] rows;
        final int aLimit;
        final int bLimit;
        final int bBits;

        Square(int aBits, int bBits) {
            rows = new Row[1 << aBits + bBits];
            aLimit = 1 << aBits;
            bLimit = 1 << bBits;
            this.bBits = bBits;
        }

        boolean encloses(int a, int b) {
            return a < aLimit && b < bLimit;
        }

        Square widened(int aBits, int bBits) {
            var wider = new Square(aBits, bBits);
            for (int i = 0; i < rows.length; i++) {
                wider.rows[i >>> this.bBits << bBits | i & bLimit - 1] = rows[i];
            }
            return wider;
        }
    }

    /// Returns the row if it is in the matrix, otherwise null.
    public @Nullable Row get(int a, int b) {
        var known = square;
        var row = known.encloses(a, b) ? known.rows[a << known.bBits | b] : null;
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
        if (square.encloses(a, b)) {
            square.rows[a << square.bBits | b] = null;
        }
    }

    /// Adds a new or previously evicted row. The caller must hold the lock on the tables.
    public void put(int a, int b, Row row) {
        if (ids.get(a, b) == PairMap.ABSENT) {
            ids.put(a, b, row.id);
        }
        VarHandle.releaseFence();
        as = Math.max(as, a);
        bs = Math.max(bs, b);
        int aBits = bitsOf(as);
        int bBits = bitsOf(bs);
        if (!square.encloses(a, b)
                && 1L << aBits + bBits <= Math.max(SMALL, (long) SPARSEST * ids.size())) {
            square = square.widened(aBits, bBits);
        }
        if (square.encloses(a, b)) {
            square.rows[a << square.bBits | b] = row;
        }
    }

    private static int bitsOf(int greatest) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(greatest);
    }
}

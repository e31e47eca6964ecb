package dev.ironwright.explorer.store;

import static com.google.common.base.Preconditions.checkState;

import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/// A reserved range of virtual memory that consumes memory only where it is used, so that a
/// table can grow in place. Each part must be [committed][#commit] before it is accessed.
final class ReservedMemory implements AutoCloseable {

    /// The size and alignment of a huge page.
    static final long HUGE_PAGE_BYTES = 1 << 21;

    private static final long MIN_RESERVED_BYTES = 1L << 28;

    private final VirtualMemory system;
    private final AtomicBoolean isReleased = new AtomicBoolean();
    private final long unalignedAddress;
    private final long byteCount;

    /// @param requestedBytes the size, which is reduced if address space is scarce
    ReservedMemory(VirtualMemory system, long requestedBytes) {
        this.system = system;
        long bytes = requestedBytes;
        long address;
        while ((address = system.reserve(bytes + HUGE_PAGE_BYTES)) == 0) {
            if (bytes / 2 < MIN_RESERVED_BYTES) {
                throw new OutOfMemoryError(
                        String.format(
                                Locale.ROOT, "cannot reserve %,d bytes of virtual memory", bytes));
            }
            bytes /= 2;
        }
        unalignedAddress = address;
        byteCount = bytes;
    }

    /// The first address, which is a multiple of the huge page size.
    long address() {
        return unalignedAddress + Math.floorMod(-unalignedAddress, HUGE_PAGE_BYTES);
    }

    long byteCount() {
        return byteCount;
    }

    /// Makes a part accessible. Its bytes are zero, unless they were committed before.
    ///
    /// @throws OutOfMemoryError if the system has too little memory
    void commit(long offset, long length) {
        if (!system.commit(addressOf(offset, length), length)) {
            throw new OutOfMemoryError("the system has no more memory for the visited set");
        }
    }

    /// Requests huge pages for a part that contains only zeros.
    ///
    /// @param offset a multiple of the huge page size
    void useHugePages(long offset, long length) {
        system.useHugePages(addressOf(offset, length), length);
    }

    private long addressOf(long offset, long length) {
        return address() + Objects.checkFromIndexSize(offset, length, byteCount);
    }

    @Override
    public void close() {
        checkState(!isReleased.getAndSet(true), "the memory is already released");
        system.release(unalignedAddress, byteCount + HUGE_PAGE_BYTES);
    }
}

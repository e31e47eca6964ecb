package dev.ironwright.explorer.store;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.SymbolLookup;

/// Virtual memory on Windows, which needs room in RAM or the page file for every committed page,
/// even if it is never written.
final class WindowsMemory implements VirtualMemory {

    private static final int MEM_COMMIT = 0x1000;
    private static final int MEM_RESERVE = 0x2000;
    private static final int MEM_RELEASE = 0x8000;
    private static final int PAGE_READWRITE = 4;

    @SuppressWarnings("restricted")
    private static final SymbolLookup KERNEL =
            SymbolLookup.libraryLookup("kernel32.dll", Arena.global());

    private final NativeFunction virtualAlloc =
            NativeFunction.link(
                    KERNEL,
                    "VirtualAlloc",
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT));
    private final NativeFunction virtualFree =
            NativeFunction.link(
                    KERNEL,
                    "VirtualFree",
                    FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));

    @Override
    public long reserve(long byteCount) {
        return allocate(0, byteCount, MEM_RESERVE);
    }

    @Override
    public boolean commit(long address, long byteCount) {
        return allocate(address, byteCount, MEM_COMMIT) != 0;
    }

    private long allocate(long address, long byteCount, int type) {
        return virtualAlloc.call(
                it -> (long) it.invokeExact(address, byteCount, type, PAGE_READWRITE));
    }

    @Override
    public void release(long address, long byteCount) {
        // MEM_RELEASE requires the size 0, and releases the whole reservation.
        virtualFree.call(it -> (int) it.invokeExact(address, 0L, MEM_RELEASE));
    }
}

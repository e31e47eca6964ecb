package dev.ironwright.explorer.store;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;

/// Virtual memory on Linux and macOS, which commit each page when it is first written.
final class PosixMemory implements VirtualMemory {

    private static final boolean IS_MAC = System.getProperty("os.name", "").startsWith("Mac");

    /// `MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE`.
    private static final int MAP_FLAGS = IS_MAC ? 0x2 | 0x1000 | 0x40 : 0x2 | 0x20 | 0x4000;

    private static final long MAP_FAILED = -1;
    private static final int PROT_READ_WRITE = 3;
    private static final int MADV_DONTNEED = 4;
    private static final int MADV_HUGEPAGE = 14;

    private final NativeFunction mmap =
            link(
                    "mmap",
                    FunctionDescriptor.of(
                            JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT,
                            JAVA_LONG));
    private final NativeFunction munmap =
            link("munmap", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG));
    private final NativeFunction madvise =
            link("madvise", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));

    private static NativeFunction link(String name, FunctionDescriptor signature) {
        return NativeFunction.link(Linker.nativeLinker().defaultLookup(), name, signature);
    }

    @Override
    public long reserve(long byteCount) {
        long address =
                mmap.call(it ->
                        (long) it.invokeExact(0L, byteCount, PROT_READ_WRITE, MAP_FLAGS, -1, 0L));
        return address == MAP_FAILED ? 0 : address;
    }

    @Override
    public boolean commit(long address, long byteCount) {
        return true;
    }

    @Override
    public void useHugePages(long address, long byteCount) {
        if (!IS_MAC) {
            madvise.call(it -> (int) it.invokeExact(address, byteCount, MADV_DONTNEED));
            madvise.call(it -> (int) it.invokeExact(address, byteCount, MADV_HUGEPAGE));
        }
    }

    @Override
    public void release(long address, long byteCount) {
        munmap.call(it -> (int) it.invokeExact(address, byteCount));
    }
}

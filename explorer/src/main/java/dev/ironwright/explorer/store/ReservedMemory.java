package dev.ironwright.explorer.store;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import org.jspecify.annotations.Nullable;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Locale;

/// A reserved range of virtual memory that consumes physical memory only where it is written,
/// so that a table can grow in place.
///
/// Uses `mmap` on Linux and macOS. Other systems allocate up to 1 GiB immediately.
@SuppressWarnings("restricted")
final class ReservedMemory implements AutoCloseable {

    /// The size and alignment of a huge page.
    static final long HUGE_PAGE = 1 << 21;

    private static final long MIN_RESERVATION = 1L << 28;
    private static final long MAX_EAGER_ALLOCATION = 1L << 30;
    private static final int READ_AND_WRITE = 3;
    private static final int MADVISE_DONTNEED = 4;
    private static final int MADVISE_HUGEPAGE = 14;

    private final Arena arena = Arena.ofShared();
    private final MemorySegment memory;
    private final @Nullable NativeFunctions calls;

    /// Method handles for the POSIX memory-mapping functions.
    private record NativeFunctions(MethodHandle mmap, MethodHandle munmap, MethodHandle madvise) {

        static @Nullable NativeFunctions lookUp() {
            var linker = Linker.nativeLinker();
            var lookup = linker.defaultLookup();
            var mmap =
                    handle(
                            linker,
                            lookup,
                            "mmap",
                            FunctionDescriptor.of(
                                    ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT,
                                    JAVA_LONG));
            var munmap =
                    handle(
                            linker,
                            lookup,
                            "munmap",
                            FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG));
            var madvise =
                    handle(
                            linker,
                            lookup,
                            "madvise",
                            FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
            return mmap == null || munmap == null || madvise == null
                    ? null
                    : new NativeFunctions(mmap, munmap, madvise);
        }

        private static @Nullable MethodHandle handle(
                Linker linker, SymbolLookup lookup, String name, FunctionDescriptor type) {
            return lookup.find(name).map(found -> linker.downcallHandle(found, type)).orElse(null);
        }
    }

    /// The platform-specific values of the `mmap` flags.
    private enum Flags {
        LINUX(0x2 | 0x20 | 0x4000),
        MAC(0x2 | 0x1000 | 0x40);

        /// `MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE`.
        final int number;

        Flags(int number) {
            this.number = number;
        }

        static @Nullable Flags ofThisSystem() {
            var name = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
            if (name.contains("linux")) {
                return LINUX;
            }
            return name.contains("mac") ? MAC : null;
        }
    }

    /// @param bytes the requested size, which is reduced if address space is scarce
    ReservedMemory(long bytes) {
        var flags = Flags.ofThisSystem();
        calls = flags == null ? null : NativeFunctions.lookUp();
        memory =
                flags == null || calls == null
                        ? allocateEagerly(bytes)
                        : reserve(bytes, flags, calls);
    }

    private MemorySegment allocateEagerly(long bytes) {
        return arena.allocate(Math.min(bytes, MAX_EAGER_ALLOCATION), HUGE_PAGE);
    }

    private MemorySegment reserve(long bytes, Flags flags, NativeFunctions functions) {
        long size = bytes + HUGE_PAGE;
        var from = map(size, flags, functions);
        while (from.address() == -1) {
            size = size / 2 + HUGE_PAGE;
            from = map(size, flags, functions);
        }
        var mapping = from.reinterpret(size, arena, it -> release(functions, it));
        long alignmentOffset = Math.floorMod(-mapping.address(), HUGE_PAGE);
        return mapping.asSlice(alignmentOffset, size - HUGE_PAGE);
    }

    private static MemorySegment map(long bytes, Flags flags, NativeFunctions functions) {
        if (bytes < MIN_RESERVATION) {
            throw new OutOfMemoryError(
                    "cannot reserve %,d bytes of virtual memory".formatted(bytes));
        }
        return call(() ->
                (MemorySegment)
                        functions.mmap.invokeExact(
                                MemorySegment.NULL, bytes, READ_AND_WRITE, flags.number, -1, 0L));
    }

    private static void release(NativeFunctions functions, MemorySegment mapping) {
        int _ = call(() -> (int) functions.munmap.invokeExact(mapping, mapping.byteSize()));
    }

    /// A native call through a method handle, which may throw any `Throwable`.
    @FunctionalInterface
    private interface NativeCall<T> {
        T invoke() throws Throwable;
    }

    private static <T> T call(NativeCall<T> code) {
        try {
            return code.invoke();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    MemorySegment memory() {
        return memory;
    }

    /// Requests huge pages for a range that contains only zeros.
    ///
    /// @param from a multiple of the huge page size
    void useHugePages(long from, long bytes) {
        if (calls != null && Flags.ofThisSystem() == Flags.LINUX) {
            var range = memory.asSlice(from, bytes);
            advise(calls, range, MADVISE_DONTNEED);
            advise(calls, range, MADVISE_HUGEPAGE);
        }
    }

    private static void advise(NativeFunctions functions, MemorySegment range, int advice) {
        int _ = call(() -> (int) functions.madvise.invokeExact(range, range.byteSize(), advice));
    }

    @Override
    public void close() {
        arena.close();
    }
}

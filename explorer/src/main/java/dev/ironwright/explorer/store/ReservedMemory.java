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

    private static final long LEAST = 1L << 28;
    private static final long MOST_TAKEN = 1L << 30;
    private static final int READ_AND_WRITE = 3;
    private static final int MADVISE_DONTNEED = 4;
    private static final int MADVISE_HUGEPAGE = 14;

    private final Arena arena = Arena.ofShared();
    private final MemorySegment memory;
    private final @Nullable Calls calls;

    /// Method handles for the POSIX memory-mapping functions.
    private record Calls(MethodHandle mmap, MethodHandle munmap, MethodHandle madvise) {

        static @Nullable Calls found() {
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
                    : new Calls(mmap, munmap, madvise);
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
        calls = flags == null ? null : Calls.found();
        memory = flags == null || calls == null ? taken(bytes) : reserved(bytes, flags, calls);
    }

    private MemorySegment taken(long bytes) {
        return arena.allocate(Math.min(bytes, MOST_TAKEN), HUGE_PAGE);
    }

    private MemorySegment reserved(long bytes, Flags flags, Calls to) {
        long all = bytes + HUGE_PAGE;
        var from = map(all, flags, to);
        while (from.address() == -1) {
            all = all / 2 + HUGE_PAGE;
            from = map(all, flags, to);
        }
        var whole = from.reinterpret(all, arena, it -> release(to, it));
        long beyond = Math.floorMod(-whole.address(), HUGE_PAGE);
        return whole.asSlice(beyond, all - HUGE_PAGE);
    }

    private static MemorySegment map(long bytes, Flags flags, Calls to) {
        if (bytes < LEAST) {
            throw new OutOfMemoryError(
                    "cannot reserve %,d bytes of virtual memory".formatted(bytes));
        }
        return call(() ->
                (MemorySegment)
                        to.mmap.invokeExact(
                                MemorySegment.NULL, bytes, READ_AND_WRITE, flags.number, -1, 0L));
    }

    private static void release(Calls to, MemorySegment whole) {
        int _ = call(() -> (int) to.munmap.invokeExact(whole, whole.byteSize()));
    }

    /// A native call through a method handle, which may throw any `Throwable`.
    @FunctionalInterface
    private interface Call<T> {
        T make() throws Throwable;
    }

    private static <T> T call(Call<T> code) {
        try {
            return code.make();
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
    void makeHuge(long from, long bytes) {
        if (calls != null && Flags.ofThisSystem() == Flags.LINUX) {
            var range = memory.asSlice(from, bytes);
            advise(calls, range, MADVISE_DONTNEED);
            advise(calls, range, MADVISE_HUGEPAGE);
        }
    }

    private static void advise(Calls to, MemorySegment range, int advice) {
        int _ = call(() -> (int) to.madvise.invokeExact(range, range.byteSize(), advice));
    }

    @Override
    public void close() {
        arena.close();
    }
}

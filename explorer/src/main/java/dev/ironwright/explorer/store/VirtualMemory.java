package dev.ironwright.explorer.store;

import java.lang.foreign.Linker;

/// The operating system's functions for virtual memory.
interface VirtualMemory {

    /// Links the functions of this system, which is slow the first time.
    static VirtualMemory ofThisSystem() {
        return Linker.nativeLinker().defaultLookup().find("mmap").isPresent()
                ? new PosixMemory()
                : new WindowsMemory();
    }

    /// Reserves a range of addresses, without memory for it.
    ///
    /// @return its first address, or 0 if the system has no such range
    long reserve(long byteCount);

    /// Makes a part of a reserved range accessible. New bytes are zero, and those that were
    /// already committed keep their values.
    ///
    /// @return false if the system has too little memory
    boolean commit(long address, long byteCount);

    /// Requests huge pages for a part of a reserved range that contains only zeros.
    default void useHugePages(long address, long byteCount) {}

    /// Releases a whole reserved range.
    void release(long address, long byteCount);
}

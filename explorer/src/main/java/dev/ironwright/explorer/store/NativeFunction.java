package dev.ironwright.explorer.store;

import com.google.common.base.Throwables;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/// A C function that is called too rarely for its speed to matter.
record NativeFunction(MethodHandle handle) {

    /// One call of the function. It uses `invokeExact`, since adapting arguments would generate
    /// classes at the start of every search.
    @FunctionalInterface
    interface Call {
        long invoke(MethodHandle handle) throws Throwable;
    }

    @SuppressWarnings("restricted")
    static NativeFunction link(SymbolLookup library, String name, FunctionDescriptor signature) {
        return new NativeFunction(
                Linker.nativeLinker().downcallHandle(library.findOrThrow(name), signature));
    }

    long call(Call call) {
        try {
            return call.invoke(handle);
        } catch (Throwable e) {
            Throwables.throwIfUnchecked(e);
            throw new IllegalStateException(e);
        }
    }
}

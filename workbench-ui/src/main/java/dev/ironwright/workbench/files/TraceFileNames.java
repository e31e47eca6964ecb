package dev.ironwright.workbench.files;

import dev.ironwright.protocols.internal.FileNames;

/// Recognizes trace files by name.
public final class TraceFileNames {
    /// The extension of trace files that can be reopened.
    public static final String ITF_EXTENSION = ".itf.json";

    private TraceFileNames() {}

    public static boolean isItfFile(String name) {
        return FileNames.hasExtension(name, ITF_EXTENSION);
    }
}

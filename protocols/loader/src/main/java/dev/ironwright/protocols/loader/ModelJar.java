package dev.ironwright.protocols.loader;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/// Compiles a model into a jar without sources, so that it can be checked without revealing its
/// code.
public final class ModelJar {

    private ModelJar() {}

    /// Writes the classes of a model; the same bytes each time.
    ///
    /// @throws LoadException when it does not compile
    public static void write(List<SourceFile> sources, OutputStream to) throws IOException {
        try (var jar = new JarOutputStream(to)) {
            for (var code :
                    new TreeMap<>(Compilation.of(sources, List.of()).classes()).entrySet()) {
                var entry = new JarEntry(code.getKey().replace('.', '/') + ".class");
                entry.setTime(0);
                jar.putNextEntry(entry);
                jar.write(code.getValue());
                jar.closeEntry();
            }
        }
    }
}

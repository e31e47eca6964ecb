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
    public static void write(List<SourceFile> sources, OutputStream out) throws IOException {
        try (var jar = new JarOutputStream(out)) {
            for (var classFile :
                    new TreeMap<>(Compilation.compile(sources, List.of()).classFiles())
                            .entrySet()) {
                var jarEntry = new JarEntry(classFile.getKey().replace('.', '/') + ".class");
                jarEntry.setTime(0);
                jar.putNextEntry(jarEntry);
                jar.write(classFile.getValue());
                jar.closeEntry();
            }
        }
    }
}

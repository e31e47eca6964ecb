package dev.ironwright.protocols.generator.compile;

import com.google.common.collect.ImmutableList;

import dev.ironwright.runtime.NumberedSession;

import org.pcollections.PCollection;

import java.io.File;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The class path for compiling generated code: the server runtime, Guava and PCollections.
public final class Classpath {

    private Classpath() {}

    public static List<String> options() {
        var classPath =
                Stream.of(locationOf(ImmutableList.class), locationOf(PCollection.class), runtime())
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        // Libraries that come with their sources are not compiled again.
        return List.of(
                "-proc:none",
                // Guava's class files refer to annotations that are not on the class path.
                "-Xlint:all,-processing,-path,-classfile",
                "-classpath",
                classPath,
                "-sourcepath",
                "none");
    }

    /// Returns the jar or folder that contains the server runtime.
    public static Path runtime() {
        return locationOf(NumberedSession.class);
    }

    /// Returns the jar or folder that a class was loaded from, or the file system's root if
    /// it has no code source.
    public static Path locationOf(Class<?> type) {
        try {
            var codeSource = type.getProtectionDomain().getCodeSource();
            return Path.of(
                    codeSource == null ? URI.create("file:/") : codeSource.getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(
                    "cannot locate the jar or folder that contains " + type.getName(), e);
        }
    }
}

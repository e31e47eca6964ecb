package dev.ironwright.protocols.loader;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;

import dev.ironwright.protocols.loader.internal.source.ClassPath;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/// Opens Guava's jar only when the compiler lists one of its packages. The compiler indexes every
/// jar that it searches, and most models do not use this large one.
final class LazyGuavaFileManager extends ForwardingJavaFileManager<StandardJavaFileManager> {

    private static final Location PATH_WITHOUT_GUAVA =
            StandardLocation.locationFor("CLASS_PATH_WITHOUT_GUAVA");

    private final boolean hasGuavaJar;

    /// @param classPath the class path of `standardFileManager`
    LazyGuavaFileManager(StandardJavaFileManager standardFileManager, List<Path> classPath)
            throws IOException {
        super(standardFileManager);
        // A jar with another name may contain further libraries.
        var guavaJar =
                ClassPath.codeLocationOf(ImmutableList.class)
                        .filter(jar -> String.valueOf(jar.getFileName()).startsWith("guava-"))
                        .filter(classPath::contains);
        hasGuavaJar = guavaJar.isPresent();
        if (guavaJar.isPresent()) {
            // The compiler's class path includes the jars that manifests refer to.
            fileManager.setLocationFromPaths(
                    PATH_WITHOUT_GUAVA,
                    Streams.stream(fileManager.getLocationAsPaths(StandardLocation.CLASS_PATH))
                            .<Path>map(entry -> entry)
                            .filter(entry -> !entry.equals(guavaJar.get()))
                            .toList());
        }
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
            throws IOException {
        boolean skipsGuava =
                hasGuavaJar
                        && location == StandardLocation.CLASS_PATH
                        && !recurse
                        && !packageName.startsWith("com.google.");
        return super.list(skipsGuava ? PATH_WITHOUT_GUAVA : location, packageName, kinds, recurse);
    }
}

package dev.ironwright.launcher.build;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/// Adds stack map frames to a library compiled for Java 5. The ahead-of-time cache excludes
/// such old classes, so the JVM would otherwise load and verify them at every start.
final class StackMaps {

    private StackMaps() {}

    /// Adds stack map frames to the classes of a jar, in place.
    static void add(Path library) throws IOException {
        var temporaryJar = library.resolveSibling(library.getFileName() + ".part");
        var classPath = new URL[] {library.toUri().toURL()};
        try (var jar = new JarFile(library.toFile());
                var loader = new URLClassLoader(classPath);
                var out = new JarOutputStream(Files.newOutputStream(temporaryJar), manifest(jar))) {
            var classes = classFile(loader);
            for (var entry : jar.stream().toList()) {
                if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    continue;
                }
                var content = jar.getInputStream(entry).readAllBytes();
                var copy = new JarEntry(entry.getName());
                copy.setLastModifiedTime(entry.getLastModifiedTime());
                out.putNextEntry(copy);
                out.write(
                        entry.getName().endsWith(".class")
                                ? upgradeClass(classes, content)
                                : content);
            }
        }
        Files.move(temporaryJar, library, StandardCopyOption.REPLACE_EXISTING);
    }

    private static Manifest manifest(JarFile jar) throws IOException {
        var manifest = new Manifest(jar.getManifest());
        manifest.getMainAttributes().putValue("Changed", "Ironwright added stack maps");
        return manifest;
    }

    private static ClassFile classFile(ClassLoader loader) {
        var resolver =
                ClassHierarchyResolver.ofResourceParsing(loader)
                        .orElse(ClassHierarchyResolver.defaultResolver());
        return ClassFile.of(
                ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                ClassFile.ClassHierarchyResolverOption.of(resolver));
    }

    private static byte[] upgradeClass(ClassFile classes, byte[] content) {
        var originalClass = classes.parse(content);
        if (originalClass.majorVersion() >= ClassFile.JAVA_6_VERSION) {
            return content;
        }
        // Stack maps are generated only for rewritten methods.
        var methods = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL);
        return classes.transformClass(
                originalClass,
                methods.andThen((to, element) -> {
                    if (element instanceof ClassFileVersion) {
                        to.withVersion(ClassFile.JAVA_8_VERSION, 0);
                    } else {
                        to.with(element);
                    }
                }));
    }
}

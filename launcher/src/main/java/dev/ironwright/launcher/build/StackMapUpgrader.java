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
final class StackMapUpgrader {

    private StackMapUpgrader() {}

    /// Adds stack map frames to the classes of a jar, in place.
    static void addStackMaps(Path libraryJar) throws IOException {
        var temporaryJar = libraryJar.resolveSibling(libraryJar.getFileName() + ".part");
        var classPath = new URL[] {libraryJar.toUri().toURL()};
        try (var jar = new JarFile(libraryJar.toFile());
                var loader = new URLClassLoader(classPath);
                var out =
                        new JarOutputStream(
                                Files.newOutputStream(temporaryJar), annotatedManifest(jar))) {
            var classFileContext = createClassFileContext(loader);
            for (var entry : jar.stream().toList()) {
                if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    continue;
                }
                var entryBytes = jar.getInputStream(entry).readAllBytes();
                var copiedEntry = new JarEntry(entry.getName());
                copiedEntry.setLastModifiedTime(entry.getLastModifiedTime());
                out.putNextEntry(copiedEntry);
                out.write(
                        entry.getName().endsWith(".class")
                                ? upgradeClass(classFileContext, entryBytes)
                                : entryBytes);
            }
        }
        Files.move(temporaryJar, libraryJar, StandardCopyOption.REPLACE_EXISTING);
    }

    private static Manifest annotatedManifest(JarFile jar) throws IOException {
        var manifest = new Manifest(jar.getManifest());
        manifest.getMainAttributes().putValue("Changed", "Ironwright added stack maps");
        return manifest;
    }

    private static ClassFile createClassFileContext(ClassLoader loader) {
        var resolver =
                ClassHierarchyResolver.ofResourceParsing(loader)
                        .orElse(ClassHierarchyResolver.defaultResolver());
        return ClassFile.of(
                ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                ClassFile.ClassHierarchyResolverOption.of(resolver));
    }

    private static byte[] upgradeClass(ClassFile classFileContext, byte[] classBytes) {
        var originalClass = classFileContext.parse(classBytes);
        if (originalClass.majorVersion() >= ClassFile.JAVA_6_VERSION) {
            return classBytes;
        }
        // Stack maps are generated only for rewritten methods.
        var methodBodyTransform = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL);
        return classFileContext.transformClass(
                originalClass,
                methodBodyTransform.andThen((classBuilder, element) -> {
                    if (element instanceof ClassFileVersion) {
                        classBuilder.withVersion(ClassFile.JAVA_8_VERSION, 0);
                    } else {
                        classBuilder.with(element);
                    }
                }));
    }
}

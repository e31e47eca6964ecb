package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.lang.classfile.ClassFile;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;

final class StackMapUpgraderTest {

    @Test
    void java5LibraryStillRunsAfterStackMapsAreAdded(@TempDir Path folder) throws Exception {
        var jarLocation = CommandLine.class.getProtectionDomain().getCodeSource().getLocation();
        var library = Files.copy(Path.of(jarLocation.toURI()), folder.resolve("picocli.jar"));
        StackMapUpgrader.addStackMaps(library);
        try (var jar = new JarFile(library.toFile())) {
            for (var entry : jar.stream().filter(it -> it.getName().endsWith(".class")).toList()) {
                var type = ClassFile.of().parse(jar.getInputStream(entry).readAllBytes());
                assertTrue(type.majorVersion() >= ClassFile.JAVA_8_VERSION, entry.getName());
            }
        }
        try (var loader =
                new URLClassLoader(
                        new URL[] {library.toUri().toURL()},
                        ClassLoader.getPlatformClassLoader())) {
            var spec = loader.loadClass("picocli.CommandLine$Model$CommandSpec");
            var command = spec.getMethod("create").invoke(null);
            spec.getMethod("name", String.class).invoke(command, "grade");
            var line = loader.loadClass("picocli.CommandLine");
            var commandLine = line.getConstructor(Object.class).newInstance(command);
            assertEquals(
                    "Usage: grade%n".formatted(),
                    line.getMethod("getUsageMessage").invoke(commandLine));
        }
    }
}

package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.generator.compile.Classpath;
import dev.ironwright.testing.SharedFolders;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Starts child JVMs with the tests' class path and, like the start script, with a start-up cache.
public final class CachedJvm {

    private static final String CACHE_FILE = "tests.aot";
    private static final Path TRAINING_MODEL =
            Path.of(
                    System.getProperty("tests.root"),
                    "samples/src/main/java/dev/ironwright/samples/twophasecommit");

    private CachedJvm() {}

    /// Returns the start of a command line, to which the caller adds options and a main class.
    public static List<String> command() {
        // A cache holds only classes from jars. The launcher's own tests run before it has one.
        if (Files.isDirectory(Classpath.locationOf(Main.class))) {
            return java(classPath().toList());
        }
        var cache = SharedFolders.get(CACHE_FILE, CachedJvm::train).resolve(CACHE_FILE);
        // The class path must start with that of the training run.
        var entries = Stream.concat(jars(), classPath()).distinct().toList();
        var command = java(entries);
        command.addAll(List.of("-XX:AOTCache=" + cache, "-Xlog:aot*=off"));
        return command;
    }

    private static void train(Path folder) throws IOException, InterruptedException {
        var command = java(jars().toList());
        command.add("-XX:AOTCacheOutput=" + folder.resolve(CACHE_FILE));
        command.addAll(List.of(Main.class.getName(), "check", TRAINING_MODEL.toString()));
        var log = folder.resolve("training.log");
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        int status = builder.redirectOutput(log.toFile()).start().waitFor();
        assertEquals(0, status, Files.readString(log));
    }

    private static List<String> java(List<String> classPath) {
        return new ArrayList<>(
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        String.join(File.pathSeparator, classPath)));
    }

    private static Stream<String> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
    }

    private static Stream<String> jars() {
        return classPath().filter(entry -> entry.endsWith(".jar"));
    }
}

package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.launcher.Main;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Tests the Z3 jar of a package, and the commands on a platform for which it has no library.
class Z3LibrariesTest {

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private static final Path ORIGINAL_JAR =
            List.of(CLASS_PATH.split(File.pathSeparator)).stream()
                    .map(Path::of)
                    .filter(entry -> String.valueOf(entry.getFileName()).startsWith("z3-turnkey"))
                    .findFirst()
                    .orElseThrow();

    @TempDir private Path folder;

    private record ProcessResult(int exitCode, String output) {}

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({
        "Linux, amd64, linux/amd64",
        "Linux, aarch64, linux/aarch64",
        "Mac OS X, x86_64, osx/amd64",
        "Mac OS X, aarch64, osx/aarch64",
        "Windows Server 2025, amd64, windows/amd64"
    })
    void reducedJarHasTheLibrariesOfExactlyOnePlatform(
            String osName, String architecture, String expectedFolder) throws IOException {
        try (var jar = new ZipFile(reducedJar(osName, architecture).toFile())) {
            assertEquals(
                    Set.of("com/microsoft/z3/" + expectedFolder),
                    jar.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.matches(".*\\.(so|dylib|dll)"))
                            .map(name -> name.substring(0, name.lastIndexOf('/')))
                            .collect(Collectors.toSet()));
        }
    }

    @Test
    void folderWithoutTheZ3JarIsAnError() {
        assertThrows(IOException.class, () -> Z3Libraries.keepOnly("linux/amd64", folder));
    }

    @Tag("long")
    @Test
    void proveWorksWithTheLibrariesOfItsOwnPlatform() throws Exception {
        var jar = reducedJar(System.getProperty("os.name"), System.getProperty("os.arch"));
        var result = runCommand(jar, "prove lock");
        assertEquals(0, result.exitCode(), result.output());
    }

    @Tag("long")
    @Test
    void proveReportsASystemErrorWhereZ3CannotBeLoaded() throws Exception {
        var result = runCommand(reducedJar("Linux", "riscv64"), "prove lock --expect unknown");
        assertEquals(153, result.exitCode(), result.output());
        assertTrue(result.output().contains("the Z3 solver cannot be loaded"), result.output());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"--help", "check lock", "infer lock --set hosts=2 --set lastEpoch=2"})
    void otherCommandsLoadNoClassOfZ3(String arguments) throws Exception {
        var result = runCommand(reducedJar("Linux", "riscv64"), arguments);
        assertEquals(0, result.exitCode(), result.output());
        var loadedClasses = Files.readString(folder.resolve("classes.log"));
        assertTrue(loadedClasses.contains(Main.class.getName()));
        assertFalse(loadedClasses.contains("com.microsoft.z3"));
        assertFalse(loadedClasses.contains("dev.ironwright.prover.Prover "));
    }

    private Path reducedJar(String osName, String architecture) throws IOException {
        var jar = Files.copy(ORIGINAL_JAR, folder.resolve(ORIGINAL_JAR.getFileName()));
        Z3Libraries.keepOnly(Z3Libraries.platformFolder(osName, architecture), folder);
        return jar;
    }

    private ProcessResult runCommand(Path z3Jar, String arguments) throws Exception {
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:TieredStopAtLevel=1",
                                "-Xlog:class+load:file=classes.log",
                                "-cp",
                                CLASS_PATH.replace(ORIGINAL_JAR.toString(), z3Jar.toString()),
                                Main.class.getName()));
        command.addAll(List.of(arguments.split(" ")));
        var process =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        try (var reader = process.inputReader()) {
            var output = reader.readAllAsString().replaceAll("\\s+", " ");
            return new ProcessResult(process.waitFor(), output);
        }
    }
}

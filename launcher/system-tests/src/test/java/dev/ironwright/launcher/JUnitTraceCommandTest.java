package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import javax.tools.ToolProvider;

/// Runs the command in a failed JUnit test's message through a shell, from another folder.
@Tag("long") // because it starts five JVMs that compile models
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class JUnitTraceCommandTest {

    private static final String JAVA = System.getProperty("java.home") + "/bin/java";
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private static final String MODEL =
            """
            package app;
            import dev.ironwright.protocols.*;
            public class NAME implements Protocol<NAME.Bounds> {
                int start;
                public record Bounds(@Default("1") int hosts) {}
                record Host(int n) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, bounds.hosts(), at -> Outcome.to(new Host(start)));
                }
                record Up() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(new Host(NEXT)); }
                }
                record Small(At<Host> a) implements Invariant {
                    public boolean holds() { return a.state().n() < 3; }
                }
            }
            """;

    private static final String TESTS =
            """
            package app;
            import dev.ironwright.junit.ProtocolCheck;
            public class Tests {
                public static void main(String[] args) {
                    var configured = new Plain();
                    configured.start = 1;
                    for (var check : java.util.List.of(
                            ProtocolCheck.of(new Plain()).set("hosts=2"),
                            ProtocolCheck.of(new Linked()),
                            ProtocolCheck.of(configured),
                            ProtocolCheck.of(new Plain() {}))) {
                        try {
                            check.run();
                        } catch (AssertionError e) {
                            System.out.println(e.getMessage());
                        }
                    }
                }
            }
            """;

    @TempDir Path folder;

    @Test
    void traceCommandInAFailureMessageRunsAsPrinted() throws Exception {
        var project = folder.resolve("Ann's module");
        var library = folder.resolve("library");
        var classes = project.resolve("target/classes");
        var sources = project.resolve("src/main/java/app");
        compile(
                library,
                CLASS_PATH,
                write(
                        folder.resolve("elsewhere/Steps.java"),
                        "package lib; public class Steps { public static int next(int n) { return n"
                                + " + 1; } }"));
        var classPath = String.join(File.pathSeparator, "" + classes, "" + library, CLASS_PATH);
        compile(
                classes,
                classPath,
                model(sources, "Plain", "self.n + 1"),
                model(sources, "Linked", "lib.Steps.next(self.n)"),
                write(project.resolve("src/test/java/app/Tests.java"), TESTS));
        var commands =
                run(project, JAVA, "-XX:TieredStopAtLevel=1", "-cp", classPath, "app.Tests")
                        .lines()
                        .filter(line -> line.startsWith("  ironwright trace "))
                        .toList();
        assertEquals(
                List.of(false, false, true, true),
                commands.stream().map(command -> command.endsWith("--no-replay")).toList(),
                commands::toString);
        var function =
                "ironwright() { '%s' -XX:TieredStopAtLevel=1 -cp '%s' %s \"$@\"; }; "
                        .formatted(JAVA, CLASS_PATH, Main.class.getName());
        for (var command : commands) {
            var output = run(folder, "sh", "-c", function + command);
            assertTrue(output.contains("n: 2 → 3"), output);
            assertEquals(!command.endsWith("--no-replay"), output.contains("Accepted"), output);
        }
    }

    private static Path model(Path sources, String name, String next) throws IOException {
        return write(
                sources.resolve(name + ".java"), MODEL.replace("NAME", name).replace("NEXT", next));
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private static void compile(Path classes, String classPath, Path... sources) {
        var compilerArguments =
                new ArrayList<>(List.of("-proc:none", "-d", "" + classes, "-cp", classPath));
        Arrays.stream(sources).map(Path::toString).forEach(compilerArguments::add);
        var compiler = ToolProvider.getSystemJavaCompiler();
        assertEquals(0, compiler.run(null, null, null, compilerArguments.toArray(String[]::new)));
    }

    private static String run(Path directory, String... command) throws Exception {
        var builder = new ProcessBuilder(command).directory(directory.toFile());
        var process = builder.redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}

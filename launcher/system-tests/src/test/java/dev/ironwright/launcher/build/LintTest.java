package dev.ironwright.launcher.build;

import static dev.ironwright.launcher.build.Processes.ROOT;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Runs Maven with the project's lint configuration on sources with seeded faults.
@Tag("extended")
class LintTest {
    private static final String FAULTY =
            """
            package planted;

            import java.util.List;
            import java.util.concurrent.ExecutorService;
            import org.jspecify.annotations.NullMarked;
            import org.jspecify.annotations.Nullable;

            @NullMarked
            class Planted {
                int length(@Nullable String text) {
                    return text.length();
                }

                void dropsAnAnswer(String text) {
                    text.trim();
                }

                void losesAFuture(ExecutorService executor, Runnable task) {
                    executor.submit(task);
                }

                void forgetsAVariable() {
                    int forgotten = 1;
                }

                int castsByHand(Object o) {
                    return o instanceof String ? ((String) o).length() : 0;
                }
            }
            """;

    private static final String WARNED =
            """
            package planted;

            import java.util.ArrayList;
            import java.util.List;

            class Planted {
                List<String> raw() {
                    return new ArrayList();
                }
            }
            """;

    @TempDir private Path folder;

    @BeforeEach
    void copyConfiguration() throws IOException {
        for (var file : List.of("pom.xml", "config/checkstyle.xml", ".mvn/jvm.config")) {
            write(
                    file,
                    Files.readString(ROOT.resolve(file))
                            .replace("<packaging>pom<", "<packaging>jar<")
                            .replaceAll("(?s)<modules>.*?</modules>", ""));
        }
    }

    @Test
    void errorProneAndNullAwayCheckMainSources() throws Exception {
        write("src/main/java/planted/Planted.java", FAULTY);
        assertFails(
                "test-compile",
                "[NullAway]",
                "[ReturnValueIgnored]",
                "[FutureReturnValueIgnored]",
                "[UnusedVariable]",
                "[PatternMatchingInstanceof]");
    }

    @Test
    void errorProneChecksTests() throws Exception {
        write("src/test/java/planted/Planted.java", FAULTY);
        assertFails("test-compile", "[UnusedVariable]");
    }

    @Test
    void compilerWarningsAreErrors() throws Exception {
        write("src/main/java/planted/Planted.java", WARNED);
        assertFails("compile", "unchecked conversion");
    }

    @Test
    void unformattedCodeIsRejected() throws Exception {
        write("src/main/java/A.java", "class A {  }\n");
        assertFails("spotless:check", "format violations");
    }

    @Test
    void checkstyleEnforcesTheProjectRules() throws Exception {
        write("src/main/java/LongFile.java", "class A {\n" + "int a;\n".repeat(500) + "}\n");
        write("src/main/java/B.java", "class B { void b() {\n" + "b();\n".repeat(60) + "}}\n");
        write("src/main/java/C.java", "/// Split\n// comment.\nclass C { Object c = System.out; }");
        write(
                "src/test/java/D.java",
                "class D {\n@Test void d(A a, A b, A c, A d, A e, A f, A g) {} }");
        var output =
                assertFails(
                        "checkstyle:check",
                        "MethodLength",
                        "split this doc comment",
                        "may print",
                        "will not run",
                        "ParameterNumber");
        assertFalse(output.contains("LongFile"), output);
    }

    private void write(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private String assertFails(String goal, String... findings) throws Exception {
        var maven = ROOT.resolve(OS.WINDOWS.isCurrentOs() ? "mvnw.cmd" : "mvnw").toString();
        var process =
                new ProcessBuilder(maven, "-B", "-ntp", "-Plint", "-Dlint.phase=none", goal)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        try (var reader = process.inputReader()) {
            var output = reader.readAllAsString();
            assertEquals(1, process.waitFor(), output);
            for (var finding : findings) {
                assertTrue(output.contains(finding), finding + "\n" + output);
            }
            return output;
        }
    }
}

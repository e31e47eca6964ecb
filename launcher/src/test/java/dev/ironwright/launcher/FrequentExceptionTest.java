package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.internal.JavaCommand;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// By default, the optimizing compiler replaces a frequent exception with one that has no message
/// or stack trace. `-Xbatch` makes that independent of timing.
@Tag("extended")
class FrequentExceptionTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public final class Divide implements Protocol<Divide.Bounds> {
                record Bounds() {}
                record Node(int value) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0)));
                }

                static int inverse(int value) { return 1 / value; }

                record Invert() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        for (int attempt = 0; ; attempt++) {
                            try {
                                return to(new Node(inverse(self.value)));
                            } catch (ArithmeticException e) {
                                if (e.getMessage() == null || attempt == 10_000) throw e;
                            }
                        }
                    }
                }
            }
            """;

    private static final String COMPILE_EARLY =
            "-XX:CompileCommand=CompileThresholdScaling,Divide*::*,0.01";

    private List<String> arguments;

    @BeforeEach
    void writeModel(@TempDir Path folder) throws IOException {
        var model = Files.writeString(folder.resolve("Divide.java"), MODEL);
        arguments = List.of("check", model.toString());
    }

    @Test
    void startScriptKeepsTheMessageAndLine() throws Exception {
        var scriptOptions = Path.of(System.getProperty("tests.root"), ".mvn", "java.options");
        var options =
                List.of("@" + scriptOptions, "-XX:TieredStopAtLevel=4", "-Xbatch", COMPILE_EARLY);
        assertReportsDivision(CommandProcess.of(List.of(), options, Main.class, arguments).run());
    }

    @Test
    void childJvmKeepsTheMessageAndLine() throws Exception {
        var classPath = List.of(System.getProperty("java.class.path"));
        var options = List.of("-Xbatch", COMPILE_EARLY);
        var command = JavaCommand.of(options, classPath, Main.class.getName(), arguments);
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        assertReportsDivision(new CommandProcess(process).run());
    }

    private static void assertReportsDivision(Run run) {
        assertTrue(run.out().contains("Divide.java:11:"), run::out);
        assertTrue(run.out().contains("in the action Invert: / by zero"), run::out);
    }
}

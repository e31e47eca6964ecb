package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Tests that an error under symmetry reduction names the host of its trace.
class SymmetricErrorsTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Counters implements Protocol<Counters.Bounds> {
                record Bounds() {}
                record Host(int n) {
                    boolean divides() { return 10 / (2 - n) != 0; }
                }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 3, _ -> Outcome.to(new Host(0)))
                            .symmetric(Host.class).mayStop();
                }
                record Count() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return self.n == 2 ? skip("is done") : to(new Host(self.n + 1));
                    }
                }
                MEMBERS
            }
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "record Throws(At<Host> it) implements Invariant { public boolean holds() { return"
                        + " it.state().divides(); } }",
                "record Throws(At<Host> it) implements Constraint { public boolean holds() { return"
                        + " it.state().divides(); } }",
                "record Throws(At<Host> it) implements Reachable { public boolean holds() { return"
                        + " !it.state().divides(); } }",
                "record Throws(Change<Host> it) implements StepInvariant { public boolean holds() {"
                        + " return it.after().divides(); } }",
                "record Throws() implements HostAction<Host> { public Outcome<Host> step(Host self,"
                        + " Local at) { return self.divides() ? to(self) : stay(); } }"
            })
    void errorNamesTheHostThatTheTraceChanges(String member, @TempDir Path folder)
            throws IOException {
        var model =
                Files.writeString(
                        folder.resolve("Counters.java"), MODEL.replace("MEMBERS", member));

        var run = Run.of("check", model.toString(), "--symmetry", "on");

        var lastChange = Pattern.compile("(host\\d)\\.n: 1 → 2").matcher(run.out());
        assertTrue(lastChange.find(), run::toString);
        var hostsInError =
                Pattern.compile("host\\d")
                        .matcher(run.out().substring(lastChange.end()))
                        .results()
                        .map(it -> it.group())
                        .distinct()
                        .toList();
        assertEquals(List.of(lastChange.group(1)), hostsInError, run::toString);
    }
}

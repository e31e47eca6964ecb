package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests parameters that are named after a collection of another type in the bounds.
class ParameterDomainsTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Timer implements Protocol<Timer.Bounds> {
                record Bounds(@Default("7,8") List<Integer> nows) {}
                record Host(int tick) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(0))).clocks(3).mayStop();
                }
                record Read(Clock now) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(new Host(now.tick())); }
                }
                record NotNegative(At<Host> host) implements Invariant {
                    public boolean holds() { return host.state().tick >= 0; }
                }
                MEMBERS
            }
            """;

    @TempDir private Path folder;

    private Run run(String command, String members) throws IOException {
        var model =
                Files.writeString(folder.resolve("Timer.java"), MODEL.replace("MEMBERS", members));
        return Run.of(command, model.toString());
    }

    @Test
    void clockIgnoresNumbersOfItsNameAndLongRangesOverThem() throws IOException {
        var run =
                run(
                        "check",
                        """
                        record Late(At<Host> host, long now) implements Reachable {
                            public boolean holds() { return host.state().tick == 3 && now == 8; }
                        }
                        """);

        assertEquals(0, run.exit(), run::toString);
    }

    @Tag("integration")
    @Test
    void proofReadsTheClockToo() throws IOException {
        var run = run("prove", "");

        assertTrue(run.verdict().startsWith("Proved: NotNegative"), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"HostId now, HostId", "boolean now, boolean", "@In(\"nows\") Clock now, Clock"})
    void domainOfAnotherTypeIsReportedForAnAction(String component, String type)
            throws IOException {
        var run =
                run(
                        "check",
                        """
                        record Wrong(%s) implements HostAction<Host> {
                            public Outcome<Host> step(Host self, Local at) { return to(self); }
                        }
                        """
                                .formatted(component));

        assertReportsMismatch(run, type);
    }

    @Test
    void domainOfAnotherTypeIsReportedForAClaim() throws IOException {
        var run =
                run(
                        "check",
                        """
                        record Wrong(String now) implements Invariant {
                            public boolean holds() { return !now.isEmpty(); }
                        }
                        """);

        assertReportsMismatch(run, "String");
    }

    private static void assertReportsMismatch(Run run, String type) {
        var output = (run.out() + run.err()).replaceAll("\\s+", " ");
        var problem = "Wrong.now has the type " + type + ", but its domain nows() contains 7";
        assertTrue(run.exit() != 0 && output.contains(problem), run::toString);
    }
}

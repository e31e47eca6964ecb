package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.launcher.cli.CommandDispatcher;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.ProcessEnvironment;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tests the explanation of a violated claim in the terminal.
class ExplainedViolationTest {

    /// Returns the output as it was at each flush, and at the end.
    static List<String> run(Map<String, String> variables, String... arguments) {
        return run(12, variables, arguments);
    }

    static List<String> run(int exitCode, Map<String, String> variables, String... arguments) {
        var snapshots = new ArrayList<String>();
        var bytes =
                new ByteArrayOutputStream() {
                    @Override
                    public void flush() {
                        snapshots.add(toString(StandardCharsets.UTF_8));
                    }
                };
        var out = new PrintStream(bytes, false, StandardCharsets.UTF_8);
        var environment =
                new ProcessEnvironment(
                        variables, Set.of(), ProcessEnvironment.DisplayAvailability.MISSING);
        assertEquals(
                exitCode,
                new CommandDispatcher(new Console(out, out, environment)).run(List.of(arguments)));
        out.flush();
        return snapshots;
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "simulate"})
    void explanationFollowsTheTraceWithoutDelayingIt(String command) {
        var snapshots =
                run(Map.of(), command, "lock:keeps-the-lock", "--property", "MutualExclusion");
        var output = snapshots.getLast();
        int start = output.indexOf("Why MutualExclusion is false (Lock.java):");
        assertTrue(start > 0 && start < output.indexOf("Violated: "), output);
        assertTrue(output.substring(start).contains(" is true"), output);
        assertTrue(
                output.substring(start)
                        .contains(
                                "The corrected model rejects the step to state 2: its state differs"
                                        + " in host0.held."),
                output);
        assertTrue(snapshots.contains(output.substring(0, start)), output);
    }

    @Test
    void environmentVariableOmitsTheExplanation() {
        var output =
                run(Map.of("IRONWRIGHT_NO_EXPLAIN", "1"), "check", "lock:keeps-the-lock").getLast();
        assertFalse(output.contains("Why "), output);
    }
}

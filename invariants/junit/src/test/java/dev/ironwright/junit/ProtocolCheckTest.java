package dev.ironwright.junit;

import static dev.ironwright.junit.ProtocolCheck.assertHolds;
import static dev.ironwright.junit.ProtocolCheck.assertReplays;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.reports.itf.ItfFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.AssertionFailedError;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

class ProtocolCheckTest {

    private static final String SOURCE = "src/test/java/dev/ironwright/junit/Ticket.java";
    private static final Pattern FILE = Pattern.compile("The trace is in (\\S+);");

    /// A protocol without a source file of its own, whose counter overflows an `int`.
    static final class Counter implements Protocol<Counter.Bounds> {

        record Bounds(@Default("2147483640") int from) {}

        record Host(int count) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(bounds.from)));
        }

        record Count() implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                return self.count < 0 ? skip("wrapped round") : to(new Host(self.count + 1));
            }
        }
    }

    /// Satisfies its claim only because the assumption is false.
    static final class Hopeful implements Protocol<Hopeful.None> {
        record None() {}

        record Lamp(boolean lit) {}

        @Override
        public Setup setup(None bounds) {
            return new Setup().hosts(Lamp.class, 1, _ -> Outcome.to(new Lamp(false))).mayStop();
        }

        @Assumed("the lamp stays lit")
        record StaysLit(At<Lamp> lamp) implements EventuallyAlways {
            @Override
            public boolean holds() {
                return lamp.state().lit;
            }
        }

        @Proof(uses = StaysLit.class)
        record LightsUp(At<Lamp> lamp) implements Eventually {
            @Override
            public boolean holds() {
                return lamp.state().lit;
            }
        }
    }

    /// Settles only because a step constraint stops the counting.
    static final class Bounded implements Protocol<Bounded.Choice> {
        record Choice(@Default("false") boolean assumed) {}

        record Tally(int count) {}

        @Override
        public Setup setup(Choice bounds) {
            var setup =
                    new Setup().hosts(Tally.class, 1, _ -> Outcome.to(new Tally(0))).roundRobin();
            return bounds.assumed ? setup.assume("counting ends", Few.class) : setup;
        }

        record Count() implements HostAction<Tally> {
            @Override
            public Outcome<Tally> step(Tally self, Local at) {
                return oneOf(to(self), to(new Tally(self.count + 1)));
            }
        }

        record Few(Change<Tally> host) implements StepConstraint {
            @Override
            public boolean holds() {
                return host.after().count <= 2;
            }
        }

        record Settles(At<Tally> host) implements EventuallyAlways {
            @Override
            public boolean holds() {
                return host.state().count == 2;
            }
        }
    }

    @Test
    void livenessCheckIsInconclusiveUnlessTheConstraintItNeedsIsAnAssumption() {
        var message = messageOf(ProtocolCheck.of(new Bounded()));
        assertTrue(
                message.contains("inconclusive") && message.contains("step constraint Few"),
                message);
        assertHolds(new Bounded(), new Bounded.Choice(true));
    }

    @Test
    void passingCheckPrintsItsAssumptionsAndVacuity() {
        var originalErr = System.err;
        var output = new ByteArrayOutputStream();
        System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            ProtocolCheck.of(new Hopeful()).accept(Doubt.Kind.VACUOUS).run();
        } finally {
            System.setErr(originalErr);
        }
        var text = output.toString(StandardCharsets.UTF_8);
        assertTrue(text.contains("Assumed for LightsUp: the lamp stays lit (StaysLit)."), text);
        assertTrue(text.contains("Warning: LightsUp holds vacuously: "), text);
    }

    @Test
    void vacuousClaimFailsTheTest() {
        var check = ProtocolCheck.of(new Hopeful()).accept(Doubt.Kind.NO_WITNESS);
        var message = assertThrows(AssertionFailedError.class, check::run).getMessage();
        assertTrue(message.startsWith("In doubt: LightsUp holds only vacuously"), message);
        assertTrue(message.endsWith("accept(Doubt.Kind.VACUOUS)."), message);
    }

    @CheckProtocol(value = Hopeful.class, accept = Doubt.Kind.VACUOUS)
    void annotationAcceptsADoubt() {}

    @Test
    void correctProtocolPasses() {
        assertHolds(new Ticket());
        assertHolds(new Ticket(), new Ticket.Bounds(2));
    }

    @Test
    void failureMessageContainsTheCounterexample() throws IOException {
        var check =
                ProtocolCheck.of(new Ticket(), new Ticket.Bounds(2))
                        .network(Network.UNORDERED_DUPLICATING);
        var message = messageOf(check);
        assertEquals(
                """
                Violated: OneTicket[a=host0, b=host1] is false after 5 steps.

                %s  hosts=2

                Shortest counterexample (6 states):
                   1  start
                        host0  holds=true
                        host1  holds=false
                   2  host0  HandOn  sent Pass to host1
                        host0.holds: true → false
                """
                        .formatted(SOURCE),
                message.substring(0, message.indexOf("   3  ")));
        var trace = traceOf(message);
        assertEquals(Optional.of(SOURCE), trace.modelName());
        assertEquals(Map.of("hosts", "2"), trace.boundSettings());
    }

    @Test
    void expectedVerdictDefaultsToTheOneDeclaredInVariantFile() throws IOException {
        ProtocolCheck.of(new Ticket()).variant("keeps-it").run();
        var message = messageOf(ProtocolCheck.of(new Ticket()).variant("keeps-it").expect("holds"));
        assertTrue(message.startsWith("Violated: OneTicket"), message);
        assertEquals(Optional.of(SOURCE + ":keeps-it"), traceOf(message).modelName());
    }

    @Test
    void suggestedTraceCommandUsesAbsolutePaths() {
        var message = messageOf(ProtocolCheck.of(new Ticket()).variant("keeps-it").expect("holds"));
        var command = message.lines().toList().getLast().replace("'", "");
        var here = Path.of("").toAbsolutePath().toString().replace('\\', '/').replace("'", "");
        assertTrue(command.startsWith("  ironwright trace " + here + "/target/"), command);
        assertTrue(command.endsWith(" " + here + "/" + SOURCE + ":keeps-it"), command);
    }

    @Test
    void suggestedTraceCommandDisablesReplayWhenProtocolIsANestedClass() {
        var message = messageOf(ProtocolCheck.of(new Counter()));
        assertTrue(message.endsWith(" --no-replay"), message);
    }

    @Test
    void unexpectedVerdictFailsTheTest() {
        var message = messageOf(ProtocolCheck.of(new Ticket()).expect("violated:OneTicket"));
        assertTrue(message.startsWith("Holds: "), message);
        assertTrue(message.contains("verdict violated:OneTicket, but found holds"), message);
    }

    @Test
    void integerOverflowInTheModelGivesTheErrorVerdict() {
        ProtocolCheck.of(new Counter()).expect("error").run();
        var message = messageOf(ProtocolCheck.of(new Counter()));
        assertTrue(message.startsWith("Error: "), message);
        assertTrue(message.contains("overflow"), message);
    }

    @Test
    void scenarioReplayFailsOnlyIfAnAssertionIsFalse(@TempDir Path folder) throws IOException {
        var file = folder.resolve("round.scenario");
        var text =
                """
                The first pass

                model: Ticket.java

                host0: HandOn
                host1: Take <- host0 Pass
                check: host1.holds == true
                """;
        Files.writeString(file, text);
        assertReplays(new Ticket(), file);
        Files.writeString(file, text.replace("true", "false"));
        var failure =
                assertThrows(AssertionFailedError.class, () -> assertReplays(new Ticket(), file));
        assertTrue(
                String.valueOf(failure.getMessage())
                        .startsWith(file + ":7: check: host1.holds == false failed"),
                failure::getMessage);
    }

    @Test
    void misspeltNameOfAVerdictOrBoundOrClaimOrVariantIsRejected() {
        var check = ProtocolCheck.of(new Ticket());
        assertThrows(IllegalArgumentException.class, () -> check.expect("holdz"));
        assertThrows(IllegalArgumentException.class, () -> check.set("hosts"));
        assertThrows(IllegalArgumentException.class, () -> check.property("TwoTickets").run());
        assertTrue(messageOf(check.variant("keep-it").expect("error")).contains("keeps-it"));
    }

    private static String messageOf(ProtocolCheck check) {
        return String.valueOf(assertThrows(AssertionFailedError.class, check::run).getMessage());
    }

    private static ItfFile traceOf(String message) throws IOException {
        var found = FILE.matcher(message);
        assertTrue(found.find(), message);
        return ItfFile.read(Files.readString(Path.of(found.group(1))));
    }
}

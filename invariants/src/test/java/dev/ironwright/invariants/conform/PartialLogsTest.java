package dev.ironwright.invariants.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.Specified;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

class PartialLogsTest {

    private static final String ADD = "{'action':'Add'}\n";

    @TempDir Path folder;

    static final class Sum implements Protocol<Sum.Bounds> {
        record Bounds(@Default("1,2") List<Integer> amounts) {}

        record Node(int sum) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Node.class, 1, _ -> Outcome.to(new Node(0)))
                    .ghost(new First(0));
        }

        record First(int amount) implements Ghost<First> {
            @Override
            public First after(HostStep step) {
                return amount == 0 ? new First(((Add) step.action()).amount) : this;
            }
        }

        record StartsHigh(At<Node> node, First first) implements Invariant {
            @Override
            public boolean holds() {
                return node.state().sum < 4 || first.amount == 2;
            }
        }

        record Small(At<Node> node) implements Invariant {
            @Override
            public boolean holds() {
                return node.state().sum < 20;
            }
        }

        record Add(int amount) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return to(new Node(self.sum + amount));
            }
        }

        record Grows(Change<Node> node) implements StepInvariant {
            @Override
            public boolean holds() {
                return node.after().sum >= node.before().sum;
            }
        }

        record AddsAnAmount(Change<Node> node, Bounds bounds) implements StepInvariant {
            @Override
            public boolean holds() {
                return bounds.amounts.contains(node.after().sum - node.before().sum);
            }
        }

        record Counts(At<Node> node, Bounds bounds) implements Refinement<Counter.Count> {
            @Override
            public Specified specification() {
                return new Counter().within(bounds);
            }

            @Override
            public Counter.Count abstraction() {
                return new Counter.Count(node.state().sum);
            }
        }
    }

    static final class Counter implements Specification<Sum.Bounds> {
        record Count(int value) {}

        @Override
        public Setup setup(Sum.Bounds bounds) {
            return new Setup().shared(new Count(0));
        }

        record Increment() implements SharedAction<Count> {
            @Override
            public Outcome<Count> step(Count count) {
                return to(new Count(count.value + 1));
            }
        }
    }

    private ConformanceResult conform(String lines, String charset, long limit, String... claims)
            throws IOException {
        var text = "{'host':'node0','protocol':'sum','state':{'sum':0}}\n" + lines;
        Files.writeString(
                folder.resolve("a.log"), text.replace('\'', '"'), Charset.forName(charset));
        try (var logs = new StepLogs(folder, ".log")) {
            return logs.replayToEnd(
                    Model.of(Sum.class)
                            .within(Map.of(), Optional.empty())
                            .claiming(List.of(claims)),
                    new LogReplayer.Effort(limit, Long.MAX_VALUE));
        }
    }

    @Test
    void searchAgreesOnlyIfItFindsAnExecutionWithinItsLimit() throws IOException {
        var lines = ADD.repeat(29) + "{'action':'Add','state':{'sum':60}}";
        var agrees =
                assertInstanceOf(ConformanceResult.Conforms.class, conform(lines, "UTF-8", 10_000));
        assertEquals(
                List.of(
                        "the field Node.sum",
                        "the packets sent by Add",
                        "the parameter Add.amount"),
                agrees.coverage().notCompared());
        assertInstanceOf(ConformanceResult.Inconclusive.class, conform(lines, "UTF-8", 10));
        var differs =
                assertInstanceOf(
                        ConformanceResult.StepMismatch.class,
                        conform(lines.replace("60", "61"), "UTF-8", 10_000));
        assertEquals(29, differs.recentSteps().size());
        assertEquals(
                List.of(
                        "Add(amount=1): sum is 30 in the model, and 61 in the host",
                        "Add(amount=2): sum is 31 in the model, and 61 in the host"),
                differs.candidates());
    }

    @Test
    void checksStepInvariantsAndRefinements() throws IOException {
        for (var claim : Map.of("Grows", -1, "Counts", 2).entrySet()) {
            assertInstanceOf(
                    ConformanceResult.Conforms.class, conform(ADD, "UTF-8", 99, claim.getKey()));
            var result =
                    conform(
                            ADD
                                    + "{'action':'Add','parameters':["
                                    + claim.getValue()
                                    + "]}\n"
                                    + ADD,
                            "UTF-8",
                            99,
                            claim.getKey());
            assertTrue(
                    assertInstanceOf(ConformanceResult.ClaimViolated.class, result)
                            .logLocation()
                            .endsWith(":3"));
        }
    }

    @Test
    void violationIsConfirmedOnlyByAnExhaustiveSearch() throws IOException {
        var lines = ADD.repeat(500);
        assertInstanceOf(
                ConformanceResult.ClaimViolated.class, conform(lines, "UTF-8", 1000, "Small"));
        var result =
                assertInstanceOf(
                        ConformanceResult.Inconclusive.class, conform(lines, "UTF-8", 10, "Small"));
        assertTrue(result.explanation().matches(".*search limit.*violates Small at .*:21."));
    }

    /// Both orders of the first two amounts lead to the same state, except for the ghost.
    @Test
    void violationThatAnotherExecutionAvoidsIsInconclusive() throws IOException {
        var lines = ADD + "{'action':'Add','state':{'sum':3}}\n" + ADD;
        var result =
                assertInstanceOf(
                        ConformanceResult.Inconclusive.class,
                        conform(lines, "UTF-8", 10_000, "StartsHigh"));
        assertTrue(result.reason().contains("with and without a violation"), result::reason);
    }

    @Test
    void guessedViolationDoesNotHideAMismatch() throws IOException {
        var lines = ADD.repeat(4) + "{'action':'Add','state':{'sum':99}}";
        assertInstanceOf(
                ConformanceResult.StepMismatch.class,
                conform(lines, "UTF-8", 10_000, "StartsHigh"));
    }

    @Test
    void namesClaimsThatOnlyCoverTheBounds() throws IOException {
        var result =
                conform(
                        "{'action':'Add','parameters':[7]}",
                        "UTF-8",
                        99,
                        "AddsAnAmount",
                        "Counts",
                        "Grows");
        assertInstanceOf(ConformanceResult.Conforms.class, result);
        assertEquals(Set.of("AddsAnAmount", "Counts"), result.coverage().skippedClaims().keySet());
        assertEquals(List.of("AddsAnAmount", "Counts"), result.doubts().getFirst().claims());
        assertEquals(1, result.coverage().claimCount());
    }

    @Test
    void reportsTheLineOfAnErrorInEveryEncoding() {
        for (var charset : List.of("UTF-8", "UTF-16", "x-UTF-16LE-BOM")) {
            for (var error :
                    List.of(
                            "'time':'noon'",
                            "'parameters':[]",
                            "'parameters':[1.5]",
                            "'changed':{'sum':4294967298}",
                            "'changed':{'summ':2}",
                            "'sent':[1]",
                            "'host':'node1'")) {
                var lines =
                        "{'action':'Add','level':'é'}\r\n\r\n{'action':'Add'," + error + "}\r\n";
                var thrown =
                        assertThrows(
                                UnreadableLogException.class, () -> conform(lines, charset, 99));
                assertTrue(thrown.getMessage().contains("a.log:4: invalid"), thrown::getMessage);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1252, a.log:2: the byte 0xE9 cannot be decoded",
        "UTF-16LE, a.log:1: the file contains a zero byte",
        "UTF-16BE, a.log:1: the file contains a zero byte"
    })
    void otherEncodingsAreRejectedWithTheirCause(String charset, String message) {
        var thrown =
                assertThrows(
                        UnreadableLogException.class,
                        () -> conform("{'action':'Add','level':'é'}\n", charset, 99));
        assertTrue(thrown.getMessage().contains(message), thrown::getMessage);
    }

    @Test
    void waitsForTheEmptyLogOfAStartingHost() throws IOException {
        Files.writeString(folder.resolve("a.log"), "");
        assertEquals(1, StepLogs.countLogs(folder, ".log"));
        assertTrue(StepLogs.openWhileRunning(folder, ".log", 1).isEmpty());
    }
}

package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.SimulatedCluster;
import dev.ironwright.protocols.internal.JavaCommand;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/// Verdicts depend neither on which of two equal objects a state holds, nor on identity hashes.
class ValueIdentityTest {

    /// A writer stores one of two equal values. A reader copies it, and later compares its copy
    /// with the stored value. The invariant fails if they are the same after one of the writes.
    private static final String COMPARE_AND_SET =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Model implements Protocol<Model.Bounds> {
                record Bounds() {}
                sealed interface Version {}
                record Epoch(int number) implements Version { static final Epoch FIRST = new Epoch(1); }
                record Memory(Optional<$TYPE> value, boolean forced) {}
                record Reader(Optional<$TYPE> copy, boolean committed) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().shared(new Memory(Optional.empty(), false))
                            .hosts(Reader.class, 1, _ -> Outcome.to(new Reader(Optional.empty(), false)));
                }
                record Write(boolean force) implements SharedAction<Memory> {
                    public Outcome<Memory> step(Memory memory) {
                        $TYPE value = $VALUE;
                        return memory.value.isPresent() ? stay() : to(new Memory(Optional.of(value), force));
                    }
                }
                record Read() implements HostSharedAction<Reader, Memory> {
                    public Outcome<Reader> step(Reader self, Memory memory, Local at) {
                        return self.copy.isPresent() ? stay() : to(new Reader(memory.value, false));
                    }
                }
                record Commit() implements HostSharedAction<Reader, Memory> {
                    public Outcome<Reader> step(Reader self, Memory memory, Local at) {
                        if (self.copy.isEmpty()) return stay();
                        $TYPE stored = memory.value.get(), copy = self.copy.get();
                        return to(new Reader(self.copy, $COMPARISON));
                    }
                }
                record NeverCommits(At<Reader> reader, Memory memory) implements Invariant {
                    public boolean holds() { return !(reader.state().committed && memory.forced); }
                }
            }
            """;

    /// The claim and the action select the same counter, which is incremented once too often.
    private static final String SHARDS =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Model implements Protocol<Model.Bounds> {
                record Bounds() {}
                enum Table { ORDERS }
                record Key(Table table, int row) {}
                record Shard(int writes, int reads) {}
                static int owner() { return Math.floorMod($HASH, 11); }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Shard.class, 11, _ -> Outcome.to(new Shard(0, 0)));
                }
                record Read() implements HostAction<Shard> {
                    public Outcome<Shard> step(Shard self, Local at) {
                        return at.index() > 4 || self.reads == 3 ? stay() : to(new Shard(self.writes, self.reads + 1));
                    }
                }
                record Write() implements HostAction<Shard> {
                    public Outcome<Shard> step(Shard self, Local at) {
                        return at.index() != owner() || self.writes > 12 ? stay() : to(new Shard(self.writes + 1, self.reads));
                    }
                }
                record WritesFit(Hosts<Shard> shards) implements Invariant {
                    public boolean holds() { return shards.all().get(owner()).state().writes <= 12; }
                }
            }
            """;

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1).withDeadlock(false);

    @Test
    void referenceComparisonOfEqualRecordsIsTrueInEverySearchMode() {
        assertVerdictInEverySearch(
                "violated", compareAndSet("Epoch", "new Epoch(2)", "stored == copy"));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Version | new Epoch(2) | !(stored != copy) | violated
                    Object | new Epoch(2) | memory.value == self.copy | violated
                    String | "v" + memory.value.isEmpty() | stored == copy && copy == "vtrue" | violated
                    Long | Long.valueOf(1000) | stored == copy | violated
                    List<Epoch> | List.of(new Epoch(2)) | stored == copy && stored.get(0) == copy.get(0) | violated
                    HostId | new HostId("reader", 0) | stored == at.self() | violated
                    Epoch | new Epoch(2) | copy != new Epoch(2) | holds
                    Epoch | force ? Epoch.FIRST : new Epoch(1) | copy == Epoch.FIRST | violated
                    Epoch | force ? new Epoch(1) : Epoch.FIRST | copy == Epoch.FIRST | holds
                    Epoch | force ? Epoch.FIRST : new Epoch(1) | copy == List.of(Epoch.FIRST).get(0) | violated
                    Epoch | force ? new Epoch(1) : Epoch.FIRST | copy == List.of(Epoch.FIRST).get(0) | holds
                    Epoch | force ? Epoch.FIRST : new Epoch(1) | stored == copy | violated
                    """)
    void referenceComparisonGivesTheSameVerdictInEverySearchMode(
            String type, String value, String comparison, String verdict) {
        assertVerdictInEverySearch(verdict, compareAndSet(type, value, comparison));
    }

    @Test
    void referenceComparisonOfEqualRecordsIsTrueInAClusterSearch() {
        var instance = compareAndSet("Epoch", "new Epoch(2)", "stored == copy");
        try (var cluster = new SimulatedCluster(instance, new SplittableRandom(Seeds.of(0)))) {
            var report =
                    Checker.checkOn(
                            cluster,
                            instance,
                            Plan.DEFAULT.withDeadlock(false),
                            new Control(),
                            Progress.Listener.SILENT);
            assertEquals("violated", report.verdict().label());
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "new Key(Table.ORDERS, 1).hashCode()",
                "Objects.hash(Table.ORDERS, 1)",
                "Optional.of(Set.of(Table.ORDERS)).map(Object::hashCode).get()"
            })
    void modelUsingEnumHashCodesGivesTheSameViolationWhenReloadedForSymbolicSearch(String hash) {
        var source = SHARDS.replace("$HASH", hash);
        var verdict = Agreement.check(instance(source), PLAN).verdict();
        var trace = assertInstanceOf(Verdict.Violated.class, verdict).trace();
        var secondVerdict =
                Agreement.check(instance(source), PLAN.withOrder(Order.SYMBOLIC)).verdict();
        assertEquals(
                trace.last().toString(),
                assertInstanceOf(Verdict.Violated.class, secondVerdict).trace().last().toString());
    }

    @Test
    void identityHashCodeInAModelIsReportedAsAnErrorWithItsSourceLine() {
        var instance = instance(SHARDS.replace("$HASH", "new int[1].hashCode()"));
        var error =
                assertInstanceOf(Verdict.Failed.class, Agreement.check(instance, PLAN).verdict())
                        .mistake();
        assertTrue(error.what().contains("depends on the object's identity"), error::toString);
        assertTrue(SHARDS.lines().toList().get(error.site().line() - 1).contains("owner()"));
    }

    @Tag("integration")
    @Test
    void violationMissedByInstrumentedModelIsStillFoundWithAssertionsDisabled()
            throws IOException, InterruptedException {
        var command =
                JavaCommand.of(
                        List.of("-da", "-XX:TieredStopAtLevel=1"),
                        List.of(System.getProperty("java.class.path")),
                        DivergingCopy.class.getName(),
                        List.of());
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertEquals("violated", output.strip());
    }

    /// Checks a model whose instrumented copy selects another shard, and prints the verdict.
    static final class DivergingCopy {
        private DivergingCopy() {}

        static void main() {
            var hash = "Model.class.getClassLoader().getName().equals(\"model\") ? 7 : 8";
            var report = Agreement.check(instance(SHARDS.replace("$HASH", hash)), PLAN);
            System.out.println(report.verdict().label());
        }
    }

    private static void assertVerdictInEverySearch(String expected, Instance instance) {
        Agreement.inEveryMode(instance, PLAN);
        for (var order : Order.values()) {
            var verdict = Agreement.check(instance, PLAN.withOrder(order)).verdict();
            assertEquals(expected, verdict.label(), () -> order + ": " + verdict);
        }
    }

    private static Instance compareAndSet(String type, String value, String comparison) {
        return instance(
                COMPARE_AND_SET
                        .replace("$TYPE", type)
                        .replace("$VALUE", value)
                        .replace("$COMPARISON", comparison));
    }

    private static Instance instance(String source) {
        return Loader.compile(List.of(new SourceFile("Model.java", source)))
                .model()
                .within(Map.of(), Optional.empty());
    }
}

package dev.ironwright.invariants.claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.internal.bytecode.ComponentReads;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Compares direct evaluation with and without the cache for its claims, on random claims.
@Tag("integration")
class DirectClaimCacheTest {
    private static final Plan PLAN =
            Plan.DEFAULT.withDeadlock(false).withWorkers(1).withOptimizations(Optimizations.DIRECT);

    /// Each claim depends on `b`, and reaches it in another way.
    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.function.*;
            public class Reads implements Protocol<Reads.Bounds> {
              record Bounds(@Default("0") int seed) {
                boolean allows(int n) {
                  return n < 3 || Objects.hash(seed, n) % 7 > 0;
                }
              }
              interface HasB { int b(); default int viaDefault() { return b(); } }
              record World(int a, int b, int c) implements HasB {
                int twice() { return 2 * b; }
                World self() { return this; }
              }
              record Node(int n) {}
              record Box(World w) {}
              static int bOf(Object world) { return ((World) world).b; }
              public Setup setup(Bounds bounds) {
                return new Setup().shared(new World(0, 0, 0))
                    .hosts(Node.class, 2, _ -> Outcome.to(new Node(0)));
              }
              record Count() implements SharedAction<World> {
                public Outcome<World> step(World w) {
                  return oneOf(List.of(to(new World((w.a + 1) % 3, w.b, w.c)),
                      to(new World(w.a, (w.b + 1) % 7, w.c)), to(new World(w.a, w.b, 1 - w.c))));
                }
              }
              record Flip() implements HostSharedAction<Node, World> {
                public Outcome<Node> step(Node self, World w, Local at) {
                  return to(new Node(1 - self.n)).write(new World(w.a, w.b, 1 - w.c));
                }
              }
              CLAIMS
            }
            """;

    private static final List<String> UNDERSTOOD =
            List.of(
                    "w.b",
                    "w().b()",
                    "w.twice()",
                    "w.self().b",
                    "List.of(1).stream().mapToInt(i -> w.b).sum()");

    private static final List<String> ESCAPING =
            List.of(
                    "bOf(w)",
                    "w.viaDefault()",
                    "new Box(w).w.b",
                    "List.of(w).getFirst().b",
                    "w.hashCode() / 31 % 31",
                    "w.toString().charAt(13) - '0'",
                    "toString().contains(\"b=4\") ? 4 : 0",
                    "w.equals(new World(0, 5, 0)) ? 5 : 0",
                    "(w.a > 0 ? w : w.self()).b",
                    "((Supplier<World>) () -> w).get().b",
                    "((IntSupplier) w::b).getAsInt()",
                    "Optional.of(this).orElseThrow().w.b");

    private record Search(Verdict verdict, long states, long evaluations) {
        static Search of(Instance instance, CacheSettings settings) {
            var tables = new Tables(instance, Optimizations.DIRECT);
            var claims = new ClaimMonitor(tables, settings);
            var report =
                    Explorer.explore(tables, claims, PLAN, new Control(), Progress.Listener.SILENT);
            return new Search(
                    report.verdict(),
                    report.census().distinct(),
                    Arrays.stream(claims.tuples()).sum());
        }
    }

    private static Model modelWith(String components, List<String> expressions) {
        var claims = new StringBuilder();
        for (int i = 0; i < expressions.size(); i++) {
            claims.append(
                    "record C%d(%s, Bounds bounds) implements Invariant {"
                            .formatted(i, components));
            claims.append(
                    "public boolean holds() { return bounds.allows(%s); } }%n"
                            .formatted(expressions.get(i)));
        }
        return Loader.compile(
                        List.of(new SourceFile("Reads.java", SOURCE.replace("CLAIMS", claims))))
                .model();
    }

    private static void assertCacheChangesOnlyCost(
            Model model, Optional<Set<String>> expectedReads) {
        var settings = CacheSettings.of(Optimizations.DIRECT).auditingEveryResult();
        var verdicts = new TreeSet<String>();
        for (var claim : model.claims()) {
            var world = claim.record().getRecordComponents()[0].getType();
            assertEquals(
                    expectedReads, ComponentReads.of(claim.record(), "holds", world), claim.name());
            for (int seed = 0; seed < 8; seed++) {
                var instance =
                        model.claiming(List.of(claim.name()))
                                .within(Map.of("seed", "" + seed), Optional.empty());
                var cached = Search.of(instance, settings);
                var plain = Search.of(instance, settings.withoutCache(ClaimCache.DIRECT_INPUTS));
                assertEquals(plain.verdict, cached.verdict);
                assertEquals(plain.states, cached.states);
                assertTrue(cached.evaluations < plain.evaluations, claim.name());
                verdicts.add(cached.verdict.label());
            }
        }
        assertEquals(Set.of("holds", "violated"), verdicts);
    }

    @Test
    void claimIsSkippedOnlyWhileTheComponentsThatItReadsAreUnchanged() {
        assertCacheChangesOnlyCost(modelWith("World w", UNDERSTOOD), Optional.of(Set.of("b")));
    }

    @Test
    void recordThatEscapesCountsAsReadInFull() {
        assertCacheChangesOnlyCost(modelWith("World w", ESCAPING), Optional.empty());
    }

    @Test
    void stepThatAlsoChangesAHostIsChecked() {
        assertCacheChangesOnlyCost(
                modelWith("World w, At<Node> node", List.of("w.b * node.state().n")),
                Optional.of(Set.of("b")));
    }
}

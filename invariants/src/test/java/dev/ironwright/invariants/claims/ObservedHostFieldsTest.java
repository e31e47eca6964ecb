package dev.ironwright.invariants.claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.RandomSearch;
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
import java.util.concurrent.ConcurrentLinkedQueue;

/// Compares random walks that narrow hosts to the fields that a claim reads with walks that do not.
@Tag("integration")
class ObservedHostFieldsTest {
    private static final int SEEDS = 6;
    private static final CacheSettings NARROWING =
            CacheSettings.forWalks(Optimizations.ON).auditingEveryResult();
    private static final CacheSettings PLAIN =
            CacheSettings.of(Optimizations.ON).withoutCache(ClaimCache.READ_TRACKING);

    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.function.*;
            public class Reads implements Protocol<Reads.Bounds> {
              record Bounds(@Default("0") int seed) {
                boolean allows(int n) { return seed % 2 == 0 || n != 3 + seed / 2; }
              }
              interface HasB { int b(); }
              record Node(int a, int b, List<Integer> c, Set<Integer> d) implements HasB {
                int twice() { return 2 * b; }
              }
              record Other(int b) {}
              record Note(int n) implements Message {}
              static Set<Integer> pair(int first) {
                return Collections.unmodifiableSet(new LinkedHashSet<>(List.of(first, 1 - first)));
              }
              static int bOf(At<Node> node) { return node.state().b; }
              static <T> T stateOf(At<T> host) { return host.state(); }
              public Setup setup(Bounds bounds) {
                return new Setup().over(Network.UNORDERED)
                    .hosts(Node.class, 2, _ -> Outcome.to(new Node(0, 0, List.of(), pair(0))))
                    .hosts(Other.class, 1, _ -> Outcome.to(new Other(0)));
              }
              record Count() implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) {
                  return oneOf(List.of(to(new Node(n.a + 1, n.b, n.c, pair(n.a % 2))),
                      to(new Node(n.a, (n.b + 1) % 7, n.c, n.d)),
                      to(new Node(n.a, n.b, List.of(n.a % 7), n.d))
                          .send(at.self(), new Note(n.a % 7))));
                }
              }
              record Take() implements Receive<Node, Note> {
                public Outcome<Node> step(Node n, Packet<Note> in, Local at) {
                  return to(new Node(n.a + 1, n.b, n.c, pair(n.a % 2)));
                }
              }
              CLAIMS
            }
            """;

    /// The bodies of methods that depend on `b`, and reach it in ways that the analysis follows.
    private static final List<String> UNDERSTOOD =
            List.of(
                    "return h.state().b;",
                    "return h().state().twice() / 2;",
                    "return bOf(h);",
                    "var node = h.state(); return node.b();",
                    "var node = h.state(); return List.of(1).stream().mapToInt(i -> node.b).sum();",
                    "Node n = null; int b = 0; for (int i = 0; i < 2; i++) {"
                            + " if (i > 0) b = n.b; n = h.state(); } return b;",
                    "return h.state().b + h.id().index() * 0;");

    private static final List<String> ESCAPING =
            List.of(
                    "return stateOf(h).b;",
                    "HasB node = h.state(); return node.b();",
                    "Object node = h.state(); return ((Node) node).b;",
                    "Supplier<Node> node = h::state; return node.get().b;",
                    "return Optional.of(h).map(At::state).orElseThrow().b;",
                    "return h instanceof At<Node>(var _, var node) ? node.hashCode() * 0 + node.b :"
                            + " 0;",
                    "var text = h.toString(); return text.charAt(text.indexOf(\"b=\") + 2) - '0';",
                    "Object n = null; int b = 0; for (int i = 0; i < 2; i++) {"
                            + " if (i > 0) b = ((HasB) n).b(); n = h.state(); } return b;",
                    "var nodes = new Node[] {h.state()}; return nodes[0].b;");

    private record Walks(WalkReport report, long evaluations) {
        static Walks of(Instance instance, int seed, CacheSettings settings) {
            var monitors = new ConcurrentLinkedQueue<ClaimMonitor>();
            var search =
                    new RandomSearch(
                            instance.model(),
                            () -> new Tables(instance),
                            tables -> {
                                var monitor = new ClaimMonitor(tables, settings);
                                monitors.add(monitor);
                                return monitor;
                            });
            var report =
                    search.run(
                            new RandomSearch.Options(seed, 400, WalkPlan.Choice.GUIDED),
                            Plan.DEFAULT.withWorkers(1).withDeadlock(false),
                            new Control(),
                            _ -> {});
            return new Walks(
                    report,
                    monitors.stream().flatMapToLong(it -> Arrays.stream(it.tuples())).sum());
        }
    }

    private static Model modelWith(String components, List<String> bodies) {
        var claims = new StringBuilder();
        for (int i = 0; i < bodies.size(); i++) {
            claims.append("record C%d(%s, Bounds bounds)".formatted(i, components));
            claims.append("implements Invariant { int read() { %s }".formatted(bodies.get(i)));
            claims.append("public boolean holds() { return bounds.allows(read()); } }");
        }
        var source = new SourceFile("Reads.java", SOURCE.replace("CLAIMS", claims));
        return Loader.compile(List.of(source)).model();
    }

    /// Asserts that the walks agree, and returns true if narrowing saved evaluations.
    private static boolean savesEvaluations(Model model) {
        var outcomes = new TreeSet<String>();
        long savedCount = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var instance = model.within(Map.of("seed", "" + seed), Optional.empty());
            var narrowing = Walks.of(instance, seed, NARROWING);
            var plain = Walks.of(instance, seed, PLAIN);
            assertEquals(plain.report.verdict(), narrowing.report.verdict());
            assertEquals(plain.report.lengths(), narrowing.report.lengths());
            assertEquals(plain.report.reach(), narrowing.report.reach());
            savedCount += plain.evaluations - narrowing.evaluations;
            outcomes.add(plain.report.verdict().label());
        }
        assertTrue(outcomes.size() > 1, "the claims had one result for all seeds: " + outcomes);
        return savedCount > 0;
    }

    private static void assertEachClaimReads(Model model, Optional<Set<String>> expectedReads) {
        var node =
                Arrays.stream(model.type().getDeclaredClasses())
                        .filter(it -> it.getSimpleName().equals("Node"))
                        .findFirst()
                        .orElseThrow();
        for (var claim : model.claims()) {
            var reads = ComponentReads.ofHostState(claim.record(), "holds", node);
            assertEquals(expectedReads, reads, claim.name());
            boolean saves = savesEvaluations(model.claiming(List.of(claim.name())));
            assertEquals(expectedReads.isPresent(), saves, claim.name());
        }
    }

    @Test
    void statesAreSharedOnlyIfTheyAgreeInTheFieldsThatAreRead() {
        assertEachClaimReads(modelWith("At<Node> h", UNDERSTOOD), Optional.of(Set.of("b")));
    }

    @Test
    void stateThatEscapesCountsAsReadInFull() {
        assertEachClaimReads(modelWith("At<Node> h", ESCAPING), Optional.empty());
    }

    @Test
    void collectionOfHostsHasTheirWholeStates() {
        var bodies = List.of("return h.state().b * 0 + all.states().mapToInt(Node::a).sum() / 2;");
        var _ = savesEvaluations(modelWith("At<Node> h, Hosts<Node> all", bodies));
    }

    /// Equal verdicts have equal messages, so the error shows the unread fields of the right state.
    @Test
    void errorShowsTheStateInWhichItOccurs() {
        var bodies =
                List.of(
                        "return 0 / (h.state().b == 0 && !bounds.allows(note.message().n) ? 0 :"
                                + " 1);");
        assertTrue(savesEvaluations(modelWith("At<Node> h, Packet<Note> note", bodies)));
    }

    @Test
    void equalSetsWithAnotherOrderAreKeptApart() {
        var bodies = List.of("return h.state().d.iterator().next() == 0 ? 0 : h.state().b;");
        var model = modelWith("At<Node> h", bodies);
        assertEachClaimReads(model, Optional.of(Set.of("b", "d")));
    }

    @Test
    void stepThatChangesOnlyUnreadFieldsStillChecksItsPackets() {
        var reads = Optional.of(Set.of("b"));
        var perPacket = List.of("return h.state().b > 0 ? note.message().n : 0;");
        assertEachClaimReads(modelWith("At<Node> h, Packet<Note> note", perPacket), reads);
        var perSet = List.of("return h.state().b > 0 ? notes.size() : 0;");
        assertEachClaimReads(modelWith("At<Node> h, Packets<Note> notes", perSet), reads);
    }

    @Test
    void fieldsOfAnotherRoleAreKeptApart() {
        var bodies = List.of("return h.state().a + other.state().b;");
        var model = modelWith("At<Node> h, At<Other> other", bodies);
        assertEachClaimReads(model, Optional.of(Set.of("a")));
    }

    @Test
    void invariantsThatReadDifferentFieldsAreAllChecked() {
        var bodies =
                List.of(
                        "return h.state().a / 3;",
                        "return h.state().b;",
                        "return h.state().c.isEmpty() ? 0 : h.state().c.getFirst();",
                        "return stateOf(h).b - 1;");
        assertTrue(savesEvaluations(modelWith("At<Node> h", bodies)));
    }
}

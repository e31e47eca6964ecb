package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.equivalence.SymmetryScan;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests the scan that establishes a symmetry, and the verdicts that depend on it.
@Tag("integration")
class SymmetryScanTest {

    private static final Plan REDUCED = Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON).withWorkers(1);

    /// Each probe is an action that stores a number. The bounds enable one of them.
    private static final String PROBES =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import com.google.common.collect.*;
            import java.util.*;
            import java.util.function.*;
            import java.util.stream.*;

            public class Probes implements Protocol<Probes.Bounds> {
                record Bounds(@Default("0") int probe) {
                    List<Integer> levels() { return List.of(1, 2); }
                    HostId boss() { return HostId.of(Node.class, 0); }
                }
                enum Colour { RED, GREEN }
                record Node(int level) {}
                record Log(List<HostId> queue, Set<HostId> seen, Colour colour, long result) {}
                record Kept(List<Integer> list, Set<Integer> set) {}
                static final HostId FIRST = HostId.of(Node.class, 0);
                static <T> T first(Iterable<T> all) { return all.iterator().next(); }
                static <T> long count(Set<T> set, Predicate<T> test) {
                    return set.stream().filter(test).count();
                }
                static int bit(boolean condition) { return condition ? 1 : 0; }
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Node.class, 3, _ -> Outcome.to(new Node(0)))
                            .shared(new Log(List.of(), Set.of(), Colour.RED, -1),
                                    new Log(List.of(), Set.of(), Colour.GREEN, -1))
                            .symmetric(Node.class).symmetric(List.of(Colour.values())).mayStop();
                }
                record Join(int level) implements HostSharedAction<Node, Log> {
                    public Outcome<Node> step(Node self, Log log, Local at) {
                        if (self.level > 0 || log.result >= 0) return skip("is done: " + at.self());
                        return to(new Node(level)).write(new Log(
                                append(log.queue, at.self()), plus(log.seen, at.self()), log.colour, -1));
                    }
                }
                $PROBES
            }
            """;

    private static final String PROBE =
            """
            record Probe$NUMBER(Bounds bounds) implements ReadHosts<Log, Node> {
                public Outcome<Log> step(Log log, Hosts<Node> hosts) {
                    if (bounds.probe != $NUMBER || log.queue.size() < 2) return skip("waits");
                    return to(new Log(log.queue, log.seen, log.colour, Math.abs((long) compute(log, hosts))));
                }
                long compute(Log log, Hosts<Node> hosts) { var me = log.queue.getFirst(); $BODY; }
            }
            """;

    private static final List<String> SYMMETRIC =
            List.of(
                    "hosts.states().mapToInt(Node::level).max().orElse(0)",
                    "hosts.state(log.queue.get(1)).level",
                    "bit(hosts.stream().anyMatch(it -> it.state().level > 1 && it.id() != me))",
                    "count(log.seen, it -> !it.equals(me))",
                    "var s = new HashSet<HostId>(); s.addAll(log.seen); s.remove(me); return"
                            + " s.size()",
                    "int n = 0; for (var id : log.queue) n = 3 * n + hosts.state(id).level; return"
                            + " n",
                    "map(log.seen, hosts::state).size()",
                    "log.queue.stream().map(hosts::state).map(Node::level).sorted(Comparator.comparingInt(n"
                        + " -> -n)).findFirst().get()");

    private static final List<String> ASYMMETRIC =
            List.of(
                    "me.index()",
                    "me.hashCode() & 1",
                    "Objects.hash(log.queue) & 7",
                    "(\"\" + me).charAt(4)",
                    "new StringBuilder().append(log.queue).charAt(5)",
                    "\"%s\".formatted(me).charAt(4)",
                    "bit(me.compareTo(log.queue.get(1)) < 0)",
                    "bit(me.equals(FIRST))",
                    "bit(me.equals(bounds.boss()))",
                    "bit(me.equals(new HostId(\"node\", 1)))",
                    "bit(me instanceof HostId(var _, int i) && i == 0)",
                    "bit(me.equals(first(log.seen)))",
                    "bit(me.equals(Collections.min(log.queue)))",
                    "bit(me.equals(new TreeSet<>(log.queue).first()))",
                    "bit(me.equals(log.queue.stream().sorted().findFirst().get()))",
                    "bit(me.equals(log.queue.stream().min(Comparator.naturalOrder()).get()))",
                    "bit(me.equals(log.queue.stream().min(Comparator.comparing(it -> it)).get()))",
                    "Stream.of(0, 1).min(Comparator.comparing(log.queue::get)).get()",
                    "bit(me.equals(hosts.stream().max(Comparator.comparingInt(it ->"
                            + " it.state().level)).get().id()))",
                    "bit(List.copyOf(log.seen).equals(log.queue))",
                    "bit(subsets(log.queue).get(1).contains(me))",
                    "hosts.all().getLast().state().level",
                    "int n = 0; for (var it : hosts) n = 3 * n + it.state().level; return n",
                    "int[] n = {0}; var _ = hosts.states().filter(it -> (n[0] = 3 * n[0] +"
                            + " it.level) > 0).toList(); return n[0]",
                    "var l = new ArrayList<HostId>(); l.addAll(log.seen); return l.indexOf(me)",
                    "var l = new ArrayList<Object>(); hosts.forEach(it -> l.add(it.id())); return"
                            + " l.indexOf(me)",
                    "var l = new ArrayList<HostId>(); l.add(me); return l.hashCode() & 1",
                    "new Kept(hosts.states().map(Node::level).toList(), Set.of()).list.get(0)",
                    "first(new Kept(List.of(),"
                        + " ImmutableSet.copyOf(hosts.states().map(Node::level).toList())).set)",
                    "first(ImmutableSet.<Integer>builder().add(9).addAll(hosts.states().map(Node::level).toList()).build().asList().reversed())",
                    "log.colour.ordinal()",
                    "bit(log.colour == Colour.RED)",
                    "bit(log.colour == Colour.valueOf(\"RED\"))",
                    "switch (log.colour) { case RED -> 1; case GREEN -> 2; }",
                    "bit(hosts.states().anyMatch(it -> it.level > 0 || log.queue.get(2) == me))");

    private static Model compile(List<String> expressions) {
        var probes =
                IntStream.range(0, expressions.size())
                        .mapToObj(i -> {
                            var text = expressions.get(i);
                            return PROBE.replace("$NUMBER", "" + i)
                                    .replace(
                                            "$BODY",
                                            text.contains("; return ") ? text : "return " + text);
                        })
                        .collect(Collectors.joining());
        return compile("Probes", PROBES.replace("$PROBES", probes));
    }

    private static Model compile(String name, String source) {
        return Loader.compile(List.of(new SourceFile(name + ".java", source))).model();
    }

    private static Instance within(Model model, String bound, int value) {
        return model.within(Map.of(bound, "" + value), Optional.empty());
    }

    private static List<Optional<String>> obstacles(Model model, int probeCount) {
        var scan = new SymmetryScan(within(model, "probe", 0), Map.of());
        return IntStream.range(0, probeCount)
                .mapToObj(i ->
                        model.actions().stream()
                                .filter(it -> it.name().equals("Probe" + i))
                                .findFirst()
                                .orElseThrow())
                .map(action -> scan.findObstacle(action.record()))
                .toList();
    }

    /// Compares every step with all of its permutations.
    private static boolean passesCompleteVerification(Model model, int probe) {
        var report =
                check(
                        within(model, "probe", probe),
                        REDUCED.withOptimizations(Optimizations.TABLES));
        if (report.verdict() instanceof Verdict.Failed(var mistake, var _)) {
            assertTrue(
                    mistake.kind() == Mistake.Kind.NOT_SYMMETRIC
                            || mistake.what().contains("IndexOutOfBounds"),
                    mistake::what);
            return false;
        }
        assertTrue(
                report.symmetry().why().contains("all of their permutations"),
                report.symmetry()::why);
        return true;
    }

    private static Report check(Instance instance, Plan plan) {
        return Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
    }

    @Tag("extended")
    @Test
    void symmetricIdiomsAreEstablished() {
        var model = compile(SYMMETRIC);
        var obstacles = obstacles(model, SYMMETRIC.size());
        assertAll(
                IntStream.range(0, SYMMETRIC.size())
                        .mapToObj(i ->
                                () -> {
                                    assertEquals(
                                            Optional.empty(), obstacles.get(i), SYMMETRIC.get(i));
                                    assertTrue(
                                            passesCompleteVerification(model, i), SYMMETRIC.get(i));
                                }));
    }

    @Test
    void everyWayToDistinguishHostsOrValuesIsAnObstacle() {
        var model = compile(ASYMMETRIC);
        var obstacles = obstacles(model, ASYMMETRIC.size());
        assertAll(
                IntStream.range(0, ASYMMETRIC.size())
                        .mapToObj(i ->
                                () -> {
                                    assertTrue(
                                            obstacles.get(i).isPresent(),
                                            "established: " + ASYMMETRIC.get(i));
                                    assertFalse(
                                            passesCompleteVerification(model, i),
                                            "symmetric: " + ASYMMETRIC.get(i));
                                }));
    }

    @Test
    void fewRandomPipelinesThatAreEstablishedPassCompleteVerification() {
        var _ = verifyEstablishedPipelines(20);
    }

    @Tag("extended")
    @Test
    void randomPipelinesThatAreEstablishedPassCompleteVerification() {
        int established = verifyEstablishedPipelines(80);
        assertTrue(established > 5 && established < 80);
    }

    /// Returns how many of the pipelines the scan has established as symmetric.
    private int verifyEstablishedPipelines(int count) {
        var random = Seeds.random(1);
        var pipelines = Stream.generate(() -> pipeline(random)).limit(count).toList();
        var model = compile(pipelines);
        var obstacles = obstacles(model, pipelines.size());
        var established =
                IntStream.range(0, pipelines.size())
                        .filter(i -> obstacles.get(i).isEmpty())
                        .toArray();
        for (int i : established) {
            assertTrue(passesCompleteVerification(model, i), pipelines.get(i));
        }
        return established.length;
    }

    private static String pipeline(Random random) {
        var text =
                pick(
                        random,
                        "log.queue.stream()",
                        "log.seen.stream()",
                        "hosts.stream().map(At::id)");
        for (int stages = random.nextInt(3); stages > 0; stages--) {
            text =
                    pick(
                                    random,
                                    "$.filter(it -> !it.equals(me))",
                                    "$.distinct()",
                                    "$.skip(1)",
                                    "$.limit(2)",
                                    "$.sorted()",
                                    "$.flatMap(it -> minus(log.seen, it).stream())",
                                    "Stream.concat($, Stream.of(me))",
                                    "$.collect(Collectors.toSet()).stream()",
                                    "$.toList().reversed().stream()",
                                    "new LinkedHashSet<>($.toList()).stream()",
                                    "ImmutableList.copyOf($.toList()).stream()",
                                    "Set.copyOf($.toList()).stream()",
                                    "mapOf($.toList(), it -> it).values().stream()")
                            .replace("$", text);
        }
        return pick(
                        random,
                        "$.count()",
                        "bit($.allMatch(me::equals))",
                        "$.toList().indexOf(me)",
                        "bit($.findFirst().equals(Optional.of(me)))",
                        "$.mapToInt(it -> hosts.state(it).level).sum()",
                        "$.mapToInt(it -> hosts.state(it).level).reduce(0, (a, b) -> 3 * a + b)",
                        "bit($.toList().equals(log.queue))",
                        "bit($.collect(Collectors.toSet()).equals(log.seen))")
                .replace("$", text);
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /// A refinement that lists the hosts by index. Its verification follows few permutations.
    private static final String LADDER =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Ladder implements Protocol<Ladder.Bounds> {
                record Bounds(@Default("7") int hosts) {
                    List<Integer> places() { return range(0, hosts - 1); }
                }
                record Climber(int rung) {}
                record Rungs(List<Integer> all) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Climber.class, bounds.hosts, _ -> Outcome.to(new Climber(0)))
                            .symmetric(Climber.class).mayStop();
                }
                record Climb() implements HostAction<Climber> {
                    public Outcome<Climber> step(Climber self, Local at) {
                        return self.rung < 2 ? to(new Climber(self.rung + 1)) : skip("is up");
                    }
                }
                record Refines(Hosts<Climber> hosts, Bounds bounds) implements Refinement<Rungs> {
                    public Specified specification() { return new Steps().within(bounds); }
                    public Rungs abstraction() { return new Rungs(hosts.states().map(Climber::rung).toList()); }
                }
            }
            class Steps implements Specification<Ladder.Bounds> {
                public Setup setup(Ladder.Bounds bounds) {
                    return new Setup().shared(new Ladder.Rungs(Collections.nCopies(bounds.hosts(), 0)));
                }
                record Raise(int place) implements SharedAction<Ladder.Rungs> {
                    public Outcome<Ladder.Rungs> step(Ladder.Rungs rungs) {
                        var all = rungs.all();
                        if ($GUARD) return skip("may not");
                        return to(new Ladder.Rungs(replace(all, place, all.get(place) + 1)));
                    }
                }
            }
            """;

    private static Instance ladder(String guard) {
        return within(compile("Ladder", LADDER.replace("$GUARD", guard)), "hosts", 7);
    }

    @ParameterizedTest
    @CsvSource({
        "all.contains(9) || all.get(place) > 5, true",
        "place == 3 && all.contains(9), false",
        "all.get(0) > 5, false",
        "all.indexOf(9) > 0, false"
    })
    void specificationMustTreatPositionsAlike(String guard, boolean isEstablished) {
        var report = check(ladder(guard), REDUCED.withOptimizations(Optimizations.TABLES));
        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(36, report.census().distinct());
        assertEquals(!isEstablished, report.symmetry().sampled(), report.symmetry()::why);
    }

    /// The specification forbids one step of the 10,206, which the sample does not reach.
    @Test
    void automaticModeRepeatsASampledSearchWithoutTheReduction() {
        var instance = ladder("place == 3 && all.equals(List.of(2, 0, 1, 1, 2, 0, 2))");
        var plan = REDUCED.withOptimizations(Optimizations.TABLES);
        var reduced = check(instance, plan);
        assertEquals(new Verdict.Holds(), reduced.verdict());
        assertTrue(reduced.symmetry().sampled());

        var automatic =
                check(
                        instance,
                        plan.withSymmetry(Plan.Symmetry.AUTO)
                                .withPartialOrder(Plan.PartialOrder.OFF)
                                .withMany(10));
        assertInstanceOf(Verdict.Violated.class, automatic.verdict());
        assertFalse(automatic.symmetry().reduced());
    }

    @Test
    void resumedSearchDoesNotTrustTheEarlierVerificationOfClaims(@TempDir Path folder) {
        var claim =
                """
                record Named(At<Node> node) implements Invariant {
                    public boolean holds() { return node.id().index() < 9; }
                }
                """;
        var instance = within(compile("Probes", PROBES.replace("$PROBES", claim)), "probe", 0);
        var plan = REDUCED.withOptimizations(Optimizations.TABLES);
        var first = check(instance, saving(plan, folder, Checkpoints.Origin.ANEW).withMaxDepth(2));
        assertFalse(first.symmetry().sampled(), first.symmetry()::why);

        var resumed = check(instance, saving(plan, folder, Checkpoints.Origin.SAVED));
        assertEquals(new Verdict.Holds(), resumed.verdict());
        assertTrue(resumed.symmetry().sampled(), resumed.symmetry()::why);
    }

    private static Plan saving(Plan plan, Path folder, Checkpoints.Origin origin) {
        var storage = plan.storage();
        var checkpoints = new Checkpoints(folder, Duration.ofMinutes(5), origin, List.of());
        return plan.withStorage(
                new Storage(
                        storage.identity(),
                        storage.memory(),
                        storage.room(),
                        Optional.of(checkpoints)));
    }
}

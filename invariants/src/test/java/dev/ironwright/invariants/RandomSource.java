package dev.ironwright.invariants;

import static dev.ironwright.invariants.RandomExpressions.lines;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.Network;

import java.util.List;
import java.util.SplittableRandom;

/// Generates the source text of a finite model named `Generated`, in varied Java styles.
final class RandomSource {
    private static final String DECLARATIONS =
            """
            import com.google.common.collect.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.function.*;
            import java.util.stream.*;

            public class Generated implements Protocol<Generated.Bounds> {
            record Bounds() {}
            enum Phase { IDLE, BUSY, DONE }
            sealed interface Command extends Message { default int weight() { return 2; } }
            record Put(int weight) implements Command {}
            record Clear() implements Command {}
            record Vote(int term) implements Comparable<Vote> {
                static final Vote NONE = new Vote(0), GIVEN = new Vote(1);
                public int compareTo(Vote other) { return term - other.term; }
            }
            record Pair<A, B>(A first, B second) {
                Pair<B, A> swap() { return new Pair<>(second, first); }
            }
            abstract static class Scale { abstract int apply(int x); }
            static final class Twice extends Scale { int apply(int x) { return 2 * x; } }
            static final class Half extends Scale { int apply(int x) { return x / 2; } }
            static int get(IntSupplier code) { return code.getAsInt(); }
            static <T extends Comparable<T>> T larger(T a, T b) { return a.compareTo(b) < 0 ? b : a; }
            """;

    /// A field's type, its value for the list `all`, and its elements.
    private static final List<String> COLLECTIONS =
            lines(
                    """
                    List<Integer> | List.copyOf(all) | n.seen
                    Set<Integer> | Set.copyOf(all) | n.seen
                    Set<Integer> | all.stream().collect(Collectors.toUnmodifiableSet()) | n.seen
                    Set<Integer> | Collections.unmodifiableSet(new HashSet<>(all)) | n.seen
                    SortedSet<Integer> | Collections.unmodifiableSortedSet(new TreeSet<>(all)) | n.seen
                    ImmutableList<Integer> | ImmutableList.sortedCopyOf(all) | n.seen
                    ImmutableSet<Integer> | ImmutableSet.copyOf(new TreeSet<>(all)) | n.seen
                    ImmutableSortedSet<Integer> | ImmutableSortedSet.copyOf(all) | n.seen
                    Set<Put> | Set.copyOf(Lists.transform(all, Put::new)) | n.seen.stream().map(Put::weight).toList()
                    Map<Phase, Integer> | Map.copyOf(all.stream().collect(Collectors.toMap(i -> Phase.values()[i], i -> i, Math::max))) | n.seen.values()
                    ImmutableMap<Integer, Put> | Maps.toMap(new TreeSet<>(all), Put::new) | n.seen.keySet()
                    Optional<Integer> | all.stream().max(Comparator.naturalOrder()) | n.seen.stream().toList()
                    """);

    private static final List<String> NODE_BODIES =
            List.of(
                    "",
                    "public int level() { return Math.max(0, level); }",
                    "Node { Objects.requireNonNull(vote); assert count >= 0; }",
                    "Node { level = Math.min(level, 0); }");

    private static final String NEXT =
            """
            new Node(self.count + 1, Math.floorMod(#I + x, 3) - 1,
                Phase.values()[Math.floorMod(#I, 3)], #B ? Vote.GIVEN : self.vote, #C,
                #B ? self.seen : collect(Stream.concat(values(self).stream(), Stream.of(x)).toList()))
            """;

    private static final List<String> OUTCOMES =
            lines(
                    """
                    return to(next);
                    return self.count > 0 && #B ? skip("guard") : to(next);
                    return self.count == 0 ? to(next).send(at.next(), #C) : to(next);
                    var move = to(next); for (var host : at.hosts()) { if (self.count == 1 && host.index() == x && #B) move = move.send(host, #C); } return move;
                    return oneOf(Stream.of(self, next).map(Outcome::to).toList());
                    """);

    /// Each is false only in late states, so that the caches are in use by then.
    private static final List<String> CLAIMS =
            lines(
                    """
                    (At<Node> x, At<Node> y) implements Invariant { public boolean holds() { Node a = x.state(), b = y.state(); return x.equals(y) || #B || a.count + b.count < 2 * LAST || #B; } }
                    (Hosts<Node> all) implements Invariant { public boolean holds() { return all.states().anyMatch(a -> a.count < LAST - 1 || all.states().anyMatch(b -> #B || #B)); } }
                    (Hosts<Node> all) implements Invariant { public boolean holds() { for (var each : all.all()) { Node a = each.state(), b = a; if (#B || a.count < LAST) return true; } return false; } }
                    (Packet<Command> p, At<Node> x, At<Node> y) implements Invariant { public boolean holds() { Node a = x.state(), b = y.state(); return x.equals(y) || a.count + b.count < 2 * LAST || p.message().weight() != #I || #B; } }
                    (Change<Node> c, Hosts<Node> all) implements StepInvariant { public boolean holds() { Node a = c.before(), b = c.after(); return a.equals(b) || #B || all.states().anyMatch(n -> n.count < LAST) || #B; } }
                    (At<Node> x, At<Node> y) implements Reachable { public boolean holds() { Node a = x.state(), b = y.state(); return a.count == LAST && #B; } }
                    """);

    private final SplittableRandom random;
    private final RandomExpressions expressions;
    private final StringBuilder text = new StringBuilder(DECLARATIONS);

    private RandomSource(long seed) {
        random = new SplittableRandom(seed);
        expressions = new RandomExpressions(random);
    }

    static String of(long seed) {
        var source = new RandomSource(seed);
        source.state();
        source.actions();
        source.claims();
        return source.text + "}\n";
    }

    private void state() {
        var collection = Splitter.on(" | ").splitToList(expressions.pick(COLLECTIONS));
        int hosts = 2 + random.nextInt(2);
        text.append(
                """
                static final int LAST = %5$d;
                record Node(int count, int level, Phase phase, Vote vote, Command last, %1$s seen) { %4$s }
                static %1$s collect(List<Integer> all) { return %2$s; }
                static Collection<Integer> values(Node n) { return %3$s; }
                public Setup setup(Bounds bounds) {
                    var first = new Node(0, 0, Phase.IDLE, Vote.NONE, new Clear(), collect(List.of()));
                    return new Setup().hosts(Node.class, %6$d, at -> Outcome.to(first)).over(Network.%7$s);
                }
                """
                        .formatted(
                                collection.get(0),
                                collection.get(1),
                                collection.get(2),
                                expressions.pick(NODE_BODIES),
                                5 - hosts,
                                hosts,
                                expressions.pick(List.of(Network.values())).name()));
    }

    private void actions() {
        action("Choose(boolean high) implements HostAction<Node>", "", "high ? 2 : 0");
        action("Work() implements HostAction<Node>", "", "1");
        action(
                "Take() implements Receive<Node, Command>",
                "Packet<Command> in,",
                "in.message().weight()");
    }

    private void action(String header, String parameter, String input) {
        var template =
                """
                record %s {
                    public Outcome<Node> step(Node self, %s Local at) {
                        if (self.count == LAST) return skip("done");
                        int x = %s;
                        var next = %s;
                        %s
                    }
                }
                """
                        .formatted(header, parameter, input, NEXT, expressions.pick(OUTCOMES));
        text.append(expressions.fill(template, "self"));
    }

    private void claims() {
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            text.append(
                    "record Claim"
                            + i
                            + expressions.fill(expressions.pick(CLAIMS), "a", "b")
                            + "\n");
        }
        if (random.nextInt(5) > 0) {
            text.append(
                    "record End() implements Final { public boolean holds() { return true; } }\n");
        }
    }
}

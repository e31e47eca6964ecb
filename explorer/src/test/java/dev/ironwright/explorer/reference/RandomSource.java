package dev.ironwright.explorer.reference;

import static dev.ironwright.explorer.reference.RandomExpressions.lines;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.Network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Generates the source text of a finite model named `Generated`, in varied Java styles.
///
/// A model with [idioms][Idiom] also has a reference text, in which plain Java states what the
/// checker must compute: `==` is `equals`, an enum is hashed by name, and collections in different
/// orders are unequal. The reference explorer thus needs no analysis or instrumentation. In a
/// template, `[[model~reference]]` gives both texts.
public final class RandomSource {
    private static final Pattern ALTERNATIVES = Pattern.compile("\\[\\[(.*?)~(.*?)]]");

    private static final String DECLARATIONS =
            """
            import static dev.ironwright.protocols.Values.*;
            import com.google.common.collect.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.function.*;
            import java.util.stream.*;

            public class Generated implements Protocol<Generated.Bounds> {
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

    /// Each line has a collection type, an expression that builds it from the list `all`, and
    /// an expression for its elements.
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

    private static final List<String> COLLECTIONS_FROM_VALUES_CLASS =
            lines(
                    """
                    Set<Integer> | union(Set.of(), all) | n.seen
                    Set<Put> | map(union(Set.<Integer>of(), all), Put::new) | map(n.seen, Put::weight)
                    Map<Integer, Put> | Values.mapOf(all, Put::new) | n.seen.keySet()
                    """);

    private static final List<String> NODE_BODIES =
            List.of(
                    "",
                    "public int level() { return Math.max(0, level); }",
                    "Node { Objects.requireNonNull(vote); assert count >= 0; }",
                    "Node { level = Math.min(level, 0); }");

    /// Statements that fill the list `initial` in `setup`.
    private static final List<String> FILLERS =
            List.of(
                    "initial.add(1);",
                    "for (int i = 0; i < 2; i++) initial.add(i);",
                    "Collections.addAll(initial, 2, 0);",
                    "var alias = initial; List.of(1).forEach(alias::add);");

    private static final String NEXT =
            """
            new Node(self.count + 1, Math.floorMod(#I + x#T, 3) - 1,
                Phase.values()[Math.floorMod(#I, 3)], #B ? Vote.GIVEN : self.vote, #C,
                #B ? self.seen : collect(Stream.concat(values(self).stream(), Stream.of(x)).toList())#Q)
            """;

    /// The same state as [#NEXT], built by `Copyable.with`.
    private static final String NEXT_BY_COPYING =
            """
            [[self.with(Node::count, ~new Node(]]self.count + 1
                [[).with(Node::level, ~, ]]Math.floorMod(#I + x#T, 3) - 1
                [[).with(Node::phase, ~, ]]Phase.values()[Math.floorMod(#I, 3)]
                [[).with(Node::vote, ~, ]]#B ? Vote.GIVEN : self.vote
                [[).with(Node::last, ~, ]]#C
                [[).with(Node::seen, ~, ]]#B ? self.seen : collect(Stream.concat(values(self).stream(), Stream.of(x)).toList())[[~#Q]])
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

    /// Claim templates. Each is false only in deep states, when the caches are in use.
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

    /// A claim that reads the terms of the idioms, so that they reach the claim caches.
    private static final String IDIOM_CLAIM =
            """
            record Weighs(At<Node> x, At<Node> y) implements Invariant {
                public boolean holds() {
                    Node a = x.state(), b = y.state();
                    return x.equals(y) || a.count + b.count < 2 * LAST || (0#T) % 4 != #K || #B || #B;
                }
            }
            """;

    /// Leads to two states, or sends two messages, that differ only in the order of a backlog.
    private static final String ENQUEUE =
            """
            record Enqueue(boolean reversed) implements HostAction<Node> {
                public Outcome<Node> step(Node self, Local at) {
                    if (self.count > 0 || at.index() > 0) return skip("does not enqueue");
                    return %s;
                }
            }
            static Node adopt(Node self, Backlog backlog) {
                return new Node(self.count + 1, self.level, self.phase, self.vote, self.last, self.seen, backlog);
            }
            """;

    private static final String ADOPT =
            """
            record Forward(Backlog backlog) implements Message {}
            record Adopt() implements Receive<Node, Forward> {
                public Outcome<Node> step(Node self, Packet<Forward> in, Local at) {
                    return self.count == LAST ? skip("done") : to(adopt(self, in.message().backlog()));
                }
            }
            """;

    /// A generated model.
    ///
    /// @param text the source for the checker and the code generator
    /// @param referenceText the source for plain `javac` and the reference explorer
    public record Sample(long seed, Set<Idiom> idioms, String text, String referenceText) {
        /// Returns true if the hosts share no state, so that code can be generated.
        public boolean usesOnlyMessages() {
            return idioms.stream().noneMatch(Idiom::sharesState);
        }
    }

    private final SplittableRandom random;
    private final RandomExpressions expressions;
    private final Set<Idiom> idioms;
    private final List<String> collections = new ArrayList<>(COLLECTIONS);
    private final boolean hasBacklog;
    private boolean usesWith;
    private final StringBuilder text = new StringBuilder(DECLARATIONS);

    private RandomSource(SplittableRandom random, Set<Idiom> idioms) {
        this.random = random;
        this.idioms = idioms;
        expressions = new RandomExpressions(random, idioms.isEmpty() ? 2 : 1);
        hasBacklog = idioms.stream().anyMatch(Idiom::observesOrder);
        if (!idioms.isEmpty()) {
            collections.addAll(COLLECTIONS_FROM_VALUES_CLASS);
            expressions.includeValuesClass();
        }
    }

    /// Returns a model without idioms, whose own text is fit for the reference explorer.
    public static String of(long seed) {
        return new RandomSource(new SplittableRandom(seed), Set.of()).generate(seed).text();
    }

    /// Returns a smaller model with several idioms, which may also call `Values`. Consecutive
    /// seeds cover all idioms.
    public static Sample withIdioms(long seed) {
        var random = new SplittableRandom(seed);
        var all = Idiom.values();
        var idioms = EnumSet.of(all[Math.floorMod(seed, all.length)]);
        var orderIdioms = Arrays.stream(all).filter(Idiom::observesOrder).toList();
        if (idioms.stream().noneMatch(Idiom::observesOrder)
                && (idioms.contains(Idiom.BACKLOG_IN_MESSAGE) || random.nextInt(3) == 0)) {
            idioms.add(orderIdioms.get(random.nextInt(orderIdioms.size())));
        }
        for (var idiom : all) {
            if (!idiom.observesOrder() && random.nextInt(idiom.sharesState() ? 10 : 5) == 0) {
                idioms.add(idiom);
            }
        }
        if (idioms.stream().noneMatch(Idiom::observesOrder)) {
            idioms.remove(Idiom.BACKLOG_IN_MESSAGE);
        }
        return new RandomSource(random, idioms).generate(seed);
    }

    private Sample generate(long seed) {
        usesWith = Long.bitCount(seed) % 2 == 0;
        state();
        actions();
        claims();
        idioms.forEach(idiom -> append(idiom.declarations + "\n", "a"));
        if (!idioms.isEmpty()) {
            append(IDIOM_CLAIM, "a", "b");
        }
        var alternatives = ALTERNATIVES.matcher(text + "}\n");
        return new Sample(
                seed, idioms, alternatives.replaceAll("$1"), alternatives.replaceAll("$2"));
    }

    /// Fills in a template and appends it to the generated source code. `#T` is replaced with
    /// one `+ term` for each selected code idiom that defines a term. `#Q` is replaced with
    /// the argument `, self.backlog` if the generated model has that field.
    private void append(String template, String... nodes) {
        var terms =
                idioms.stream()
                        .filter(idiom -> !idiom.term.isEmpty())
                        .map(idiom -> " + " + idiom.term)
                        .collect(Collectors.joining());
        text.append(
                expressions.fill(
                        template.replace("#T", terms)
                                .replace("#Q", hasBacklog ? ", self.backlog" : ""),
                        nodes));
    }

    private void state() {
        var collection = Splitter.on(" | ").splitToList(expressions.pick(collections));
        int hosts = idioms.isEmpty() ? 2 + random.nextInt(2) : 2;
        text.append(
                """
                static final int LAST = %5$d;
                record Node(int count, int level, Phase phase, Vote vote, Command last, %1$s seen%6$s)%8$s { %4$s }
                static %1$s collect(List<Integer> all) { return %2$s; }
                static Collection<Integer> values(Node n) { return %3$s; }
                [[~static List<?> unordered(Node n) { return List.of(n.count, n.level, n.phase, n.vote, n.last, n.seen%7$s); }]]
                """
                        .formatted(
                                collection.get(0),
                                collection.get(1),
                                collection.get(2),
                                expressions.pick(NODE_BODIES),
                                idioms.isEmpty() || random.nextInt(8) == 0 ? 5 - hosts : 2,
                                hasBacklog ? ", Backlog backlog" : "",
                                hasBacklog ? ", n.backlog.items" : "",
                                usesWith ? " implements Copyable<Node>" : ""));
        setup(
                hosts,
                expressions
                        .pick(
                                List.copyOf(
                                        EnumSet.range(
                                                Network.UNORDERED_DUPLICATING,
                                                Network.ORDERED_LOSSY)))
                        .name());
    }

    private void setup(int hosts, String network) {
        boolean networkIsBound = idioms.contains(Idiom.NETWORK_BOUND);
        text.append(
                """
                record Bounds(%s) {}
                public Setup setup(Bounds bounds) {
                    var initial = %s
                    var first = new Node(0, 0, Phase.IDLE, Vote.NONE, new Clear(), collect(initial)%s);
                    return new Setup()%s.hosts(Node.class, %d, at -> Outcome.to(first)).over(%s);
                }
                """
                        .formatted(
                                networkIsBound
                                        ? "@Default(\"" + network + "\") Network network"
                                        : "",
                                idioms.contains(Idiom.SETUP_FILLS_COLLECTION)
                                        ? "new ArrayList<Integer>(); " + expressions.pick(FILLERS)
                                        : "List.<Integer>of();",
                                hasBacklog ? ", Backlog.of(false)" : "",
                                idioms.contains(Idiom.SHARED_ENUM) ? ".shared(Switch.OFF)" : "",
                                hosts,
                                networkIsBound ? "bounds.network()" : "Network." + network));
    }

    private void actions() {
        action("Choose(boolean high) implements HostAction<Node>", "", "high ? 2 : 0");
        if (!hasBacklog) {
            action("Work() implements HostAction<Node>", "", "1");
        }
        action(
                "Take() implements Receive<Node, Command>",
                "Packet<Command> in,",
                "in.message().weight()");
        if (idioms.contains(Idiom.BACKLOG_IN_MESSAGE)) {
            text.append(ADOPT)
                    .append(
                            ENQUEUE.formatted(
                                    "to(adopt(self, self.backlog)).send(at.next(), new"
                                            + " Forward(Backlog.of(reversed)))"));
        } else if (hasBacklog) {
            text.append(ENQUEUE.formatted("to(adopt(self, Backlog.of(reversed)))"));
        }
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
                        .formatted(
                                header,
                                parameter,
                                input,
                                usesWith ? NEXT_BY_COPYING : NEXT,
                                expressions.pick(OUTCOMES));
        append(template, "self");
    }

    private void claims() {
        for (int i = idioms.isEmpty() ? 1 + random.nextInt(3) : random.nextInt(2); i > 0; i--) {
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

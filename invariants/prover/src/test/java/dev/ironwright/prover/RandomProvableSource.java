package dev.ironwright.prover;

import dev.ironwright.protocols.Network;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Generates models in the prover's subset, with many candidate lemmas and no exceptions.
///
/// Some actions are enabled only if the bound `key` is [#UNSAMPLED_KEY]. Validation never takes
/// them, so only the translation and the solver can reject the lemmas that they break. All
/// contracts are true, so the lemmas that assume them must hold too.
final class RandomProvableSource {
    static final int UNSAMPLED_KEY = 1000;
    static final int LEMMA_COUNT = 12;

    private static final int MAX_DEPTH = 2;
    private static final Pattern PLACEHOLDER = Pattern.compile("#(\\w)");

    /// The solver is slow to give up on these, so only every eighth model has them.
    private static final Pattern AGGREGATE = Pattern.compile("count\\(|senders.size|indexOf");

    /// The expressions over the node `n`, by placeholder.
    private static final Map<String, List<String>> EXPRESSIONS =
            Map.of(
                    "K",
                    List.of("-1", "0", "1", "2"),
                    "I",
                    lines(
                            """
                            n.level
                            n.level + 1
                            (int) (n.clock % 3)
                            n.marks.getOrDefault(#K, #K)
                            (n.marks.get(#K) instanceof Integer ? 1 : #K)
                            n.log.size()
                            n.vote.orElse(-1)
                            n.phase.ordinal()
                            n.log.indexOf(1)
                            n.vote.or(() -> n.log.stream().findFirst()).orElseGet(() -> #K)
                            scramble(#I)
                            total(n.log)
                            new Box(#I).twice()
                            cap(#I)
                            (n.level < 2 ? greatest(List.of(new Low(n.level))) : #K)
                            #K
                            (#I - #I)
                            (#I) / 2
                            (#I) % 3
                            Math.floorMod(#I, 3)
                            Math.max(#I, #K)
                            Math.abs(#I)
                            (#B ? #I : #K)
                            (n.log.isEmpty() ? #K : n.log.getLast())
                            (switch (n.phase) { case IDLE -> #K; case BUSY -> #I; case DONE -> #K; })
                            """),
                    "B",
                    lines(
                            """
                            n.flag
                            !n.flag
                            n.vote.isEmpty()
                            n.log.isEmpty()
                            (n.clock < 3_000_000_000L * #K + 1)
                            !n.marks.containsKey(#K)
                            (n.marks.get(#K) == null)
                            n.senders.isEmpty()
                            (n.senders.size() < 2)
                            (n.phase != Phase.DONE)
                            (n.phase == Phase.IDLE)
                            (n.level >= 0)
                            (#I <= #K)
                            (#I != #I)
                            (#I >= #K)
                            (#B || #B)
                            (#B ^ #B)
                            !n.log.contains(#K)
                            !n.vote.equals(Optional.of(#K))
                            n.log.stream().allMatch(entry -> entry >= #K)
                            !hasEntryAbove(n.log, #K)
                            (Phase.values()[Math.floorMod(#I, 3)] != n.phase)
                            new Box(n.level).equals(new Box(#K))
                            """),
                    "U",
                    lines(
                            """
                            with(Node::flag, #B)
                            with(Node::level, #I)
                            with(Node::clock, 3_000_000_000L * #K + #I)
                            with(Node::marks, put(n.marks, #K, #I))
                            with(Node::marks, remove(n.marks, #K))
                            with(Node::phase, #B ? Phase.BUSY : Phase.DONE)
                            with(Node::vote, Optional.of(#I))
                            with(Node::vote, n.vote.filter(value -> value > #K))
                            with(Node::log, append(n.log, #I))
                            with(Node::vote, n.log.stream().max(Comparator.comparingInt(Math::abs)))
                            with(Node::vote, n.log.stream().min((x, y) -> y - x))
                            with(Node::senders, withPeers(n.senders, at, #K))
                            with(Node::log, n.log.isEmpty() ? n.log : tail(n.log))
                            with(Node::senders, plus(n.senders, host))
                            with(Node::senders, minus(n.senders, host))
                            """),
                    "O",
                    lines(
                            """
                            to(n.#U)
                            to(n.#U.#U)
                            to(n.#U).send(host, new Note(#I))
                            to(n).broadcast(at.peers(), new Note(#K))
                            to(n).send(host, new Parcel(n.log, #B ? new Blank() : new Names(n.senders)))
                            sendLog(to(n.#U), n.log, host)
                            oneOf(to(n.#U), to(n).send(at.self(), new Note(#I)))
                            """),
                    "S",
                    lines(
                            """
                            move
                            move.send(at.next(), new Note(#K))
                            Outcome.oneOf(List.of(move, Outcome.to(n.with(Node::level, #K))))
                            bounds.key < 1000 ? move : Outcome.oneOf(List.of(move, move.send(at.self(), new Note(#K))))
                            """),
                    "L",
                    lines(
                            """
                            (At<Node> a) implements Invariant { public boolean holds() { var n = a.state(); return #B; } }
                            (At<Node> a) implements Invariant { public boolean holds() { var n = a.state(); return #B || #B; } }
                            (At<Node> a) implements Invariant { public boolean holds() { var n = a.state(); return !n.senders.contains(a.id()) || #B; } }
                            (Packet<Note> p) implements Invariant { public boolean holds() { return p.message().value != #K; } }
                            (Packet<Parcel> p) implements Invariant { public boolean holds() { return !p.message().log.contains(#K); } }
                            (Packet<Parcel> p) implements Invariant { public boolean holds() { return !(p.message().label instanceof Names(var hosts) && hosts.contains(p.source())); } }
                            (Hosts<Node> all) implements Invariant { public boolean holds() { return all.states().filter(n -> #B).count() >= all.stream().filter(a -> a.id().index() > #K).count(); } }
                            (Packet<Note> p, At<Node> a) implements Invariant { public boolean holds() { var n = a.state(); return !p.source().equals(a.id()) || #B; } }
                            (Hosts<Node> all) implements Invariant { public boolean holds() { return all.states().anyMatch(n -> #B); } }
                            (Hosts<Node> all) implements Invariant { public boolean holds() { return 2 * all.states().filter(n -> #B).count() > all.size(); } }
                            """));

    private static final String MODEL =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Generated implements Protocol<Generated.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int nodes, @Default("0") int key) {}
                enum Phase { IDLE, BUSY, DONE }
                record Node(int level, boolean flag, Phase phase, Optional<Integer> vote, List<Integer> log,
                        Set<HostId> senders, long clock, Map<Integer, Integer> marks) implements Copyable<Node> {}
                record Note(int value) implements Message {}
                sealed interface Label {}
                record Blank() implements Label {}
                record Names(Set<HostId> hosts) implements Label {}
                record Parcel(List<Integer> log, Label label) implements Message {}
                @Opaque record Box(int value) { int twice() { return (value & 3) << 1; } }
                @Opaque static int scramble(int value) { return (value ^ 1) & 3; }
                @Opaque static int total(List<Integer> log) { return log.stream().mapToInt(x -> x & 1).sum(); }
                @Opaque static int cap(int value) { return Math.min(value, 1); }
                record Low(int value) { Low { if (value >= 2) throw new IllegalArgumentException(); } }
                @Opaque static int greatest(List<Low> all) { return all.stream().mapToInt(Low::value).reduce(0, Math::max); }
                record Caps(int x) implements Contract { public boolean holds() { return cap(x) == (x < 1 ? x : 1); } }
                record Scrambles(int x) implements Contract { public boolean holds() { return 0 <= scramble(x) && scramble(x) < 4; } }
                record Doubles(int x) implements Contract {
                    public boolean requires() { return 0 <= x && x <= 1 + #K; }
                    public boolean holds() { return new Box(x).twice() == 2 * x; }
                }
                record Totals(List<Integer> log) implements Contract {
                    public boolean holds() { int sum = total(log); return 0 <= sum && sum <= log.size(); }
                }
                record Dominates(List<Low> all) implements Contract {
                    public boolean holds() { int top = greatest(all); return top < 2 && all.stream().allMatch(it -> it.value <= top); }
                }
                record NeedsAContract(At<Node> a) implements Invariant {
                    public boolean holds() { return scramble(a.state().level) < 4; }
                }
                static Set<HostId> withPeers(Set<HostId> hosts, Local at, int first) {
                    for (var peer : at.peers()) { if (peer.index() >= first) hosts = plus(hosts, peer); }
                    return hosts;
                }
                static Outcome<Node> sendLog(Outcome.Move<Node> move, List<Integer> log, HostId host) {
                    for (int entry : log) move = move.send(host, new Note(entry));
                    return move;
                }
                static Outcome<Node> start(Local at, Bounds bounds, Node n) {
                    var move = Outcome.to(n);
                    return at.index() > 1 ? move : #S;
                }
                record Unpack() implements Receive<Node, Parcel> {
                    public Outcome<Node> step(Node n, Packet<Parcel> in, Local at) {
                        return in.message().label instanceof Names(var hosts)
                                ? to(n.with(Node::senders, hosts)) : to(n.with(Node::log, in.message().log));
                    }
                }

                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Node.class, bounds.nodes(), at -> start(at, bounds,
                            new Node(0, at.index() == #K, Phase.IDLE, Optional.empty(), List.of(), Set.of(), 0, Map.of())))
                        .over(Network.$NETWORK)
                        .faults(new Faults()$FAULTS);
                }
                static boolean hasEntryAbove(List<Integer> log, int limit) {
                    for (int entry : log) { if (entry > limit) return true; }
                    return false;
                }
                record Work() implements HostAction<Node> {
                    public Outcome<Node> step(Node n, Local at) {
                        var host = at.next();
                        return #B ? #O : skip("guard");
                    }
                }
                record Take() implements Receive<Node, Note> {
                    public Outcome<Node> step(Node n, Packet<Note> in, Local at) {
                        var host = in.source();
                        return in.message().value >= #K ? #O : stay();
                    }
                }
                record Unsampled(Bounds bounds, HostId host) implements HostAction<Node> {
                    public Outcome<Node> step(Node n, Local at) {
                        return bounds.key != $KEY ? skip("key") : #B ? #O : #O;
                    }
                }
                record Trivial() implements Invariant { public boolean holds() { return true; } }
            """;

    private static final List<String> FAULTS =
            List.of(
                    "",
                    ".drops(1)",
                    ".duplicates(1)",
                    ".crashes(Node.class, 1, n -> n.with(Node::level, #I).with(Node::flag, #B))");

    private final Random random;
    private final boolean usesAggregates;

    private RandomProvableSource(long seed) {
        // Consecutive seeds would otherwise start with almost the same choices.
        random = new Random(new Random(seed).nextLong());
        usesAggregates = Math.floorMod(seed, 8) == 7;
    }

    /// Returns a model with the invariants `Trivial`, `Lemma0`, `Lemma1` and so on.
    static String of(long seed) {
        return new RandomProvableSource(seed).generate();
    }

    private static List<String> lines(String text) {
        return text.lines().toList();
    }

    private String generate() {
        var template =
                new StringBuilder(
                        MODEL.replace(
                                        "$NETWORK",
                                        pick(List.copyOf(
                                                        EnumSet.range(
                                                                Network.UNORDERED_DUPLICATING,
                                                                Network.ORDERED_LOSSY)))
                                                .name())
                                .replace("$FAULTS", pick(FAULTS))
                                .replace("$KEY", Integer.toString(UNSAMPLED_KEY)));
        for (int i = 0; i < LEMMA_COUNT; i++) {
            template.append("record Lemma").append(i).append("#L\n");
        }
        return fill(template + "}\n", 0);
    }

    private String fill(String template, int depth) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(match -> Matcher.quoteReplacement(expression(match.group(1), depth)));
    }

    private String expression(String placeholder, int depth) {
        boolean isNested = placeholder.equals("I") || placeholder.equals("B");
        var candidates =
                Objects.requireNonNull(EXPRESSIONS.get(placeholder)).stream()
                        .filter(text -> usesAggregates || !AGGREGATE.matcher(text).find())
                        .filter(text -> !isNested || depth < MAX_DEPTH || !text.contains("#"))
                        .toList();
        return fill(pick(candidates), isNested ? depth + 1 : depth);
    }

    private <T> T pick(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}

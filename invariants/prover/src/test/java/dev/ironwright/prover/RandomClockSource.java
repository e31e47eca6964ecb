package dev.ironwright.prover;

import dev.ironwright.protocols.Network;

import java.util.EnumSet;
import java.util.Random;
import java.util.regex.Pattern;

/// Generates models with clocks. In a template, `«a¦b»` stands for one of `a` and `b`.
final class RandomClockSource {
    private static final Pattern INNERMOST_CHOICE = Pattern.compile("«([^«»]*)»");

    /// `extra()` is 0 in every sample, so only the solver can reject the lemmas that it breaks.
    private static final String SAFETY_MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Generated implements Protocol<Generated.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int nodes, @Default("0") int key) {
                    int extra() { return key == $KEY ? 1 : 0; }
                }
                record Node(int own, int heard) {}
                record Note(int tick) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes, _ -> Outcome.to(new Node(0, 0)))
                            .over(Network.$NETWORK)
                            .clocks(2 + bounds.extra()«¦, 1¦, 1¦, 1 + bounds.extra()¦, 1 + bounds.extra()»)
                            .faults(new Faults()«¦.partitions(1)¦.crashes(Node.class, 1, n -> new Node(«0¦n.own + bounds.extra()», n.heard))»);
                }
                record Stamp(Clock now, Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node n, Local at) {
                        if (now.tick() <= n.own) return skip("waits");
                        return to(new Node(now.tick()$SHIFT, n.heard)).send(at.«next¦self»(), new Note(now.tick()$SHIFT));
                    }
                }
                record Hear(Clock now, Bounds bounds) implements Receive<Node, Note> {
                    public Outcome<Node> step(Node n, Packet<Note> in, Local at) {
                        if (in.message().tick «>¦>¦<¦!=» now.tick()$SHIFT) return stay();
                        return to(new Node(n.own, «in.message().tick¦now.tick()»));
                    }
                }
                record Trivial() implements Invariant { public boolean holds() { return true; } }
            """;

    private static final String LEMMA =
            """
            «(At<Node> a, At<Node> b, Environment time) implements Invariant { public boolean holds() {
                return «a.state().own¦a.state().heard¦time.clock(a.id()).tick()» <= «time.clock(a.id()).tick()¦time.clock(b.id()).tick() + «1¦1¦2»¦2»;
            ¦(Packet<Note> p, Environment time) implements Invariant { public boolean holds() {
                return p.message().tick <= «time.clock(p.source()).tick()¦time.clock(p.destination()).tick() + «0¦1¦1»»;
            » } }
            """;

    private static final String STEP_LEMMA =
            """
            (Change<Node> it, Environment time) implements StepInvariant { public boolean holds() {
                return it.after().own == it.before().own || time.clocks().values().stream().«anyMatch(c -> c.tick() ==¦allMatch(c -> c.tick() + 1 >=» it.after().own);
            } }
            """;

    /// A node sets an alarm, and rings once it has expired.
    private static final String LIVENESS_MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Generated implements Protocol<Generated.Bounds> {
                record Bounds(@Default("2") @Range(min = 1, max = 3) int hosts) {}
                record Node(int alarm, boolean rang) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.hosts, _ -> Outcome.to(new Node(0, false)))
                            .clocks(4«¦, 1¦, 2»)«.fairClocks()¦.fairClocks()¦.fairClocks()¦.fairClocks()¦»«¦¦.assumeLastTick("ends")»
                            .«weakly¦strongly»Fair(Ring.class)
                            «¦¦¦.faults(new Faults().crashes(Node.class, 1, n -> n))«.fairRestart()¦»»;
                }
                record Arm(Clock now) implements HostAction<Node> {
                    public Outcome<Node> step(Node n, Local at) {
                        if («n.alarm > 0¦n.alarm > 0¦n.alarm > 0¦n.alarm > 0¦n.rang») return skip("is set");
                        return to(new Node(now.tick() + «1¦2¦2», n.rang));
                    }
                }
                record Ring(Clock now) implements HostAction<Node> {
                    public Outcome<Node> step(Node n, Local at) {
                        if (n.alarm == 0 || now.tick() «<¦<¦<¦<¦<¦!=» n.alarm) return skip("is not due");
                        return to(new Node(n.alarm, true));
                    }
                }
                record IsSoon(At<Node> node, Environment time) implements Invariant {
                    public boolean holds() { return node.state().alarm <= time.clock(node.id()).tick() + 2; }
                }
                $GOAL
                    int now() { return time.clock(node.id()).tick(); }
                    int left() { return Math.max(0, node.state().alarm - now()); }
                    boolean isSet() { return node.state().alarm > 0«¦ && node.state().alarm <= 4»; }
                    HostId clock() { return «node.id()¦node.id()¦node.id()¦HostId.of(Node.class, 0)»; }
                }
            }
            """;

    /// The rules by which a claim about time is proved.
    enum Rule {
        RANKED_LINK(
                """
                record Goal(At<Node> node, Environment time) implements Chain {
                    public List<Link> links() {
                        return List.of(link("waits", isSet()).within(«1¦2¦2¦3», clock()),
                                link("is due", isSet() && left() == 0).by(Ring.class, node.id()));
                    }
                    public boolean reached() { return node.state().rang; }
                    @Rank int rank() { return left()«¦¦¦ - 1»; }
                """),
        PLAIN_LINK(
                """
                record Goal(At<Node> node, Environment time) implements Chain {
                    public List<Link> links() { return List.of(link("waits", now() >= «1¦2»).within(«1¦2¦3¦4», clock())); }
                    public boolean reached() { return now() >= «3¦4¦5»; }
                """),
        HELPFUL_TICK(
                """
                @Helpful(Clock.class) record Goal(At<Node> node, Environment time) implements Settles {
                    public boolean from() { return isSet(); }
                    public boolean to() { return isSet() && now() «>=¦>=¦>=¦==» node.state().alarm; }
                    @Rank int rank() { return node.state().alarm == 0 ? 3 : left(); }
                """),
        GUESSED(
                """
                record Goal(At<Node> node, Environment time) implements LeadsTo {
                    public boolean from() { return isSet()«¦ && left() == 0¦ && left() == 0»; }
                    public boolean to() { return node.state().rang«¦¦ && now() < 4»; }
                """);

        private final String goal;

        Rule(String goal) {
            this.goal = goal;
        }
    }

    private RandomClockSource() {}

    /// Returns a model with the bounds and the names of claims of [RandomProvableSource].
    static String safetyOf(long seed) {
        var template = new StringBuilder(SAFETY_MODEL);
        for (int i = 0; i < RandomProvableSource.LEMMA_COUNT; i++) {
            template.append("record Lemma").append(i).append(i == 0 ? STEP_LEMMA : LEMMA);
        }
        var networks =
                EnumSet.range(Network.UNORDERED_DUPLICATING, Network.ORDERED_LOSSY)
                        .toArray(Network[]::new);
        var source =
                template.append("}")
                        .toString()
                        .replace("$KEY", Integer.toString(RandomProvableSource.UNSAMPLED_KEY))
                        .replace("$SHIFT", "«¦ + bounds.extra()»")
                        .replace("$NETWORK", networks[Math.floorMod(seed, networks.length)].name());
        return fill(source, seed);
    }

    /// Returns a model with the liveness claim `Goal`.
    static String livenessOf(Rule rule, long seed) {
        return fill(LIVENESS_MODEL.replace("$GOAL", rule.goal), seed);
    }

    static String fill(String template, long seed) {
        var random = new Random(new Random(seed).nextLong());
        var source = template;
        while (source.contains("«")) {
            source =
                    INNERMOST_CHOICE
                            .matcher(source)
                            .replaceAll(match -> {
                                var choices = match.group(1).split("¦", -1);
                                return choices[random.nextInt(choices.length)];
                            });
        }
        return source;
    }
}

package dev.ironwright.prover;

import dev.ironwright.protocols.Network;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;

/// Generates small models with one liveness claim, `Goal`, on any network and with any kind of fault and fairness.
final class RandomLiveSource {

    private static final String LINKS =
            "List.of(link(\"a\", node.state().stage == Stage.A).by(S0.class, node.id()),"
                    + " link(\"b\", from()).by(S1.class, node.id()))";

    private final Random random;
    private final List<String> actions = new ArrayList<>();

    private RandomLiveSource(long seed) {
        random = new Random(new Random(seed).nextLong());
    }

    static String of(long seed) {
        return new RandomLiveSource(seed).generate();
    }

    /// Returns a model whose claim `Goal` has a stated proof, with lemmas and assumptions.
    static String composedOf(long seed) {
        var generator = new RandomLiveSource(seed);
        var source = generator.generate();
        var assumed = generator.maybe(0.3, generator.pick("Unflagged", "Quiet"));
        var setting = assumed.isEmpty() ? "" : ".assume(\"it\", " + assumed + ".class)";
        var model =
                source.substring(0, source.indexOf("record Goal"))
                        .replace(".over(", setting + ".over(");
        return model + generator.constraint(assumed) + generator.composedClaims() + "}";
    }

    private String constraint(String name) {
        var after = pick("!it.state().flag", "!it.state().flag || it.state().stage != Stage.C");
        var step =
                pick(
                        "!it.before().flag",
                        "it.after().stage != Stage.C",
                        "it.before().stage != Stage.C");
        return switch (name) {
            case "Unflagged" ->
                    "record Unflagged(At<Node> it) implements Constraint { public boolean holds() {"
                            + " return "
                            + after
                            + "; } }\n";
            case "Quiet" ->
                    "record Quiet(Change<Node> it) implements StepConstraint { public boolean"
                            + " holds() { return "
                            + step
                            + "; } }\n";
            default -> "";
        };
    }

    private String composedClaims() {
        var assumptions = maybe(0.5, "Calm.class, ") + maybe(0.4, "Live.class, ");
        var host = maybe(assumptions.contains("Live") ? 0.7 : 0.1, "node.id().index() == 0 && ");
        boolean receives = actions.get(1).contains("Receive") && random.nextInt(4) > 0;
        var kind = pick("LeadsTo", "LeadsTo", "Settles", "Eventually", "AlwaysEventually");
        return """
        @Assumed("Calm.") record Calm(At<Node> node) implements EventuallyAlways { public boolean holds() { return %s; } }
        @Assumed("Live.") record Live() implements FairOnly {
            public boolean holds() { return true; }
            public boolean runs(HostId host) { return %s; }
            public boolean delivers(Packet<?> packet) { return %s; }
        }
        """
                        .formatted(
                                pick(
                                        "!node.state().flag",
                                        "node.state().flag",
                                        "node.state().stage != Stage.A"),
                                pick("true", "host.index() == 0"),
                                pick(
                                        "true",
                                        "packet.source().index() == 0",
                                        "packet.message() instanceof Q"))
                + claim(
                        "Starts",
                        assumptions,
                        random.nextInt(4) > 0 ? "S0" : "",
                        host + "it == Stage.A",
                        "it != Stage.A")
                + claim(
                        "Ends",
                        assumptions,
                        receives ? "P" : "S1",
                        host
                                + "it == Stage.B"
                                + (receives ? " && sent.stream().anyMatch(this::helps)" : ""),
                        "it == Stage.C")
                + """
                @Proof(uses = {%s}) record Goal(At<Node> node) implements %s {
                    public boolean from() { return %s; }
                    public boolean to() { return node.state().stage %s; }
                    %s
                }
                """
                        .formatted(
                                assumptions
                                        + maybe(0.8, "Starts.class, ")
                                        + maybe(0.8, "Ends.class"),
                                kind,
                                host
                                        + pick(
                                                "true",
                                                "node.state().stage == Stage.B",
                                                "node.state().flag"),
                                pick("== Stage.C", "== Stage.C", "!= Stage.A"),
                                kind.equals("Settles")
                                        ? ""
                                        : "public boolean holds() { return !from() || to(); }");
    }

    /// Returns a lemma with a helpful action, a helpful message `P`, or else an automatic proof.
    private static String claim(String name, String uses, String helper, String from, String to) {
        return """
        @Proof(uses = {%s}) %s record %s(At<Node> node, Packets<P> sent) implements %s {
            public boolean from() { var it = node.state().stage; return %s; }
            public boolean to() { var it = node.state().stage; return %s; }
            %s boolean helps(Packet<P> packet) { return packet.destination().equals(node.id()); }
        }
        """
                .formatted(
                        uses,
                        helper.startsWith("S") ? "@Helpful(" + helper + ".class)" : "",
                        name,
                        helper.isEmpty() ? "LeadsTo" : "Settles",
                        from,
                        to,
                        helper.equals("P") ? "@Helpful" : "");
    }

    private String generate() {
        var networks =
                List.copyOf(EnumSet.range(Network.UNORDERED_DUPLICATING, Network.ORDERED_LOSSY));
        var network = networks.get(random.nextInt(networks.size()));
        addAction("A", "B", false, send(0.7), "self.flag");
        addAction("B", "C", random.nextBoolean(), send(0.2), "self.flag");
        addAction(
                "B",
                "B",
                false,
                send(network.consumes() ? 0.4 : 0.9),
                pick("self.flag", "!self.flag", "true"));
        if (random.nextBoolean()) {
            addAction("C", "A", random.nextBoolean(), "", pick("self.flag", "false"));
        }
        var kind =
                pick(
                        "LeadsTo",
                        "LeadsTo",
                        "Eventually",
                        "AlwaysEventually",
                        "EventuallyAlways",
                        "Chain");
        return """
        import dev.ironwright.protocols.*;
        import java.util.*;
        public class Generated implements Protocol<Generated.Bounds> {
            record Bounds(@Default("2") @Range(min = 1, max = 3) int hosts) {}
            enum Stage { A, B, C }
            record Node(Stage stage, boolean flag) {}
            record P() implements Message {}
            record Q() implements Message {}
            @Opaque static boolean hidden(boolean flag) { return flag; }
            public Setup setup(Bounds bounds) {
                return new Setup().hosts(Node.class, bounds.hosts, _ -> Outcome.to(new Node(Stage.A, false))).over(Network.%s)%s;
            }
            %s
            record Few(Inbox<Message> inbox) implements Constraint { public boolean holds() { return inbox.size() <= %s; } }
            record Goal(At<Node> node) implements %s {
                public boolean from() { return node.state().stage == Stage.B; }
                public boolean to() { return node.state().stage == Stage.C; }
                public boolean holds() { return to(); }
                public boolean reached() { return to(); }
                public List<Link> links() { return %s; }
            }
        }
        """
                .formatted(
                        network.name(),
                        fairness() + faults(),
                        String.join("", actions),
                        network.consumes() ? 2 : 9,
                        kind,
                        kind.equals("Chain") ? LINKS : "List.of()");
    }

    private void addAction(String from, String to, boolean receives, String send, String flag) {
        var message = pick("P", "P", "P", "Q");
        var guard =
                maybe(
                        0.3,
                        pick(
                                "|| self.flag",
                                "|| !self.flag",
                                "|| hidden(self.flag)",
                                "|| Set.of(false, true).stream().findFirst().get() == self.flag"));
        actions.add(
                """
                record S%s() implements %s {
                    public Outcome<Node> step(Node self, %s Local at) {
                        if (self.stage != Stage.%s %s) return %s;
                        return to(new Node(Stage.%s, %s))%s;
                    }
                }
                """
                        .formatted(
                                actions.size(),
                                receives ? "Receive<Node, " + message + ">" : "HostAction<Node>",
                                receives ? "Packet<" + message + "> in," : "",
                                stage(from),
                                guard,
                                receives && random.nextInt(3) == 0 ? "stay()" : "skip(\"no\")",
                                stage(to),
                                flag,
                                send));
    }

    private String stage(String usual) {
        return random.nextInt(10) == 0 ? pick("A", "B", "C") : usual;
    }

    private String send(double chance) {
        return maybe(
                chance,
                ".send(%s, new %s())"
                        .formatted(
                                pick("at.next()", "at.self()", "HostId.of(Node.class, 0)"),
                                pick("P", "P", "P", "Q")));
    }

    private String fairness() {
        var settings = new StringBuilder(maybe(0.5, ".fairDelivery()"));
        for (int i = 0; i < actions.size(); i++) {
            var declaration =
                    random.nextInt(6) > 0
                            ? pick(".weaklyFair(#)", ".stronglyFair(#)")
                            : pick(
                                    ".weaklyFairOneOf(S2.class, #)",
                                    ".stronglyFairWhen(#, (_, n) -> !n.flag)",
                                    "");
            settings.append(declaration.replace("#", "S" + i + ".class"));
        }
        return settings.toString();
    }

    private String faults() {
        var fault =
                pick(
                        "crashes(Node.class, 1, n -> new Node(Stage.A, n.flag))",
                        "partitions(1)",
                        "drops(1)",
                        "duplicates(1)");
        return maybe(
                0.5,
                ".faults(new Faults()." + fault + ")" + maybe(0.5, ".fairRestart().fairHealing()"));
    }

    private String maybe(double chance, String text) {
        return random.nextDouble() < chance ? text : "";
    }

    private String pick(String... texts) {
        return texts[random.nextInt(texts.length)];
    }
}

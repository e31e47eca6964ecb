package dev.ironwright.prover;

/// Templates of models whose claim `Goal` can be proved only by one particular rule. As in
/// [RandomClockSource], `«a¦b»` stands for one of `a` and `b`.
///
/// A timed template states its claim again as the invariant `Twin`, and its assumption as a
/// constraint. So an exhaustive check decides it without the prover's definitions.
enum RandomRuleSource {
    RECURRING_ACTION(
            """
            record Node(boolean ready, int stage) {}
            public Setup setup(Bounds bounds) {
                return new Setup().hosts(Node.class, 2, _ -> Outcome.to(new Node(false, 0))).mayStop()
                        .«weakly¦weakly¦strongly»Fair(Work.class)«.weaklyFair(Open.class)¦.weaklyFair(Open.class)¦.weaklyFair(Open.class)¦»
                        «¦¦¦.faults(new Faults().crashes(Node.class, 1, _ -> new Node(false, 0)))«.fairRestart()¦»»;
            }
            record Open() implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) { return to(new Node(«true¦true¦true¦!n.ready», n.stage)); }
            }
            record Close() implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) {
                    return «n.stage == 2¦n.stage == 2¦n.stage == 2¦n.stage > 0¦true» ? to(new Node(false, «0¦n.stage»)) : skip("works");
                }
            }
            record Work() implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) { return n.ready ? to(new Node(true, «2¦Math.min(2, n.stage + 1)»)) : skip("waits"); }
            }
            @ProofOnly @Proof @Helpful(Open.class) record Ready(At<Node> other) implements Recurs {
                public boolean holds() { return other.state().ready; }
            }
            @Proof(uses = Ready.class) @Helpful(Work.class)
            record Goal(At<Node> node) implements «Recurs¦Recurs¦EventuallyAlways» {
                public boolean holds() { return node.state().stage == 2; }
                @Rank int left() { return Math.max(0, 2 - node.state().stage); }
            }
            """),
    RECURRING_PACKET(Templates.RETRANSMISSION.replace("$LOSS", "")),
    FAIR_LOSS(Templates.RETRANSMISSION.replace("$LOSS", ".fairLoss()")),
    CHOICE(
            """
            record Node(int view, boolean lit) {}
            @Opaque(arbitrary = true) static int last() { return «0¦1¦2»; }
            public Setup setup(Bounds bounds) {
                return new Setup().hosts(Node.class, 2, _ -> Outcome.to(new Node(0, false))).mayStop()
                        .weaklyFair(Early.class«, Late.class¦, Late.class¦, Late.class¦, Late.class¦»)
                        «¦¦¦.faults(new Faults().crashes(Node.class, 1, _ -> new Node(0, false)))«.fairRestart()¦»»;
            }
            record Advance() implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) {
                    return n.view < 2 ? to(new Node(n.view + 1, «false¦n.lit»)) : «skip("is last")¦skip("is last")¦to(new Node(0, n.lit))»;
                }
            }
            record Early() implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) { return n.view == 0 ? to(new Node(n.view, true)) : skip("is late"); }
            }
            record Late() implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) { return n.view != 0 ? to(new Node(n.view, true)) : skip("is early"); }
            }
            @ProofOnly @Proof record Stops(At<Node> node) implements Chooses<Integer> {
                public Integer unknown() { return last(); }
                public Integer witness() { return node.state().view«¦¦¦¦¦ + 1»; }
                public boolean holds() { return node.state().view «==¦==¦==¦==¦==¦>=» last(); }
                «@Rank¦@Rank¦@Rank¦@Rank¦» int left() { return Math.max(0, 2 - node.state().view); }
            }
            @ProofOnly @Proof record LitInView(At<Node> node) implements Recurs {
                public boolean holds() { return node.state().view != last() || node.state().lit; }
            }
            @Proof(uses = {Stops.class, LitInView.class}) record Goal(At<Node> node) implements Recurs {
                public boolean holds() { return node.state().lit«¦¦¦¦ && node.state().view == 0»; }
            }
            """),
    TIMED_CYCLE(
            """
            static final int PERIOD = «1¦2»;
            record Node(int slot, boolean isPrepared, int since) {}
            public Setup setup(Bounds bounds) {
                return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0, false, 0))).clocks(12).mayStop()
                        .weaklyFair(Prepare.class, Commit.class);
            }
            record Prepare(Clock now) implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) { return n.isPrepared ? skip("is prepared") : to(new Node(n.slot, true, now.tick())); }
            }
            record Commit(Clock now) implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) {
                    return n.isPrepared ? to(new Node(n.slot + «1¦1¦1¦2¦0», false, now.tick())) : skip("waits");
                }
            }
            static int dueOf(Node n) {
                return «2¦2¦2¦1» * PERIOD * n.slot + (n.isPrepared ? 2 * PERIOD«¦¦¦ - 1» : PERIOD«¦¦¦¦ - 1¦ + 1»);
            }
            @Assumed("Steps take bounded time.") record Synchrony() implements Timely {
                public int period() { return PERIOD; }
                public int delay() { return 1; }
            }
            @ProofOnly @Proof(uses = {Synchrony.class, Goal.class}) «@Helpful(Prepare.class)¦@Helpful(Prepare.class)¦@Helpful(Prepare.class)¦»
            record Prepares(At<Node> node, Environment time) implements Deadline {
                public HostId clock() { return node.id(); }
                public boolean pending() { return !node.state().isPrepared; }
                public long due() { return dueOf(node.state()); }
            }
            @ProofOnly @Proof(uses = Prepares.class) @Helpful(Commit.class)
            record Goal(At<Node> node, Environment time) implements Deadline {
                public HostId clock() { return node.id(); }
                public boolean pending() { return node.state().isPrepared; }
                public long due() { return dueOf(node.state()); }
            }
            record IsTimely(At<Node> node, Environment time) implements Constraint {
                public boolean holds() { return node.state().slot < 5 && time.clock(node.id()).tick() <= node.state().since + PERIOD; }
            }
            record Twin(At<Node> node, Environment time) implements Invariant {
                public boolean holds() { return !new IsTimely(node, time).holds() || time.clock(node.id()).tick() <= dueOf(node.state()); }
            }
            """),
    SKEW(
            """
            static final int SKEW = «1¦2»;
            static boolean isLive(HostId host) { return «true¦true¦host.index() > 0»; }
            static int tickOf(At<Node> node, Environment time) { return time.clock(node.id()).tick(); }
            record Node(int one, int two) {}
            public Setup setup(Bounds bounds) {
                return new Setup().hosts(Node.class, 2, _ -> Outcome.to(new Node(0, 0))).clocks(4).mayStop();
            }
            record Stamp(Clock now) implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) { return to(new Node(«now.tick()¦now.tick()¦now.tick()¦n.two¦now.tick() + 1», n.two)); }
            }
            record Swap() implements HostAction<Node> {
                public Outcome<Node> step(Node n, Local at) { return to(new Node(n.two, n.one)); }
            }
            static boolean isPast(int stamp, At<Node> a, At<Node> b, Environment time) {
                return «¦!isLive(a.id()) || !isLive(b.id()) ||¦!isLive(b.id()) ||» stamp <= tickOf(b, time) + SKEW«¦¦ + 1¦ - 1»;
            }
            @Assumed("Time is bounded.") record Synchrony() implements Timely, LimitedSkew, FairOnly {
                public boolean holds() { return true; }
                public int period() { return 1; }
                public int delay() { return 1; }
                public int skew() { return SKEW; }
                public boolean runs(HostId host) { return isLive(host); }
            }
            @ProofOnly @Proof(uses = Goal.class) record Second(At<Node> a, At<Node> b, Environment time) implements Timed {
                public boolean holds() { return isPast(a.state().two, a, b, time); }
            }
            @ProofOnly @Proof(uses = {Synchrony.class, Second.class}) record Goal(At<Node> a, At<Node> b, Environment time) implements Timed {
                public boolean holds() { return isPast(a.state().one, a, b, time); }
            }
            record AreClose(At<Node> a, At<Node> b, Environment time) implements Constraint {
                public boolean holds() { return !isLive(a.id()) || !isLive(b.id()) || Math.abs(tickOf(a, time) - tickOf(b, time)) <= SKEW; }
            }
            record Twin(At<Node> a, At<Node> b, Environment time) implements Invariant {
                public boolean holds() { return isPast(a.state().one, a, b, time); }
            }
            """);

    private static final class Templates {
        static final String RETRANSMISSION =
                """
                record Sender() {}
                record Receiver(boolean ready, boolean done) {}
                record Ping() implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Sender.class, 1, _ -> Outcome.to(new Sender()))
                            .hosts(Receiver.class, 1, _ -> Outcome.to(new Receiver(false, false))).mayStop()
                            .over(Network.«UNORDERED_LOSSY¦UNORDERED_LOSSY¦UNORDERED_LOSSY¦ORDERED_LOSSY¦UNORDERED¦UNORDERED_DUPLICATING»)
                            .weaklyFair(Send.class«, Open.class¦, Open.class¦, Open.class¦, Open.class¦»).fairDelivery()$LOSS
                            «¦¦.faults(new Faults().partitions(1))«.fairHealing()¦»¦.faults(new Faults().crashes(Receiver.class, 1, it -> it))«.fairRestart()¦»»;
                }
                record Send() implements HostAction<Sender> {
                    public Outcome<Sender> step(Sender self, Local at) { return to(self).send(at.host(Receiver.class), new Ping()); }
                }
                record Open() implements HostAction<Receiver> {
                    public Outcome<Receiver> step(Receiver self, Local at) { return to(new Receiver(true, self.done)); }
                }
                record Close() implements HostAction<Receiver> {
                    public Outcome<Receiver> step(Receiver self, Local at) { return to(new Receiver(false, self.done)); }
                }
                record Hear() implements Receive<Receiver, Ping> {
                    public Outcome<Receiver> step(Receiver self, Packet<Ping> in, Local at) {
                        return «self.ready¦self.ready¦true» ? to(new Receiver(self.ready, true)) : «skip("is busy")¦skip("is busy")¦stay()»;
                    }
                }
                record Few(Inbox<Ping> pings) implements Constraint {
                    public boolean holds() { return pings.size() <= 2; }
                }
                static boolean isPing(Packet<Ping> it) {
                    return it.source().equals(HostId.of(Sender.class, 0)) && it.destination().equals(HostId.of(Receiver.class, 0));
                }
                @ProofOnly @Proof @Helpful(Send.class) record Sent(Packets<Ping> pings) implements Recurs {
                    public boolean holds() { return pings.stream().anyMatch(it -> isPing(it)); }
                }
                @ProofOnly @Proof @Helpful(Open.class) record Ready(At<Receiver> listener) implements Recurs {
                    public boolean holds() { return listener.state().ready; }
                }
                @Proof(uses = {Sent.class«, Ready.class¦, Ready.class¦»}) record Goal(At<Receiver> receiver) implements «Eventually¦Recurs» {
                    public boolean holds() { return receiver.state().done; }
                    @Helpful boolean helps(Packet<Ping> it) { return isPing(it); }
                }
                """;

        private Templates() {}
    }

    private final String members;

    RandomRuleSource(String members) {
        this.members = members;
    }

    boolean isTimed() {
        return members.contains("record Twin");
    }

    String generate(long seed) {
        var template =
                """
                import dev.ironwright.protocols.*;
                public class Generated implements Protocol<Generated.Bounds> {
                    record Bounds() {}
                """;
        return RandomClockSource.fill(template + members + "}", seed);
    }
}

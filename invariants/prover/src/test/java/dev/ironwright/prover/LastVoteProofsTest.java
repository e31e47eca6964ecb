package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;
import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests proofs that use a quorum in the step that completes it, for each common way to count.
@Tag("integration")
class LastVoteProofsTest {
    /// A node votes once, for itself or for another. `OneLeader` needs an intersection in the step
    /// `Count`, and `Elected` needs an inclusion.
    private static final String ELECTION =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Election implements Protocol<Election.Bounds> {
                record Bounds(@Default("3") @Range(min = 2) int nodes) {}
                record Node(boolean voted, HostId choice, Set<HostId> votes, boolean leads) {}
                record Vote() implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop().hosts(Node.class, bounds.nodes,
                            at -> Outcome.to(new Node(false, at.self(), Set.of(), false)));
                }
                static boolean isQuorum(long size, int nodes) { return 2 * size > nodes; }
                static boolean chose(Node node, HostId id) { return node.voted && node.choice.equals(id); }
                record Ask() implements Message {}
                record Stand() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.voted) return skip("has voted");
                        return to(new Node(true, at.self(), Set.of(), false)).broadcast(at.peers(), new Ask());
                    }
                }
                record Grant() implements Receive<Node, Ask> {
                    public Outcome<Node> step(Node self, Packet<Ask> in, Local at) {
                        if (self.voted) return skip("has voted");
                        return to(new Node(true, in.source(), Set.of(), false)).send(in.source(), new Vote());
                    }
                }
                record Count() implements Receive<Node, Vote> {
                    public Outcome<Node> step(Node self, Packet<Vote> in, Local at) {
                        if (!chose(self, at.self()) || in.source().equals(at.self())) return skip("is not awaited");
                        var votes = Values.plus(self.votes, in.source());
                        return to(new Node(true, self.choice, votes, isQuorum(TALLY, at.role().size())));
                    }
                }
                @Proof record Sent(Packet<Vote> vote, At<Node> voter) implements Invariant {
                    public boolean holds() {
                        return !vote.source().equals(voter.id()) || chose(voter.state(), vote.destination());
                    }
                }
                @Proof(uses = Sent.class) record Counted(At<Node> node, At<Node> voter) implements Invariant {
                    public boolean holds() {
                        return !node.state().votes.contains(voter.id())
                                || !voter.id().equals(node.id()) && chose(voter.state(), node.id());
                    }
                }
                @Proof(uses = {Sent.class, Counted.class}) record Elected(At<Node> node, Hosts<Node> all) implements Invariant {
                    public boolean holds() {
                        return !node.state().leads
                                || isQuorum(all.stream().filter(it -> chose(it.state(), node.id())).count(), all.size());
                    }
                }
                @Proof record KeepsVotes(At<Node> node, Bounds bounds) implements Invariant {
                    public boolean holds() {
                        var self = node.state();
                        var votes = self.votes;
                        return !self.leads || chose(self, node.id()) && isQuorum(TALLY, bounds.nodes);
                    }
                }
                @Proof(uses = {Sent.class, Counted.class, KeepsVotes.class})
                record OneLeader(At<Node> a, At<Node> b) implements Invariant {
                    public boolean holds() { return a.id().equals(b.id()) || !a.state().leads || !b.state().leads; }
                }
            }
            """;

    /// A node believes a rumor after more reports than there are liars.
    private static final String RUMOR =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Rumor implements Protocol<Rumor.Bounds> {
                record Bounds(@Default("3") @Range(min = 1) int nodes, @Default("1") @Range(min = 0) int liars) {
                    boolean lies(HostId id) { return LIES; }
                }
                record Node(boolean saw, Set<HostId> reports, boolean believes) {}
                record Report() implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop().hosts(Node.class, bounds.nodes, at -> Outcome.to(new Node(false, Set.of(), false)));
                }
                record See() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) { return to(new Node(true, self.reports, self.believes)); }
                }
                record Tell(Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return self.saw || bounds.lies(at.self()) ? to(self).broadcast(at.role(), new Report()) : skip("saw nothing");
                    }
                }
                record Hear(Bounds bounds) implements Receive<Node, Report> {
                    public Outcome<Node> step(Node self, Packet<Report> in, Local at) {
                        var reports = Values.plus(self.reports, in.source());
                        return to(new Node(self.saw, reports, reports.size() > bounds.liars));
                    }
                }
                @Proof record Sent(Packet<Report> report, At<Node> from, Bounds bounds) implements Invariant {
                    public boolean holds() { return !report.source().equals(from.id()) || bounds.lies(from.id()) || from.state().saw; }
                }
                @Proof(uses = Sent.class) record Heard(At<Node> node, At<Node> from, Bounds bounds) implements Invariant {
                    public boolean holds() { return !node.state().reports.contains(from.id()) || bounds.lies(from.id()) || from.state().saw; }
                }
                @Proof(uses = {Sent.class, Heard.class}) record Founded(At<Node> node, Hosts<Node> all, Bounds bounds) implements Invariant {
                    public boolean holds() {
                        return !node.state().believes || all.stream().anyMatch(it -> !bounds.lies(it.id()) && it.state().saw);
                    }
                }
            }
            """;

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"id.index() < liars", "id.index() >= nodes - liars"})
    void oneReportMoreThanLiarsIsHonest(String lies) {
        assertProved(prove(edited(RUMOR, "LIES", lies)));
    }

    @Test
    @Tag("long")
    void asManyReportsAsLiarsProveNothing() {
        assertEquals(
                "Hear preserves Founded",
                openObligationOf(edited(RUMOR, "LIES", "id.index() <= liars")));
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"votes.size()", "votes.size() + 1"})
    void setOfVotesBecomesAQuorum(String tally) {
        assertProved(prove(edited(ELECTION, "TALLY", tally)));
    }

    @Tag("extended")
    @Test
    void mapOfRepliesBecomesAQuorum() {
        var source = edited(ELECTION, "TALLY", "votes.size() + 1");
        source = edited(source, "Set<HostId>", "Map<HostId, Boolean>");
        source = edited(source, "Set.of()", "Map.of()");
        source =
                edited(
                        source,
                        "plus(self.votes, in.source())",
                        "put(self.votes, in.source(), true)");
        assertProved(prove(edited(source, "contains(", "containsKey(")));
    }

    @Test
    void halfOfTheVotesIsNoQuorum() {
        var source = edited(ELECTION, "TALLY", "votes.size() + 1");
        assertEquals(
                "Count preserves OneLeader",
                openObligationOf(edited(source, "2 * size > nodes", "2 * size >= nodes")));
    }
}

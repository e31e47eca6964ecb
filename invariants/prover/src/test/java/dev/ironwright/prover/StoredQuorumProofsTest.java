package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;
import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests proofs about the quorums of a set of hosts that is part of the state.
@Tag("long")
class StoredQuorumProofsTest {
    private static final String MAJORITY = "2 * count > members.size()";

    /// A primary replicates versions, and adds or removes one member at a time. A reader may
    /// still use the previous members, and must find the committed version in every quorum.
    private static final String REGISTER =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Register implements Protocol<Register.Bounds> {
                record Bounds(@Default("3") @Range(min = 1) int replicas, @Default("1") int writes) {}
                record Primary(Set<HostId> members, Set<HostId> previous, int latest, Set<HostId> acks, int committed, boolean settled) {}
                record Replica(int version) {}
                record Store(int version) implements Message {}
                record Ack(int version) implements Message {}
                public Setup setup(Bounds bounds) {
                    var all = Set.copyOf(HostId.all(Replica.class, bounds.replicas));
                    return new Setup().mayStop()
                            .hosts(Primary.class, 1, at -> Outcome.to(new Primary(all, all, 0, Set.of(), 0, false)))
                            .hosts(Replica.class, bounds.replicas, at -> Outcome.to(new Replica(0)));
                }
                static boolean isQuorum(long count, Set<HostId> members) { return 2 * count > members.size(); }
                static Set<HostId> toggled(Set<HostId> members, HostId id) {
                    return members.contains(id) ? Values.minus(members, id) : Values.plus(members, id);
                }
                record Write(Bounds bounds) implements HostAction<Primary> {
                    public Outcome<Primary> step(Primary self, Local at) {
                        if (self.latest >= bounds.writes) return skip("has finished");
                        return to(new Primary(self.members, self.previous, self.latest + 1, Set.of(), self.committed, self.settled))
                                .broadcast(HostId.all(Replica.class, bounds.replicas), new Store(self.latest + 1));
                    }
                }
                record Save() implements Receive<Replica, Store> {
                    public Outcome<Replica> step(Replica self, Packet<Store> in, Local at) {
                        int version = in.message().version;
                        return to(new Replica(Math.max(self.version, version))).send(in.source(), new Ack(version));
                    }
                }
                record Count() implements Receive<Primary, Ack> {
                    public Outcome<Primary> step(Primary self, Packet<Ack> in, Local at) {
                        if (in.message().version != self.latest || !self.members.contains(in.source())) return skip("is not awaited");
                        var acks = Values.plus(self.acks, in.source());
                        return isQuorum(acks.size(), self.members)
                                ? to(new Primary(self.members, self.previous, self.latest, acks, self.latest, true))
                                : to(new Primary(self.members, self.previous, self.latest, acks, self.committed, self.settled));
                    }
                }
                record Change(HostId replica) implements HostAction<Primary> {
                    public Outcome<Primary> step(Primary self, Local at) {
                        if (!self.settled) return skip("has not committed with these members");
                        return to(new Primary(toggled(self.members, replica), self.members, self.latest, Set.of(), self.committed, false));
                    }
                }
                static boolean hasStaleQuorum(Set<HostId> members, int committed, Hosts<Replica> all) {
                    return isQuorum(all.stream().filter(it -> members.contains(it.id()) && it.state().version < committed).count(), members);
                }
                @Proof(uses = {Sent.class, Counted.class, Settled.class, Adjacent.class})
                record ReadsAreFresh(At<Primary> primary, Hosts<Replica> all) implements Invariant {
                    public boolean holds() {
                        var self = primary.state();
                        return !hasStaleQuorum(self.members, self.committed, all) && !hasStaleQuorum(self.previous, self.committed, all);
                    }
                }
                @Proof record Sent(Packet<Ack> ack, At<Replica> from) implements Invariant {
                    public boolean holds() { return !ack.source().equals(from.id()) || from.state().version >= ack.message().version; }
                }
                @Proof(uses = Sent.class) record Counted(At<Primary> primary, At<Replica> replica) implements Invariant {
                    public boolean holds() {
                        var self = primary.state();
                        return !self.acks.contains(replica.id()) || self.members.contains(replica.id()) && replica.state().version >= self.latest;
                    }
                }
                @Proof(uses = {Sent.class, Counted.class}) record Settled(At<Primary> primary, Hosts<Replica> all) implements Invariant {
                    public boolean holds() {
                        var self = primary.state();
                        return !self.settled || isQuorum(all.stream()
                                .filter(it -> self.members.contains(it.id()) && it.state().version >= self.committed).count(), self.members);
                    }
                }
                @Proof record Adjacent(At<Primary> primary, Hosts<Replica> all) implements Invariant {
                    public boolean holds() {
                        var self = primary.state();
                        return self.members.equals(self.previous) || all.stream().anyMatch(it -> self.members.equals(toggled(self.previous, it.id())));
                    }
                }
            }
            """;

    /// An election among members that are chosen once, in the shared variables. It has no
    /// lemmas.
    private static final String CLUB =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Club implements Protocol<Club.Bounds> {
                record Bounds(@Default("3") @Range(min = 1) int nodes, @Default("2") int terms) {}
                record Roster(Set<HostId> members) {}
                record Node(int term, Set<HostId> votes, boolean leads) {}
                record Ask(int term) implements Message {}
                record Vote(int term) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop().shared(new Roster(Set.of()))
                            .hosts(Node.class, bounds.nodes, at -> Outcome.to(new Node(0, Set.of(), false)));
                }
                record Found(@In("node") Set<HostId> members) implements HostSharedAction<Node, Roster> {
                    public Outcome<Node> step(Node self, Roster roster, Local at) {
                        return roster.members.isEmpty() ? to(self).write(new Roster(members)) : skip("has members");
                    }
                }
                record Stand(Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.term >= bounds.terms) return skip("has finished");
                        return to(self).broadcast(at.role(), new Ask(self.term + 1));
                    }
                }
                record Grant() implements Receive<Node, Ask> {
                    public Outcome<Node> step(Node self, Packet<Ask> in, Local at) {
                        if (in.message().term <= self.term) return skip("has voted");
                        return to(new Node(in.message().term, Set.of(), false)).send(in.source(), new Vote(in.message().term));
                    }
                }
                record Count(Roster roster) implements Receive<Node, Vote> {
                    public Outcome<Node> step(Node self, Packet<Vote> in, Local at) {
                        if (in.message().term != self.term || !roster.members.contains(in.source())) return skip("is not awaited");
                        var votes = Values.plus(self.votes, in.source());
                        return to(new Node(self.term, votes, 2 * votes.size() > roster.members.size()));
                    }
                }
                record OneLeader(At<Node> a, At<Node> b) implements Invariant {
                    public boolean holds() {
                        return a.id().equals(b.id()) || !a.state().leads || !b.state().leads || a.state().term != b.state().term;
                    }
                }
            }
            """;

    /// The same election, where each node learns the members from a packet.
    private static final String COPIES =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Copies implements Protocol<Copies.Bounds> {
                record Bounds(@Default("3") @Range(min = 1) int nodes, @Default("2") int terms) {}
                record Admin(Set<HostId> members) {}
                record Join(Set<HostId> members) implements Message {}
                record Node(Set<HostId> members, int term, Set<HostId> votes, boolean leads) {}
                record Ask(int term) implements Message {}
                record Vote(int term) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop().hosts(Admin.class, 1, _ -> Outcome.to(new Admin(Set.of())))
                            .hosts(Node.class, bounds.nodes, at -> Outcome.to(new Node(Set.of(), 0, Set.of(), false)));
                }
                record Found(@In("node") Set<HostId> members) implements HostAction<Admin> {
                    public Outcome<Admin> step(Admin self, Local at) {
                        return self.members.isEmpty() && !members.isEmpty() ? to(new Admin(members)).broadcast(at.hosts(Node.class), new Join(members)) : skip("has members");
                    }
                }
                record OnJoin() implements Receive<Node, Join> {
                    public Outcome<Node> step(Node self, Packet<Join> in, Local at) {
                        return self.members.isEmpty() ? to(new Node(in.message().members, self.term, Set.of(), false)) : skip("has joined");
                    }
                }
                record Stand(Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.term >= bounds.terms) return skip("has finished");
                        return to(self).broadcast(at.role(), new Ask(self.term + 1));
                    }
                }
                record Grant() implements Receive<Node, Ask> {
                    public Outcome<Node> step(Node self, Packet<Ask> in, Local at) {
                        if (in.message().term <= self.term) return skip("has voted");
                        return to(new Node(self.members, in.message().term, Set.of(), false)).send(in.source(), new Vote(in.message().term));
                    }
                }
                record Count() implements Receive<Node, Vote> {
                    public Outcome<Node> step(Node self, Packet<Vote> in, Local at) {
                        if (in.message().term != self.term || !self.members.contains(in.source())) return skip("is not awaited");
                        var votes = Values.plus(self.votes, in.source());
                        return to(new Node(self.members, self.term, votes, 2 * votes.size() > self.members.size()));
                    }
                }
                record OneLeader(At<Node> a, At<Node> b) implements Invariant {
                    public boolean holds() {
                        return a.id().equals(b.id()) || !a.state().leads || !b.state().leads || a.state().term != b.state().term;
                    }
                }
            }
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                MAJORITY,
                "count >= members.size() / 2 + 1",
                "count > members.size() - count",
                "3 * count > 2 * members.size()"
            })
    void membersChangeOneAtATime(String isQuorum) {
        assertProved(prove(edited(REGISTER, MAJORITY, isQuorum)));
    }

    @Test
    void twoMembersCannotChangeAtOnce() {
        var source =
                edited(
                        REGISTER,
                        "Change(HostId replica)",
                        "Change(HostId replica, @In(\"replica\") HostId other)");
        source =
                edited(
                        source,
                        "toggled(self.members, replica)",
                        "toggled(toggled(self.members, replica), other)");
        assertEquals("Change preserves ReadsAreFresh", openObligationOf(source));
    }

    @Test
    void membersCannotChangeBeforeTheCommit() {
        assertEquals(
                "Change preserves ReadsAreFresh",
                openObligationOf(edited(REGISTER, "if (!self.settled)", "if (false)")));
    }

    @Test
    void oneVoteFewerIsNoQuorum() {
        var source =
                edited(
                        REGISTER,
                        "isQuorum(acks.size(), self.members)",
                        "isQuorum(acks.size() + 1, self.members)");
        assertEquals("Count preserves ReadsAreFresh", openObligationOf(source));
    }

    @Test
    void searchFindsAQuorumOfSharedMembers() {
        assertProvedBySearch(CLUB);
    }

    @Test
    void searchFindsAQuorumOfCopiedMembers() {
        assertProvedBySearch(COPIES);
    }

    private static void assertProvedBySearch(String source) {
        var proof =
                Prover.proveWithSearch(
                        TestModels.load(source),
                        ProofRequest.DEFAULT,
                        new RandomLemmaSearchTest.Appending(source),
                        new Control(),
                        _ -> {});
        assertProved(proof.report());
        assertTrue(
                proof.search().orElseThrow().lemmas().stream()
                        .anyMatch(it -> it.javaSource().contains("members().size()")));
    }
}

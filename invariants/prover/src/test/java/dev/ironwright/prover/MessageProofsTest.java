package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;
import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Network;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests messages with collections and sealed types, loops that send, and initializers that choose or send.
@Tag("extended")
class MessageProofsTest {
    private static final String RELAY =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Relay implements Protocol<Relay.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int nodes, @Default("0") int key) {}
                sealed interface Cargo {}
                record Empty() implements Cargo {}
                record Visits(Set<HostId> hosts) implements Cargo {}
                record Token(Cargo cargo, Optional<List<Integer>> marks) implements Message {}
                record Note(int number) implements Message {}
                record Node(int mark, Optional<Token> token) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes, at -> start(at, bounds)).over(Network.UNORDERED).mayStop();
                }
                static Outcome<Node> start(Local at, Bounds bounds) {
                    if (at.index() > 0) return Outcome.oneOf(map(range(1, 2), mark -> Outcome.to(new Node(mark, Optional.empty()))));
                    return Outcome.to(new Node(1, Optional.empty())).send(at.self(), new Token(new Empty(), Optional.empty()));
                }
                record Take() implements Receive<Node, Token> {
                    public Outcome<Node> step(Node self, Packet<Token> in, Local at) {
                        return to(new Node(self.mark, Optional.of(in.message())));
                    }
                }
                record Pass(Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.token.isEmpty()) return skip("has no token");
                        var seen = self.token.get().cargo instanceof Visits(var hosts) ? hosts : Set.<HostId>of();
                        if (seen.contains(at.self())) return skip("has passed it");
                        var token = new Token(new Visits(plus(seen, at.self())), Optional.of(List.of(self.mark)));
                        var move = to(new Node(self.mark, Optional.empty())).send(at.next(), token);
                        for (int i = 0; i < self.mark; i++) move = move.broadcast(List.of(at.self(), at.next()), new Note(i));
                        return move;
                    }
                }
                record OneHolder(At<Node> a, At<Node> b) implements Invariant {
                    public boolean holds() { return a.id().equals(b.id()) || a.state().token.isEmpty() || b.state().token.isEmpty(); }
                }
                record NotHeldInFlight(Packet<Token> token, At<Node> a) implements Invariant {
                    public boolean holds() { return a.state().token.isEmpty(); }
                }
                record OneToken(Packet<Token> a, Packet<Token> b) implements Invariant {
                    public boolean holds() { return a.equals(b); }
                }
                record SenderVisited(Packet<Token> p) implements Invariant {
                    public boolean holds() { return !(p.message().cargo instanceof Visits(var hosts)) || hosts.contains(p.source()); }
                }
                record SmallMarks(At<Node> a, Packets<Note> notes) implements Invariant {
                    public boolean holds() { return a.state().mark <= 2 && notes.messages().allMatch(it -> it.number < 2); }
                }
            }
            """;

    @ParameterizedTest
    @EnumSource(names = {"UNORDERED", "ORDERED_LOSSY"})
    void tokenWithCollectionsIsProvedUnique(Network network) {
        assertProved(prove(RELAY, ProofRequest.DEFAULT.withNetwork(network)));
    }

    /// Validation never sees these bugs, so only the solver can reject them.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    range(1, 2)           | range(1, bounds.key == 1000 ? 3 : 2)
                    at.index() > 0        | at.index() > 0 && at.index() != 1000
                    .send(at.self(), new T | .send(HostId.of(Node.class, bounds.key / 1000), new T
                    return move;          | return bounds.key == 1000 ? move.send(at.next(), token) : move;
                    return move;          | for (int i = 1000; i < bounds.key; i++) move = move.send(at.next(), token); return move;
                    plus(seen, at.self()) | bounds.key == 1000 ? seen : plus(seen, at.self())
                    i < self.mark         | i < self.mark + bounds.key / 1000
                    .mayStop()            | .faults(new Faults().duplicates(bounds.key / 1000))
                    """)
    void bugIsNotProved(String oldText, String newText) {
        assertFalse(openObligationOf(edited(RELAY, oldText, newText)).isEmpty());
    }

    @Test
    void counterexampleToInductionHasCollections() {
        var report =
                prove(edited(RELAY, "{ return a.state().token.isEmpty(); }", "{ return true; }"));
        assertInstanceOf(ProofOutcome.NotInductive.class, report.outcome());
        assertTrue(report.findings().failures().getFirst().breaksClaim());
    }
}

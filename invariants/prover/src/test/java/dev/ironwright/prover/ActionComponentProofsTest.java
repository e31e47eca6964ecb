package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.openObligationOf;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests proofs of actions whose components are subsets or the shared variables.
@Tag("integration")
class ActionComponentProofsTest {
    /// A node that receives an invitation becomes the leader if it is the first to register.
    private static final String REGISTRY =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Registration implements Protocol<Registration.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int nodes) {}
                record Node(boolean leads) {}
                record Registry(Optional<HostId> leader) {}
                record Invitation() implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Node.class, bounds.nodes(), at -> Outcome.to(new Node(false)))
                        .shared(new Registry(Optional.empty()));
                }
                record Invite() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) { return to(self).send(at.next(), new Invitation()); }
                }
                record Accept(boolean wants, Registry registry, boolean leads) implements Receive<Node, Invitation> {
                    public Outcome<Node> step(Node self, Packet<Invitation> in, Local at) {
                        if (!wants || registry.leader.isPresent()) return skip("declines");
                        return to(new Node(leads)).write(new Registry(Optional.of(at.self())));
                    }
                }
                record Resume(Registry registry) implements ReadInbox<Node, Invitation> {
                    public boolean reads(Invitation invitation) { return registry.leader.isEmpty(); }
                    public Outcome<Node> step(Node self, Inbox<Invitation> inbox, Local at) {
                        if (inbox.isEmpty()) return skip("is not invited");
                        return to(new Node(true)).write(new Registry(Optional.of(at.self())));
                    }
                }
                record Registered(At<Node> node, Registry registry) implements Invariant {
                    public boolean holds() { return !node.state().leads || registry.leader.equals(Optional.of(node.id())); }
                }
            }
            """;

    /// Two disjoint camps of voters, of which at most one contains a majority.
    private static final String QUORUMS =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Quorums implements Protocol<Quorums.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int size) {
                    List<HostId> members() { return HostId.all(Voter.class, size); }
                    Set<HostId> unordered() { return Set.copyOf(members()); }
                    List<Set<HostId>> listed() { return List.of(unordered()); }
                }
                record Voter() {}
                record Poll(Set<HostId> yes, Set<HostId> no, boolean passed, boolean failed) implements Copyable<Poll> {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Voter.class, bounds.size(), at -> Outcome.to(new Voter()))
                        .shared(new Poll(Set.of(), Set.of(), false, false));
                }
                record Vote(boolean yes) implements HostSharedAction<Voter, Poll> {
                    public Outcome<Voter> step(Voter self, Poll poll, Local at) {
                        if (poll.yes.contains(at.self()) || poll.no.contains(at.self())) return skip("has voted");
                        return to(self).write(yes
                                ? poll.with(Poll::yes, plus(poll.yes, at.self()))
                                : poll.with(Poll::no, plus(poll.no, at.self())));
                    }
                }
                record Decide(Set<HostId> voters, Bounds bounds) implements SharedAction<Poll> {
                    public Outcome<Poll> step(Poll poll) {
                        if (2 * voters.size() <= bounds.size) return skip("is no majority");
                        if (poll.yes.containsAll(voters)) return to(poll.with(Poll::passed, true));
                        if (poll.no.containsAll(voters)) return to(poll.with(Poll::failed, true));
                        return skip("is divided");
                    }
                }
                record Disjoint(Poll poll) implements Invariant {
                    public boolean holds() { return Collections.disjoint(poll.yes, poll.no); }
                }
                record HasMajority(Poll poll, Bounds bounds) implements Invariant {
                    public boolean holds() {
                        return (!poll.passed || 2 * poll.yes.size() > bounds.size)
                                && (!poll.failed || 2 * poll.no.size() > bounds.size);
                    }
                }
                record OneResult(Poll poll) implements Invariant {
                    public boolean holds() { return !poll.passed || !poll.failed; }
                }
            }
            """;

    /// A protocol that writes one key at a time, and a specification that writes any subset.
    private static final String BATCHES =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Batches implements Protocol<Batches.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int size) {
                    List<Integer> keys() { return range(1, size); }
                }
                record Store(Set<Integer> written) {}

                public Setup setup(Bounds bounds) { return new Setup().shared(new Store(Set.of())); }
                record Write(int key) implements SharedAction<Store> {
                    public Outcome<Store> step(Store store) { return to(new Store(plus(store.written, key))); }
                }
                record Refines(Store store, Bounds bounds) implements Refinement<Store> {
                    public Specified specification() { return new Spec().within(bounds); }
                    public Store abstraction() { return store; }
                }
                public static class Spec implements Specification<Bounds> {
                    public Setup setup(Bounds bounds) { return new Setup().shared(new Store(Set.of())); }
                    record WriteAll(Set<Integer> keys) implements SharedAction<Store> {
                        public Outcome<Store> step(Store store) { return to(new Store(union(store.written, keys))); }
                    }
                }
            }
            """;

    private static String unsupportedConstructOf(String source) {
        return assertInstanceOf(ProofOutcome.Unsupported.class, prove(source).outcome())
                .construct();
    }

    @Test
    void claimComponentWithInRangesOverItsDomain() {
        var source =
                REGISTRY.replace(
                        "int nodes) {}",
                        "int nodes) { List<Registry> blanks() { return List.of(new"
                                + " Registry(Optional.empty())); } }");
        var claim =
                """
                record Compared(Registry registry, @In("blanks") Registry blank) implements Invariant {
                    public boolean holds() { return %s; }
                }
                """;
        assertProved(prove(withMembers(source, claim.formatted("blank.leader.isEmpty()"))));
        var _ = openObligationOf(withMembers(source, claim.formatted("registry.equals(blank)")));
    }

    @Test
    void receivingActionsReadAndWriteTheSharedVariables() {
        assertProved(prove(REGISTRY));
    }

    @ParameterizedTest
    @CsvSource({
        "registry.leader.isPresent(), (registry.leader.isPresent() && at.index() < 30), Accept",
        "registry.leader.isEmpty(), true, Resume"
    })
    void receivingActionThatIgnoresTheRegistryIsNotProved(
            String guard, String weakGuard, String action) {
        assertEquals(
                action + " preserves Registered",
                openObligationOf(edited(REGISTRY, guard, weakGuard)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Accept { wants = !wants; }", "public boolean wants() { return !wants; }"})
    void receivingActionThatChangesWhenCopiedIsRejected(String member) {
        var header = "Receive<Node, Invitation> {";
        assertEquals(
                "a constructor or accessor in a receiving action with shared variables",
                unsupportedConstructOf(edited(REGISTRY, header, header + member)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "@In(\"members\") "})
    void chosenMajoritiesIntersect(String annotation) {
        assertProved(prove(edited(QUORUMS, "Decide(", "Decide(" + annotation)));
    }

    @Test
    void bugThatNeedsALargerSubsetThanTheCheckerEnumeratesIsNotProved() {
        var guard = "2 * voters.size() <= bounds.size";
        assertEquals(
                "Decide preserves HasMajority",
                openObligationOf(edited(QUORUMS, guard, guard + " && voters.size() < 20")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "unordered | the subsets of a set or a filtered list",
                "listed | the parameter voters, which ranges over collections"
            })
    void otherDomainsOfSetsAreRejected(String domain, String construct) {
        var source = edited(QUORUMS, "Decide(", "Decide(@In(\"" + domain + "\") ");
        assertEquals(construct, unsupportedConstructOf(source));
    }

    @Test
    void specificationThatChoosesASubsetIsRejected() {
        assertEquals("a specification with a Set parameter", unsupportedConstructOf(BATCHES));
    }

    @Test
    void subsetOfAnEnumHasAtMostAllConstants() {
        var source =
                withMembers(
                        REGISTRY,
                        """
                        enum Colour { RED, GREEN, BLUE }
                        record Paint(Set<Colour> colours) implements HostAction<Node> {
                            public Outcome<Node> step(Node self, Local at) { return to(new Node(colours.size() > 3)); }
                        }
                        """);
        assertProved(prove(source));
        assertEquals("Paint preserves Registered", openObligationOf(edited(source, "> 3", "> 2")));
    }

    @Test
    void claimOverSubsetsIsRejected() {
        var claim =
                """
                record Small(Set<HostId> voters, Poll poll) implements Invariant {
                    public boolean holds() { return voters.size() < 20; }
                }
                """;
        assertEquals(
                "the parameter voters, which ranges over collections",
                unsupportedConstructOf(withMembers(QUORUMS, claim)));
    }
}

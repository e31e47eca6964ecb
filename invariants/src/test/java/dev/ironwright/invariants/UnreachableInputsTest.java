package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.Specified;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/// Tests that model code that fails only where a plain search never runs it does not change the
/// verdict of an optimized search.
@Timeout(60)
class UnreachableInputsTest {
    private static final Plan PLAN =
            Plan.DEFAULT.withDeadlock(false).withWorkers(1).withStepTime(Duration.ofSeconds(1));
    private static final Plan SYMBOLIC = PLAN.withOrder(Order.SYMBOLIC);
    private static final CountDownLatch ALL_TESTED = new CountDownLatch(1);

    /// Lets the instrumented copy of a model, which has its own static fields, report to the test.
    private static final String UNREACHABLE_PROPERTY = "UnreachableInputsTest.unreachable";

    @AfterAll
    static void releaseHangingThreads() {
        ALL_TESTED.countDown();
    }

    enum Failure {
        HANG,
        EXCEPTION,
        STACK_OVERFLOW,
        OUT_OF_MEMORY;

        boolean occur() {
            switch (this) {
                case HANG -> Uninterruptibles.awaitUninterruptibly(ALL_TESTED);
                case EXCEPTION -> throw new IllegalStateException();
                case STACK_OVERFLOW -> throw new StackOverflowError();
                case OUT_OF_MEMORY -> throw new OutOfMemoryError();
            }
            return true;
        }
    }

    /// A token passes along the nodes, which also count independently. Exactly one node holds it.
    static final class Token implements Protocol<Token.Bounds> {
        record Bounds(
                @Default("3") int nodes,
                @Default("2") int jobs,
                @Default("HANG") Failure failure) {}

        record Node(int jobs, boolean passed, boolean holds) {}

        record Holders(int count) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(
                            Node.class,
                            bounds.nodes,
                            at -> Outcome.to(new Node(0, false, at.index() == 0)));
        }

        record Pass() implements PairAction<Node, Node> {
            @Override
            public Outcome<Node> step(Node self, At<Node> other, Local at) {
                return self.holds && Math.abs(other.id().index() - at.index()) == 1
                        ? to(new Node(self.jobs, true, false))
                                .write(new Node(other.state().jobs, other.state().passed, true))
                        : skip("cannot pass");
            }
        }

        record Work(Bounds bounds) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return self.jobs == bounds.jobs
                        ? skip("done")
                        : to(new Node(self.jobs + 1, self.passed, self.holds));
            }
        }

        /// Reads further fields once the token has moved, so that the inputs grow repeatedly.
        static boolean isConsistent(List<Node> nodes, Bounds bounds) {
            if (nodes.getFirst().passed && nodes.stream().filter(node -> node.holds).count() != 1) {
                System.setProperty(UNREACHABLE_PROPERTY, "true");
                return bounds.failure.occur();
            }
            return true;
        }

        record OneHolder(Hosts<Node> nodes, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return isConsistent(nodes.states().toList(), bounds);
            }
        }

        record StepsKeepOneHolder(Change<Node> change, Hosts<Node> nodes, Bounds bounds)
                implements StepInvariant {
            @Override
            public boolean holds() {
                return change.before().jobs > change.after().jobs
                        || isConsistent(nodes.states().toList(), bounds);
            }
        }

        record NoHolder(Hosts<Node> nodes, Bounds bounds) implements Reachable {
            @Override
            public boolean holds() {
                return !isConsistent(nodes.states().toList(), bounds);
            }
        }

        static final class Constant implements Specification<Constant.None> {
            record None() {}

            @Override
            public Setup setup(None bounds) {
                return new Setup().shared(new Holders(1));
            }

            record Keep() implements SharedAction<Holders> {
                @Override
                public Outcome<Holders> step(Holders holders) {
                    return to(holders);
                }
            }
        }

        record Refines(Hosts<Node> nodes, Bounds bounds) implements Refinement<Holders> {
            @Override
            public Specified specification() {
                return new Constant().within(new Constant.None());
            }

            @Override
            public Holders abstraction() {
                return new Holders(isConsistent(nodes.states().toList(), bounds) ? 1 : 0);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"OneHolder", "StepsKeepOneHolder", "NoHolder", "Refines"})
    void symbolicSearchNeverEvaluatesClaimsOnUnreachableCombinationsOfValues(String claim) {
        for (var failure : Failure.values()) {
            var instance =
                    Model.of(Token.class)
                            .claiming(List.of(claim))
                            .within(new Token.Bounds(3, 2, failure));
            var expected = Agreement.check(instance, PLAN);
            var report = Agreement.check(instance, SYMBOLIC.withOptimizations(Optimizations.EAGER));

            assertFalse(Boolean.getBoolean(UNREACHABLE_PROPERTY), failure::name);
            assertEquals(expected.verdict(), report.verdict());
            assertEquals(expected.census().distinct(), report.census().distinct());
        }
    }

    /// A counter whose step fails two steps after the invariant is violated.
    static final class Overrun implements Protocol<Overrun.FailureChoice> {
        record FailureChoice(@Default("HANG") Failure failure) {}

        record Counter(int n) {}

        @Override
        public Setup setup(FailureChoice bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)));
        }

        record Count(FailureChoice bounds) implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return self.n == 32 && bounds.failure.occur()
                        ? stay()
                        : to(new Counter(self.n + 1));
            }
        }

        record Small(At<Counter> counter) implements Invariant {
            @Override
            public boolean holds() {
                return counter.state().n < 30;
            }
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource
    void symbolicSearchReportsTheViolationWhenALaterStepWouldFail(Failure failure) {
        var instance = Model.of(Overrun.class).within(new Overrun.FailureChoice(failure));

        var violated =
                assertInstanceOf(
                        Verdict.Violated.class, Agreement.check(instance, SYMBOLIC).verdict());
        assertEquals(31, violated.trace().length());
    }

    /// A peer hands a token to the other, and both count independently.
    static final class Handover implements Protocol<Handover.NoBounds> {
        record NoBounds() {}

        record Peer(boolean holds, int jobs) {}

        record Grant() implements Message {}

        @Override
        public Setup setup(NoBounds bounds) {
            return new Setup()
                    .over(Network.UNORDERED)
                    .hosts(Peer.class, 2, at -> Outcome.to(new Peer(at.index() == 0, 0)));
        }

        record Give() implements HostAction<Peer> {
            @Override
            public Outcome<Peer> step(Peer self, Local at) {
                return self.holds && at.index() == 0
                        ? to(new Peer(false, self.jobs)).send(at.next(), new Grant())
                        : skip("cannot give");
            }
        }

        record Take() implements Receive<Peer, Grant> {
            @Override
            public Outcome<Peer> step(Peer self, Packet<Grant> in, Local at) {
                return to(new Peer(true, self.jobs));
            }
        }

        record Work() implements HostAction<Peer> {
            @Override
            public Outcome<Peer> step(Peer self, Local at) {
                return self.jobs == 2 ? skip("done") : to(new Peer(self.holds, self.jobs + 1));
            }
        }

        record Exclusive(At<Peer> one, At<Peer> other) implements Invariant {
            @Override
            public boolean holds() {
                return one.id().equals(other.id())
                        || !one.state().holds
                        || !other.state().holds
                        || Failure.HANG.occur();
            }
        }
    }

    @Tag("integration")
    @Test
    void partialOrderReductionIsTurnedOffIfAClaimHangsOnUnreachableInputs() {
        var instance = Model.of(Handover.class).within(new Handover.NoBounds());
        var report = Agreement.check(instance, PLAN.withPartialOrder(Plan.PartialOrder.ON));

        assertEquals(new Verdict.Holds(), report.verdict());
        assertTrue(
                report.partialOrder().why().contains("did not return"), report.partialOrder()::why);
    }
}

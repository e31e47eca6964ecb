package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.checkpoint.SearchIdentity;
import dev.ironwright.explorer.reference.Orbits;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.UpdateStream;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// The rules of the network of connections.
class ConnectionsTest {

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1);

    @ParameterizedTest
    @CsvSource({
        "partitions=2, NoGap, holds",
        "partitions=1 network=ORDERED, NoGap, violated",
        "resets=1, NoGap, violated",
        "primaryCrashes=1, NoGap, violated",
        "backupCrashes=1, NoGap, violated",
        "resets=1 partitions=1, NoSilentGap, holds",
        "primaryCrashes=1 backupCrashes=1, NoSilentGap, holds",
        "resets=2 resends=true capacity=1, NoSilentGap, holds",
        "drops=1 network=ORDERED, NoSilentGap, violated"
    })
    void gapOccursOnlyAtAReportedReset(String settings, String claim, String verdict) {
        var instance = UpdateStream.with(settings).claiming(List.of(claim));
        assertEquals(verdict, Agreement.on(instance, PLAN).verdict());
    }

    @ParameterizedTest
    @CsvSource({
        "primaryCrashes=1 network=ORDERED, holds",
        "primaryCrashes=1, liveness",
        "primaryCrashes=1 resends=true, liveness",
        "primaryCrashes=1 resends=true restarts=true, holds",
        "backupCrashes=1 restarts=true, liveness",
        "backupCrashes=1 resends=true restarts=true, holds",
        "partitions=1, holds",
        "resets=1, liveness",
        "resets=2 resends=true, holds"
    })
    void writtenUpdateSurvivesOnlyIfItIsResent(String settings, String verdict) {
        var instance = UpdateStream.with(settings).claiming(List.of("WrittenSurvives"));
        var result = LivenessChecker.check(instance, PLAN, new Control(), _ -> {});
        assertEquals(verdict, result.claimResults().getFirst().verdict().label());
    }

    @Test
    void resetLosesASuffixAndIsReportedAtTheGap() {
        assertReplays(
                "resets=1",
                """
                primary0: Write
                primary0: Write
                check: not enabled lose: primary0 -> backup0 Update[number=2]
                reset: primary0 backup0
                check: not enabled reset: backup0 primary0
                primary0: Write
                check: not enabled lose: primary0 -> backup0 Update[number=1] because a connection loses only the packet that directly precedes a reset
                check: not enabled lose: primary0 -> backup0 Update[number=3]
                check: not enabled lose: primary0 -> backup0 ConnectionReset
                lose: primary0 -> backup0 Update[number=2]
                check: not enabled backup0: Notice
                backup0: Apply <- primary0 Update[number=1]
                check: not enabled backup0: Apply
                backup0: Notice
                backup0: Apply <- primary0 Update[number=3]
                primary0: Resend <- backup0 ConnectionReset
                """);
    }

    @Test
    void hostLearnsOfAResetOnlyAfterItHasClosedItsOwnEnd() {
        assertReplays(
                "resets=1",
                """
                close: backup0 -> primary0
                check: not enabled close: backup0 -> primary0
                check: not enabled primary0: Resend because a ConnectionReset is in flight, but the host must first close its end of the connection
                primary0: Write
                close: primary0 -> backup0
                check: not enabled close: backup0 -> primary0
                lose: primary0 -> backup0 Update[number=1]
                primary0: Resend
                backup0: Notice
                """);
    }

    /// The first host sends to the second, directly and through the third. The latter gets a reply.
    static final class Triangle implements Protocol<Triangle.NoBounds> {
        record NoBounds() {}

        /// @param early whether the direct packet arrived before a reset of its connection
        record Corner(boolean sent, boolean wasReset, Optional<Boolean> early) {}

        record Direct() implements Message {}

        record Relayed() implements Message {}

        @Override
        public Setup setup(NoBounds bounds) {
            return new Setup()
                    .hosts(
                            Corner.class,
                            3,
                            _ -> Outcome.to(new Corner(false, false, Optional.empty())))
                    .over(Network.CONNECTIONS)
                    .faults(new Faults().resets(1))
                    .mayStop();
        }

        record Start() implements HostAction<Corner> {
            @Override
            public Outcome<Corner> step(Corner self, Local at) {
                if (at.index() != 0 || self.sent) return skip("does not start");
                return to(new Corner(true, self.wasReset, self.early))
                        .send(at.role().get(1), new Direct())
                        .send(at.role().get(2), new Relayed());
            }
        }

        record Relay() implements Receive<Corner, Relayed> {
            @Override
            public Outcome<Corner> step(Corner self, Packet<Relayed> in, Local at) {
                return at.index() == 2
                        ? to(self).send(at.role().get(1), new Relayed())
                        : to(self).send(at.role().get(0), new Direct());
            }
        }

        record Take() implements Receive<Corner, Direct> {
            @Override
            public Outcome<Corner> step(Corner self, Packet<Direct> in, Local at) {
                return to(new Corner(self.sent, self.wasReset, Optional.of(!self.wasReset)));
            }
        }

        record Notice() implements Receive<Corner, ConnectionReset> {
            @Override
            public Outcome<Corner> step(Corner self, Packet<ConnectionReset> in, Local at) {
                return in.source().index() == 2
                        ? stay()
                        : to(new Corner(self.sent, true, self.early));
            }
        }

        /// This holds if both ends close at once, because the reply is then the later packet.
        record EndsCloseTogether(At<Corner> first, At<Corner> second) implements Invariant {
            @Override
            public boolean holds() {
                return !(first.id().index() == 0
                        && first.state().early.orElse(false)
                        && !second.state().early.orElse(true));
            }
        }
    }

    @Test
    void thirdHostRevealsThatTheEndsCloseAtDifferentTimes() {
        var instance = Model.of(Triangle.class).within(new Triangle.NoBounds());

        assertEquals("violated", Agreement.on(instance, PLAN).verdict());
    }

    @Test
    void crashedHostLosesItsIncomingPacketsAndBlocksNoSender() {
        assertReplays(
                "backupCrashes=1 capacity=1",
                """
                primary0: Write
                check: not enabled primary0: Write
                crash: backup0
                primary0: Resend
                primary0: Write
                check: network has no Update
                restart: backup0
                primary0: Write
                primary0: Resend
                backup0: Notice
                backup0: Apply <- primary0 Update[number=3]
                """);
    }

    /// Each node remembers the last peer whose connection was reset.
    static final class Mesh implements Protocol<Mesh.Bounds> {
        record Bounds() {}

        record Node(Optional<HostId> suspect) {}

        @Override
        public Setup setup(Bounds bounds) {
            var trusting = new Node(Optional.empty());
            return new Setup()
                    .hosts(Node.class, 3, _ -> Outcome.to(trusting))
                    .symmetric(Node.class)
                    .over(Network.CONNECTIONS)
                    .faults(new Faults().resets(1).crashes(Node.class, 1, _ -> trusting))
                    .mayStop();
        }

        record Suspect() implements Receive<Node, ConnectionReset> {
            @Override
            public Outcome<Node> step(Node self, Packet<ConnectionReset> in, Local at) {
                return to(new Node(Optional.of(in.source())));
            }
        }
    }

    @Test
    void symmetryReductionVisitsOneStatePerOrbitIfHostsReceiveResets() {
        var instance = Model.of(Mesh.class).within(new Mesh.Bounds());
        var report = Agreement.check(instance, PLAN.withSymmetry(Plan.Symmetry.ON));
        assertTrue(report.symmetry().reduced());
        assertEquals(Orbits.of(instance).distinct(), report.census().distinct());
    }

    private static void assertReplays(String settings, String steps) {
        var scenario = Scenario.parse("steps.scenario", "Steps\nmodel: steps\n\n" + steps);
        var replayer =
                new ScenarioReplayer(UpdateStream.with(settings).claiming(List.of("NoSilentGap")));
        assertEquals(List.of(), replayer.replay(scenario).failureMessages());
    }

    @ParameterizedTest
    @CsvSource({"drops=1, allows drops", "resets=1 network=ORDERED, has no connections"})
    void faultOfAnotherNetworkIsRejected(String settings, String message) {
        var thrown = assertThrows(MistakeException.class, () -> UpdateStream.with(settings));
        assertTrue(thrown.mistake().what().contains(message), thrown::toString);
    }

    @Test
    void checkpointWithoutTheHalvesOfAResetIsNotResumed() {
        var current = SearchIdentity.describeSearch(UpdateStream.with("resets=1"), PLAN);
        var released = new LinkedHashMap<>(current);
        released.remove("closes");

        var thrown =
                assertThrows(
                        CheckpointException.class,
                        () -> SearchIdentity.codeMayHaveChanged(released, current));
        assertTrue(thrown.isOfEarlierChecker());
        assertFalse(
                SearchIdentity.describeSearch(UpdateStream.with("backupCrashes=1"), PLAN)
                        .containsKey("closes"));
    }

    @Test
    void modelCannotSendAMarker() {
        var peer = new HostId("backup", 0);
        assertThrows(
                IllegalArgumentException.class,
                () -> Outcome.to(0).send(peer, new ConnectionReset()));
    }

    @Test
    void symbolicSearchSupportsOnlyPartitions() {
        var plan = PLAN.withOrder(Order.SYMBOLIC);
        var partitioned = UpdateStream.with("partitions=1").claiming(List.of("NoGap"));
        assertEquals(
                Agreement.on(partitioned, PLAN).distinct(),
                Agreement.check(partitioned, plan).census().distinct());
        var thrown =
                assertThrows(
                        MistakeException.class,
                        () -> Agreement.check(UpdateStream.with("resets=1"), plan));
        assertTrue(thrown.mistake().what().contains("on connections"), thrown::toString);
    }
}

package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

/// Tests which losses `fairLoss` excludes, in the complete check and in the random search.
class FairLossTest {
    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1).withDeadlock(false);

    enum Case {
        BUSY,
        ORDERED,
        NEVER_READY,
        FORGETFUL,
        STOPPED,
        UNDELIVERED,
        CRASH,
        PARTITION,
        DROP_BUDGET
    }

    /// A sender repeats a packet for a receiver that alternates between busy and ready.
    public static final class Retry implements Protocol<Retry.Bounds> {
        record Bounds(@Default("BUSY") Case kind, @Default("true") boolean fairLoss) {}

        record Sender() {}

        record Receiver(boolean isReady, boolean hasHeard) {}

        record Ping() implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            var setup =
                    new Setup()
                            .hosts(Sender.class, 1, _ -> Outcome.to(new Sender()))
                            .hosts(Receiver.class, 1, _ -> Outcome.to(new Receiver(false, false)))
                            .over(
                                    switch (bounds.kind) {
                                        case ORDERED -> Network.ORDERED_LOSSY;
                                        case DROP_BUDGET -> Network.UNORDERED;
                                        default -> Network.UNORDERED_LOSSY;
                                    })
                            .weaklyFair(Resend.class, Turn.class)
                            .fairDelivery()
                            .faults(faults(bounds.kind));
            return bounds.fairLoss ? setup.fairLoss() : setup;
        }

        private static Faults faults(Case kind) {
            return switch (kind) {
                case CRASH -> new Faults().crashes(Receiver.class, 1, it -> it);
                case PARTITION -> new Faults().partitions(1);
                case DROP_BUDGET -> new Faults().drops(2);
                default -> new Faults();
            };
        }

        @Triggered(Trigger.TIMEOUT)
        record Resend() implements HostAction<Sender> {
            @Override
            public Outcome<Sender> step(Sender self, Local at) {
                return to(self).send(new HostId("receiver", 0), new Ping());
            }
        }

        record Turn() implements HostAction<Receiver> {
            @Override
            public Outcome<Receiver> step(Receiver self, Local at) {
                return to(new Receiver(!self.isReady, self.hasHeard));
            }
        }

        record Hear(Bounds bounds) implements Receive<Receiver, Ping> {
            @Override
            public Outcome<Receiver> step(Receiver self, Packet<Ping> in, Local at) {
                return self.isReady && bounds.kind != Case.NEVER_READY
                        ? to(new Receiver(true, bounds.kind != Case.FORGETFUL))
                        : skip("is busy");
            }
        }

        /// With room for one copy, the sender can only continue after a receipt or a loss.
        record FewCopies(PacketCopies<Ping> copies, Bounds bounds) implements Constraint {
            @Override
            public boolean holds() {
                return copies.size() <= (bounds.kind == Case.NEVER_READY ? 2 : 1);
            }
        }

        @Assumed("the packet is fair")
        record Covered(Bounds bounds) implements FairOnly {
            @Override
            public boolean holds() {
                return true;
            }

            @Override
            public boolean runs(HostId host) {
                return bounds.kind != Case.STOPPED || host.role().equals("sender");
            }

            @Override
            public boolean delivers(Packet<?> packet) {
                return bounds.kind != Case.UNDELIVERED;
            }
        }

        @Proof(uses = Covered.class)
        record Hears(At<Receiver> receiver) implements Eventually {
            @Override
            public boolean holds() {
                return receiver.state().hasHeard;
            }
        }
    }

    /// Blocks a third copy, so that no verdict depends on a bound.
    public static final class Blocking implements Protocol<Retry.Bounds> {
        @Override
        public Setup setup(Retry.Bounds bounds) {
            return new Retry().setup(bounds).capacity(2);
        }
    }

    private static Instance retry(Case kind, boolean fairLoss) {
        return Model.of(Retry.class).within(new Retry.Bounds(kind, fairLoss));
    }

    private static LivenessReport check(Instance instance) {
        return LivenessChecker.check(instance, PLAN, new Control(), _ -> {});
    }

    private static Lasso lassoOf(Instance instance) {
        return assertInstanceOf(Verdict.NotLive.class, check(instance).report().verdict()).lasso();
    }

    private static Optional<String> violatedFairness(Lasso lasso, Instance instance) {
        return new ExecutionChecker(instance)
                .violatedFairness(lasso, instance.model().claim("Hears").orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({
        "BUSY, false, liveness",
        "BUSY, true, holds",
        "ORDERED, false, liveness",
        "ORDERED, true, holds",
        "NEVER_READY, true, liveness",
        "DROP_BUDGET, false, holds",
        "DROP_BUDGET, true, holds"
    })
    void busyReceiverNeedsFairLoss(Case kind, boolean fairLoss, String verdict) {
        var model =
                Model.of(
                        Blocking.class,
                        List.of(
                                Retry.Resend.class,
                                Retry.Turn.class,
                                Retry.Hear.class,
                                Retry.Hears.class));
        var result = check(model.within(new Retry.Bounds(kind, fairLoss)));
        assertEquals(verdict, result.claimResults().getFirst().verdict().label());
    }

    @ParameterizedTest
    @CsvSource({"NEVER_READY", "FORGETFUL", "STOPPED", "UNDELIVERED", "CRASH", "PARTITION"})
    void bothSearchesFindTheLassosThatRemainFair(Case kind) {
        var instance = retry(kind, true);
        assertEquals(Optional.empty(), violatedFairness(lassoOf(instance), instance));
        var stall = StallSearchTest.search(instance, 1, 500, PLAN).stalls().confirmed();
        assertEquals(
                Optional.empty(),
                violatedFairness(stall.orElseThrow().lasso().orElseThrow(), instance));
    }

    @Test
    void randomSearchFindsNoStallOfABusyReceiver() {
        var stalls = StallSearchTest.search(retry(Case.BUSY, true), 1, 500, PLAN).stalls();
        assertEquals(Optional.empty(), stalls.confirmed());
        assertEquals(List.of(), stalls.suspected());
    }

    @Test
    void replayRejectsALoopThatLosesEveryCopy() {
        var lasso = lassoOf(retry(Case.BUSY, false));
        assertEquals(Optional.empty(), violatedFairness(lasso, retry(Case.BUSY, false)));
        assertTrue(
                violatedFairness(lasso, retry(Case.BUSY, true))
                        .orElseThrow()
                        .startsWith("receipt after the loss of "));
    }
}

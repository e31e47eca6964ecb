package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Tests that the time limit and cancellation end a check whose time is spent in model code.
@Timeout(60)
class ExpensiveModelCodeTest {
    private static final int FAN_OUT = 1000;
    private static final Duration CALL_TIME = Duration.ofMillis(20);
    private static final Plan PLAN = Plan.DEFAULT.withDeadlock(false).withWorkers(1);
    private static final AtomicInteger EXPENSIVE_CALLS = new AtomicInteger();

    /// Is stopped by the first expensive call.
    private static volatile Control controlToStop = new Control();

    enum Callback {
        STEP,
        INVARIANT,
        CONSTRAINT,
        LIVENESS_CLAIM,
        CHAIN
    }

    /// One state with a thousand successors, so that all calls fall into one batch.
    static final class Star implements Protocol<Star.Bounds> {
        record Bounds(@Default("STEP") Callback expensiveCallback) {
            boolean run(Callback callback) {
                if (callback == expensiveCallback) {
                    EXPENSIVE_CALLS.incrementAndGet();
                    controlToStop.stop();
                    Uninterruptibles.sleepUninterruptibly(CALL_TIME);
                }
                return true;
            }
        }

        record Value(int n) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().shared(new Value(0)).weaklyFair(Leave.class);
        }

        record Leave(Bounds bounds) implements SharedAction<Value> {
            @Override
            public Outcome<Value> step(Value value) {
                return bounds.run(Callback.STEP) && value.n == 0
                        ? oneOf(
                                IntStream.rangeClosed(1, FAN_OUT)
                                        .mapToObj(n -> to(new Value(n)))
                                        .toList())
                        : skip("has left");
            }
        }

        record Safe(Value value, Bounds bounds) implements Invariant {
            @Override
            public boolean holds() {
                return bounds.run(Callback.INVARIANT);
            }
        }

        record Bounded(Value value, Bounds bounds) implements Constraint {
            @Override
            public boolean holds() {
                return bounds.run(Callback.CONSTRAINT);
            }
        }

        record Leaves(Value value, Bounds bounds) implements AlwaysEventually {
            @Override
            public boolean holds() {
                return bounds.run(Callback.LIVENESS_CLAIM) && value.n > 0;
            }
        }

        record LeavesByChain(Value value, Bounds bounds) implements Chain {
            @Override
            public List<Link> links() {
                return List.of(link("at the centre", value.n == 0).by(Leave.class));
            }

            @Override
            public boolean reached() {
                return bounds.run(Callback.CHAIN) && value.n > 0;
            }
        }
    }

    private static void assertStops(
            Verdict.Limit limit, Callback callback, Plan plan, Control control) {
        EXPENSIVE_CALLS.set(0);
        var instance = Model.of(Star.class).within(new Star.Bounds(callback));
        var verdict =
                LivenessChecker.check(instance, plan, control, Progress.Listener.SILENT)
                        .report()
                        .verdict();

        assertEquals(limit, assertInstanceOf(Verdict.HoldsWithin.class, verdict).limit());
        assertTrue(EXPENSIVE_CALLS.get() < FAN_OUT / 2, EXPENSIVE_CALLS::toString);
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({
        "STEP, BREADTH_FIRST",
        "INVARIANT, BREADTH_FIRST",
        "CONSTRAINT, BREADTH_FIRST",
        "INVARIANT, DEPTH_FIRST",
        "INVARIANT, ITERATIVE_DEEPENING",
        "INVARIANT, SYMBOLIC",
        "LIVENESS_CLAIM, BREADTH_FIRST",
        "CHAIN, BREADTH_FIRST"
    })
    void cancellationEndsCheckBetweenExpensiveCalls(Callback callback, Order order) {
        controlToStop = new Control();
        assertStops(Verdict.Limit.CANCELLED, callback, PLAN.withOrder(order), controlToStop);
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource(names = {"INVARIANT", "LIVENESS_CLAIM"})
    void timeLimitEndsCheckBetweenExpensiveCalls(Callback callback) {
        assertStops(
                Verdict.Limit.TIME,
                callback,
                PLAN.withMaxTime(Duration.ofSeconds(1)),
                new Control());
    }

    @Test
    void cancellationEndsSimulationBeforeNextExpensiveCall() {
        EXPENSIVE_CALLS.set(0);
        controlToStop = new Control();
        var tables = new Tables(Model.of(Star.class).within(new Star.Bounds(Callback.CONSTRAINT)));
        var plan = new WalkPlan(Seeds.of(0), 1, 10, false, WalkPlan.Choice.UNIFORM);
        var verdict =
                new RandomWalkSimulator(tables, Monitors.of(tables), plan)
                        .run(controlToStop, _ -> {})
                        .verdict();

        assertEquals(
                Verdict.Limit.CANCELLED,
                assertInstanceOf(Verdict.HoldsWithin.class, verdict).limit());
        assertEquals(1, EXPENSIVE_CALLS.get());
    }
}

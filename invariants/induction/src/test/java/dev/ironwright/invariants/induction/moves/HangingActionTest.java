package dev.ironwright.invariants.induction.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

@Timeout(60)
@Tag("integration")
class HangingActionTest {

    private static final CountDownLatch RELEASED = new CountDownLatch(1);

    @AfterAll
    static void releaseHangingThreads() {
        RELEASED.countDown();
    }

    record Bounds() {}

    record Counter(boolean armed) {}

    static final class Hanging implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(false)));
        }

        record Spin() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                if (self.armed) {
                    Uninterruptibles.awaitUninterruptibly(RELEASED);
                }
                return stay();
            }
        }
    }

    @Test
    void actionThatHangsInAnUnreachableStateIsReportedWithThatState() {
        var instance = Model.of(Hanging.class).within(new Bounds());
        var space =
                new StateSpace(instance, new ObservedValues(() -> new StateSample(instance)), 100);
        var budget = new TimeBudget(InductionLimits.DEFAULT, new Control());

        var thrown =
                assertThrows(
                        MistakeException.class,
                        () ->
                                HangGuard.runWithWatchdog(
                                        Duration.ofSeconds(1),
                                        budget,
                                        () -> {
                                            var _ = new TransitionSet(space, 1000);
                                        }));

        assertEquals(Mistake.Kind.STEP_HANGS, thrown.mistake().kind());
        assertEquals(Optional.of("Spin"), thrown.mistake().site().action());
        assertTrue(thrown.mistake().site().state().orElseThrow().endsWith("Counter[armed=true]"));
    }
}

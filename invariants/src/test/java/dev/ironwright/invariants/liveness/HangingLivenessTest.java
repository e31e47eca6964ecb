package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;

@Timeout(60)
class HangingLivenessTest {

    private static final CountDownLatch RELEASED = new CountDownLatch(1);

    @AfterAll
    static void releaseHangingThreads() {
        RELEASED.countDown();
    }

    record Bounds() {}

    record Counter(int n) {}

    static final class Hanging implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0))).clocks(1);
        }

        record Spin(Clock now) implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                if (now.tick() > 1) {
                    Uninterruptibles.awaitUninterruptibly(RELEASED);
                }
                return to(new Counter(1 - self.n));
            }
        }

        record ReachesTwo(At<Counter> at) implements LeadsTo {
            @Override
            public boolean from() {
                return at.state().n == 0;
            }

            @Override
            public boolean to() {
                return at.state().n == 2;
            }
        }
    }

    @Test
    void actionThatHangsOnlyBeyondTheClockBoundIsReported() {
        var plan = Plan.DEFAULT.withWorkers(1).withStepTime(Duration.ofSeconds(1));

        var result =
                LivenessChecker.check(
                        Model.of(Hanging.class).within(new Bounds()),
                        plan,
                        new Control(),
                        Progress.Listener.SILENT);

        var mistake = assertInstanceOf(Verdict.Failed.class, result.report().verdict()).mistake();
        assertEquals(Mistake.Kind.STEP_HANGS, mistake.kind());
        assertEquals(Hanging.Spin.class.getName(), mistake.site().type());
    }
}

package dev.ironwright.explorer.partialorder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

@Timeout(60)
class HangingAnalysisTest {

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
            return new Setup().hosts(Counter.class, 1, _ -> Outcome.to(new Counter(0)));
        }

        record Spin() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                Uninterruptibles.awaitUninterruptibly(RELEASED);
                return stay();
            }
        }
    }

    @Test
    void hangingActionAbortsDependencyAnalysisWithoutFailingTheSearch() {
        var tables = new Tables(Model.of(Hanging.class).within(new Bounds()));
        assertEquals(1, tables.initial().size());
        var effort = new PartialOrderReducer.AnalysisLimits(100, Duration.ofMillis(50));
        Function<LocalGraph, ClaimVisibility> visibility =
                _ -> {
                    throw new AssertionError("the graph cannot be complete");
                };

        var thrown =
                assertThrows(
                        PartialOrderReducer.DependencyAnalysisException.class,
                        () -> new PartialOrderReducer(tables, effort, visibility));

        assertEquals("the dependency analysis timed out", thrown.getMessage());
        assertEquals(Optional.empty(), tables.hanging(0));
    }
}

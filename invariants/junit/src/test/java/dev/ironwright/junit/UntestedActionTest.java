package dev.ironwright.junit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;

import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

import java.util.List;
import java.util.Map;

class UntestedActionTest {

    /// A client whose request may time out, if it has the budget for that.
    public static final class Call implements Protocol<Call.Bounds> {
        record Bounds(@Default("1") int timeouts) {}

        enum Phase {
            IDLE,
            TIMED_OUT,
            DONE
        }

        record Client(Phase phase) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Client.class, 1, _ -> Outcome.to(new Client(Phase.IDLE)))
                    .mayStop();
        }

        record Request(Bounds bounds) implements HostAction<Client> {
            @Override
            public Outcome<Client> step(Client self, Local at) {
                if (self.phase != Phase.IDLE) {
                    return skip("has sent its request");
                }
                var done = to(new Client(Phase.DONE));
                return bounds.timeouts == 0
                        ? done
                        : oneOf(List.of(done, to(new Client(Phase.TIMED_OUT))));
            }
        }

        record GiveUp() implements HostAction<Client> {
            @Override
            public Outcome<Client> step(Client self, Local at) {
                return self.phase == Phase.TIMED_OUT
                        ? to(new Client(Phase.DONE))
                        : skip("has no timeout");
            }
        }
    }

    private static final class CallDriver implements Driver {
        private final boolean timesOut;
        private Call.Phase phase = Call.Phase.IDLE;

        CallDriver(boolean timesOut) {
            this.timesOut = timesOut;
        }

        @Override
        public void perform(HostId host, Action<?> action) {
            phase =
                    timesOut && action instanceof Call.Request
                            ? Call.Phase.TIMED_OUT
                            : Call.Phase.DONE;
        }

        @Override
        public Map<String, ?> observe(HostId host) {
            return Map.of("phase", phase);
        }
    }

    @Test
    void actionBehindAnOutcomeThatNeverOccursFailsUnlessItIsAccepted() {
        var message = failureOf(check(1, false));
        assertTrue(message.startsWith("In doubt: no transition of GiveUp was covered"), message);
        assertTrue(message.contains("make that choice a parameter"), message);
        assertTrue(message.endsWith("add acceptUntested(\"GiveUp\")."), message);
        assertTrue(failureOf(check(1, false).acceptUntested("Request")).contains("GiveUp"));
        assertTrue(check(1, false).acceptUntested("GiveUp").run().report().contains("In doubt"));
    }

    @Test
    void actionBeyondTheBoundsFailsUnlessAWalkCoversIt() {
        assertTrue(failureOf(check(0, true)).contains("Raise the bounds"));
        var report = check(0, true).walks(new Call.Bounds(1), 1, 2).run().report();
        assertFalse(report.contains("In doubt"), report);
    }

    private static ImplementationCheck<Call.Bounds> check(int timeouts, boolean timesOut) {
        return ImplementationCheck.of(
                new Call(),
                new Call.Bounds(timeouts),
                it -> new CallDriver(timesOut && it.timeouts() > 0));
    }

    private static String failureOf(ImplementationCheck<Call.Bounds> check) {
        return assertThrows(AssertionFailedError.class, check::run).getMessage();
    }
}

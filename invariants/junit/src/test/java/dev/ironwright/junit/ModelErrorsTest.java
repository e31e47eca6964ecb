package dev.ironwright.junit;

import static dev.ironwright.junit.ProtocolCheck.assertHolds;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.*;

import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

/// Tests that each protocol nested in a test class reports only its own modelling errors.
class ModelErrorsTest {

    record Bounds() {}

    record Host(int count) {}

    static final class Asserting implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(0)));
        }

        record Count() implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                assert self.count < 2 : "counted too far";
                return to(new Host((self.count + 1) % 4));
            }
        }
    }

    static final class Discarding implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            var setup = new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(0)));
            setup.over(Network.ORDERED);
            return setup;
        }

        record Idle() implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                return stay();
            }
        }
    }

    @Test
    void failedAssertionInModelFailsTheTest() {
        assertFails(new Asserting(), "AssertionError");
    }

    @Test
    void discardedSetupResultFailsTheTest() {
        assertFails(new Discarding(), "discarded");
    }

    private static void assertFails(Protocol<?> protocol, String expected) {
        var failure = assertThrows(AssertionFailedError.class, () -> assertHolds(protocol));
        assertTrue(failure.toString().contains(expected), failure::toString);
    }
}

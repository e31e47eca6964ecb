package dev.ironwright.junit.limit;

import static dev.ironwright.junit.ProtocolCheck.assertHolds;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Protocol;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Tests that a JUnit check uses the field values of the protocol object passed to it.
class InstanceTest {

    private enum Key {
        START
    }

    private static final class Configured extends Limit {
        private final Map<Key, List<Host>> starts;
        private final UnaryOperator<Host> change;

        Configured(int start, UnaryOperator<Host> change) {
            this.starts = Map.of(Key.START, List.of(new Host(start)));
            this.change = change;
        }

        @Override
        Host first() {
            return change.apply(starts.getOrDefault(Key.START, List.of()).getFirst());
        }
    }

    private static final class Impure extends Limit {
        @Override
        Host first() {
            return new Host(System.nanoTime() == 0 ? 1 : 0);
        }
    }

    private static void assertFails(String expected, Protocol<?> protocol) {
        var message =
                String.valueOf(
                        assertThrows(AssertionFailedError.class, () -> assertHolds(protocol))
                                .getMessage());
        assertTrue(message.contains(expected), message);
    }

    private Limit doubling(int start) {
        return new Limit() {
            @Override
            Host first() {
                return new Host(2 * start);
            }
        };
    }

    @Test
    void verdictDependsOnProtocolFieldValues() {
        assertHolds(new Limit());
        assertFails("Violated: Small", new Limit(9));
        assertHolds(new Limit(1));
    }

    @Test
    void anonymousProtocolSubclassKeepsCapturedValuesAndGetsOverflowChecks() {
        assertHolds(doubling(0));
        assertFails("Violated: Small", doubling(2));
        assertFails("overflow", doubling(Integer.MAX_VALUE));
    }

    @Test
    void recordEnumCollectionAndLambdaFieldsAreCopiedToModel() {
        assertHolds(new Configured(9, host -> new Limit.Host(host.n() - 9)));
        assertFails("Violated: Small", new Configured(9, host -> host));
    }

    @Test
    void impureCallInNestedProtocolIsReported() {
        assertFails("nanoTime", new Impure());
    }

    @Tag("integration")
    @Test
    void integerOverflowInClassOutsideTheModelIsNotAnError() {
        assertHolds(new Limit(2));
    }
}

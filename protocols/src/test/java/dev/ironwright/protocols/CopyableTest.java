package dev.ironwright.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import java.util.List;

/// Tests `with` in plain Java, where no loader rewrites the calls.
class CopyableTest {

    private record Replica(int view, long time, byte flags, List<String> log)
            implements Copyable<Replica> {
        Replica {
            log = log.stream().sorted().toList();
        }

        int nextView() {
            return view + 1;
        }
    }

    private record Box<T>(T content) implements Copyable<Box<T>> {}

    private static final Replica REPLICA = new Replica(1, 2, (byte) 3, List.of());

    @Test
    void withChangesOneComponentAndRunsTheCompactConstructor() {
        assertEquals(
                new Replica(7, 2, (byte) 3, List.of("a", "b")),
                REPLICA.with(Replica::log, List.of("b", "a")).with(Replica::view, 7));
        assertEquals(new Box<>("b"), new Box<>("a").with(Box::content, "b"));
    }

    @Test
    void valuesAreConvertedAsInAnAssignment() {
        assertEquals(
                new Replica(97, 5, (byte) 6, List.of()),
                REPLICA.with(Replica::time, 5).with(Replica::flags, 6).with(Replica::view, 'a'));
    }

    @Test
    void valueOfWrongTypeIsRejected() {
        for (var value : new Object[] {"x", 1L, 1.0, true, null}) {
            assertRejected("Replica.view has type int", () -> REPLICA.with(Replica::view, value));
        }
        assertRejected("has type byte", () -> REPLICA.with(Replica::flags, 128));
    }

    @Test
    void functionThatIsNotAnAccessorIsRejected() {
        List<Copyable.Accessor<Replica, Integer>> functions =
                List.of(replica -> replica.view, Replica::nextView, Replica::hashCode);
        for (var function : functions) {
            assertRejected("not an accessor of Replica", () -> REPLICA.with(function, 1));
        }
    }

    private static void assertRejected(String expectedText, Executable call) {
        var message =
                String.valueOf(assertThrows(IllegalArgumentException.class, call).getMessage());
        assertTrue(message.contains(expectedText), message);
    }
}

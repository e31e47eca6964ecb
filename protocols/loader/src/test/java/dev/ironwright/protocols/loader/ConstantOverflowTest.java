package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/// Tests that constant expressions, which javac folds, overflow no more silently than others.
class ConstantOverflowTest {

    private static Loaded load(String member) {
        var source =
                """
                import dev.ironwright.protocols.*;
                public class M implements Specification<M.Bounds> {
                    record Bounds() {}
                    record State(int n) {}
                    static final int DAY = 24 * 60 * 60 * 1000;
                    public Setup setup(Bounds bounds) { return new Setup().shared(new State(0)); }
                    record Rest() implements SharedAction<State> { public Outcome<State> step(State s) { return stay(); } }
                    %s
                }
                """
                        .formatted(member);
        return Loader.compile(List.of(new SourceFile("M.java", source)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static final long MONTH = 30 * DAY;",
                "static long f(long now) { return now + 30 * 24 * 60 * 60 * 1000; }",
                "static long f() { final int gib = 1 << 30; return 4 * gib; }",
                "static int f() { return (int) (30L * DAY); }",
                "static int f() { return -Integer.MIN_VALUE; }",
                "static long f() { return Long.MAX_VALUE + 1; }"
            })
    void overflowIsRejected(String member) {
        var error = assertThrows(LoadException.class, () -> load(member)).diagnostics().getFirst();
        assertEquals(8, error.line());
        assertTrue(error.message().contains("overflows"), error::message);
    }

    @Test
    void intendedWrapAroundIsAccepted() {
        var model =
                load(
                        """
                        static final long MONTH = 30L * DAY, LEAST = -9223372036854775808L;
                        static final int SIGN = 1 << 31, MASK = (30 * DAY) & 0xFF, LOW = (int) 0xDEADBEEFL, HIGH = (int) (MONTH * MONTH >> 3);
                        record Key(int n) { public int hashCode() { return 31 * 0x9E3779B9 + n; } }
                        """);
        assertEquals("M", model.model().type().getSimpleName());
    }
}

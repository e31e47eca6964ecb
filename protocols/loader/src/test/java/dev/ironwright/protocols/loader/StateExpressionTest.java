package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

class StateExpressionTest {

    private static final SourceFile PAIR =
            new SourceFile("Pair.java", "package toys; record Pair(int first, int second) {}");

    private static final Loaded TOY =
            Loader.compile(
                    List.of(
                            ModelText.with(
                                    "import java.util.*;",
                                    """
                                        static final int MOST = 4;
                                        private static int twice(int n) { return 2 * n; }
                                        static Pair pair(Host host) { return new Pair(host.n, MOST); }
                                    """),
                            PAIR));

    private static Object value(String text, int n) throws ReflectiveOperationException {
        var type = Class.forName("toys.Toy$Host", true, TOY.model().type().getClassLoader());
        var constructor = type.getDeclaredConstructor(int.class);
        return String.valueOf(
                StateExpression.compile(TOY, text, Map.of("host0", "toys.Toy.Host"))
                        .valueOf(List.of(constructor.newInstance(n))));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "host0.n | 3",
                "host0.n() + MOST | 7",
                "twice(host0.n) // of it | 6",
                "pair(host0).first * pair(host0).second | 12",
                "List.of(host0).stream().map(h -> h.n).toList() | [3]",
                "host0.equals(new Host(3)) | true"
            })
    void expressionIsEvaluatedInScopeOfProtocolClass(String text, String expected)
            throws ReflectiveOperationException {
        assertEquals(expected, value(text, 3));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "host0.n + | not a complete Java expression",
                "1; } int more() { return 2 | not a complete Java expression",
                "host0.m | cannot find symbol",
                "host1.n | variable host1",
                "System.nanoTime() | System.nanoTime",
                "new Object() {} | cannot declare a class"
            })
    void invalidExpressionIsRejectedWithReason(String text, String expected) {
        var thrown = assertThrows(LoadException.class, () -> value(text, 3));
        assertTrue(thrown.getMessage().contains(expected), thrown.getMessage());
    }

    @Test
    void overflowInExpressionThrows() {
        assertThrows(ArithmeticException.class, () -> value("host0.n + Integer.MAX_VALUE", 3));
    }
}

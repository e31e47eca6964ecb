package dev.ironwright.runtime.internal.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

class RequestTextTest {

    sealed interface Shape {}

    record Circle(double radius) implements Shape {}

    enum Unit implements Shape {
        POINT
    }

    sealed interface Request {}

    record Ping(long id) implements Request {}

    record Put(int id, String key, Optional<Set<Long>> values, boolean force) implements Request {}

    record Draw(int id, List<Shape> shapes, Map<Circle, Unit> units) implements Request {}

    @Test
    void textOfARequestParsesToThatRequest() {
        var requests =
                List.<Record>of(
                        new Ping(1),
                        new Put(1, "", Optional.empty(), false),
                        new Put(1, "a \"b\" \\ ]{ \n東京", Optional.of(Set.of(1L, 2L)), true),
                        new Put(1, "x".repeat(1 << 20), Optional.empty(), false),
                        new Draw(
                                1,
                                List.of(new Circle(0.5), Unit.POINT),
                                Map.of(new Circle(2), Unit.POINT)));
        for (var request : requests) {
            assertEquals(request, RequestText.parse(RequestText.of(request), Request.class));
        }
    }

    @Test
    void errorListsTheRequestsOrNamesTheComponent() {
        assertEquals(
                "the request is not valid; write one of: Ping, Put <key> <values> <force>,"
                        + " Draw <shapes> <units>. In a shell, quote the whole request",
                errorOf("Get k"));
        assertEquals(
                "yes is not a valid force; write a JSON value of the type boolean",
                errorOf("Put k null yes"));
    }

    @Test
    void errorListsTheConstantsOfAnEnum() {
        record Scale(int id, Unit unit) {}

        var error =
                assertThrows(
                        IllegalArgumentException.class,
                        () -> RequestText.parse("Scale INCH", Scale.class));
        assertEquals("INCH is not a valid unit; write one of [POINT]", error.getMessage());
    }

    private static String errorOf(String text) {
        return assertThrows(
                        IllegalArgumentException.class,
                        () -> RequestText.parse(text, Request.class))
                .getMessage();
    }

    record Pair<A, B>(A first, List<B> rest) {}

    record Point(int x, int y, String label) {}

    record Move(int id, Pair<Long, Pair<Unit, Point>> path, TreeSet<Integer> marks) {}

    @Test
    void componentsMayBeGenericRecordsAndSortedSets() {
        var inner = new Pair<>(Unit.POINT, List.of(new Point(1, 2, "a")));
        var move = new Move(1, new Pair<>(7L, List.of(inner)), new TreeSet<>(Set.of(2, 1)));
        assertEquals(move, RequestText.parse(RequestText.of(move), Move.class));
    }

    @Test
    void shortFormsThatAPersonTypesAreAccepted() {
        assertEquals(
                new Draw(1, List.of(Unit.POINT, new Circle(2)), Map.of()),
                RequestText.parse(
                        "draw [\"POINT\", {\"Circle\": {\"radius\": 2}}] {}", Request.class));
        assertEquals(
                new Put(1, "null", Optional.of(Set.of(1000L, 5L)), true),
                RequestText.parse("Put null [1e3, 5.0, \"5\"] true", Request.class));
    }

    @Test
    void constantOfASealedInterfaceNeedsNoQuotes() {
        record Add(int id, Shape shape) {}
        for (var text : List.of("POINT", "\"POINT\"", "{\"Unit\": \"POINT\"}")) {
            assertEquals(new Add(1, Unit.POINT), RequestText.parse("Add " + text, Add.class));
        }
    }

    @Test
    void errorNamesTheMisspelledPart() {
        assertEquals(
                "[{\"Circle\":{\"r\":2}}] is not a valid shapes; write a JSON value of the type"
                        + " List (Circle has no component r)",
                errorOf("Draw [{\"Circle\":{\"r\":2}}] {}"));
    }

    @Test
    void misspelledOrMissingNumberIsRejectedRatherThanSentAsZero() {
        record Plot(int id, Point point) {}
        var withoutLabel = (Plot) RequestText.parse("Plot {\"x\": 1, \"y\": 2}", Plot.class);
        assertEquals(new Point(1, 2, null), withoutLabel.point());
        for (var point : List.of("{\"x\": 1}", "{\"x\": 1, \"y\": 2, \"lable\": \"a\"}")) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> RequestText.parse("Plot " + point, Plot.class),
                    point);
        }
    }

    @Test
    void integersAreExactOrRejected() {
        record Add(int id, long total, byte small, Map<Long, Short> parts) {}
        var extreme =
                new Add(1, Long.MAX_VALUE, Byte.MIN_VALUE, Map.of(Long.MIN_VALUE, Short.MAX_VALUE));
        assertEquals(extreme, RequestText.parse(RequestText.of(extreme), Add.class));
        for (var values :
                List.of(
                        "9223372036854775808 0 {}",
                        "9007199254740992.5 0 {}",
                        "0 128 {}",
                        "0 0 {\"1\":32768}",
                        "0 0 {\"-9223372036854775809\":0}")) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> RequestText.parse("Add " + values, Add.class),
                    values);
        }
    }
}

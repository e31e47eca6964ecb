package dev.ironwright.runtime.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.machine.MachineFormat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;

/// Reads the state of one version of a machine with another.
class ChangedTypesTest {

    /// Lets each version below declare only its components.
    interface Inert<M extends Inert<M>> extends TypedMachine<M, String, String> {
        @Override
        default Applied<M, String> apply(String command) {
            throw new UnsupportedOperationException();
        }
    }

    record Bytes(@SuppressWarnings("ArrayRecordComponent") byte[] value)
            implements TypedMachine<Bytes, String, String>, Inert<Bytes> {}

    record Text(String value) implements TypedMachine<Text, String, String>, Inert<Text> {}

    @StateVersion(2)
    record LaterText(String value)
            implements TypedMachine<LaterText, String, String>, Inert<LaterText> {}

    record MaybeText(Optional<String> value)
            implements TypedMachine<MaybeText, String, String>, Inert<MaybeText> {}

    record Narrow(int value) implements TypedMachine<Narrow, String, String>, Inert<Narrow> {}

    record Wide(Long value, PVector<String> added)
            implements TypedMachine<Wide, String, String>, Inert<Wide> {}

    record Exact(BigDecimal value) implements TypedMachine<Exact, String, String>, Inert<Exact> {}

    record Rounded(double value) implements TypedMachine<Rounded, String, String>, Inert<Rounded> {}

    record Converted(int value)
            implements TypedMachine<Converted, String, String>, Inert<Converted> {
        @Override
        public String migrate(String saved) {
            return saved.replace("\"00742\"", "742");
        }
    }

    record Table(TreePMap<Long, Bytes> rows, long old)
            implements TypedMachine<Table, String, String>, Inert<Table> {}

    /// Its migration renames one component, and overlooks the changed type of another.
    @StateVersion(2)
    record Sheet(TreePMap<Long, Text> rows, long renamed)
            implements TypedMachine<Sheet, String, String>, Inert<Sheet> {
        @Override
        public String migrate(String saved, int storedVersion) {
            return saved.replace("old", "renamed");
        }
    }

    private static final Bytes HELLO = new Bytes("hello".getBytes(UTF_8));

    private static <A extends Inert<A>, B extends Inert<B>> B read(
            A stored, B initial, boolean knowsTypes) throws IOException {
        var writer = new TypedBinding<A, String, String>(stored);
        var reader = new TypedBinding<B, String, String>(initial);
        var results = new ArrayList<B>();
        new MachineFormat(knowsTypes ? writer.format() : Map.of())
                .whileReading(() -> results.add(reader.restore(writer.save(stored))));
        return results.getFirst();
    }

    private static void assertRejected(String reason, Executable reading) {
        var message = assertThrows(IllegalArgumentException.class, reading).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void changedTypesAreRejected() {
        assertRejected(
                "Text.value has changed from byte[] to String",
                () -> read(HELLO, new Text(""), true));
        assertRejected("from String to int", () -> read(new Text("742"), new Narrow(0), true));
        assertRejected(
                "from BigDecimal to double",
                () -> read(new Exact(BigDecimal.ONE), new Rounded(0), true));
        assertRejected(
                "from long to int",
                () -> read(new Wide(1L, TreePVector.empty()), new Narrow(0), true));
        assertRejected(
                "a stored value is empty",
                () -> read(new MaybeText(Optional.empty()), new LaterText(""), true));
    }

    @Test
    void migrationOfOneComponentDoesNotExcuseAnother() throws IOException {
        var sheet = new Sheet(TreePMap.empty(), 0);
        assertRejected(
                "from byte[] to String",
                () -> read(new Table(TreePMap.singleton(1L, HELLO), 5), sheet, true));
        assertEquals(5, read(new Table(TreePMap.empty(), 5), sheet, true).renamed);
    }

    @Test
    void valuesThatKeepTheirMeaningAreRead() throws IOException {
        assertEquals(-5, read(new Narrow(-5), new Wide(0L, TreePVector.empty()), true).value);
        assertEquals(
                Optional.of("a"), read(new Text("a"), new MaybeText(Optional.empty()), true).value);
        assertEquals(742, read(new Text("00742"), new Converted(0), true).value);
        assertEquals("a", read(new MaybeText(Optional.of("a")), new LaterText(""), true).value);
    }

    @Test
    void withoutStoredTypesEachScalarMustKeepItsText() throws IOException {
        assertRejected(
                "not written like the type int",
                () -> read(new Text("00742"), new Narrow(0), false));
        assertRejected(
                "not written like the type double",
                () -> read(new Exact(new BigDecimal("0.5")), new Rounded(0), false));
        assertRejected("is null", () -> read(new MaybeText(Optional.empty()), new Text(""), false));
        assertEquals(3, read(new Narrow(3), new Wide(0L, TreePVector.empty()), false).value);
    }

    @Test
    void unknownComponentIsIgnoredOnlyWhileItIsEmpty() throws IOException {
        assertEquals(1, read(new Wide(1L, TreePVector.empty()), new Narrow(0), false).value);
        assertRejected(
                "has no component added",
                () -> read(new Wide(1L, TreePVector.singleton("a")), new Narrow(0), false));
    }

    @Test
    void laterVersionIsRejected() {
        assertRejected("@StateVersion(2)", () -> read(new LaterText("a"), new Text(""), true));
    }
}

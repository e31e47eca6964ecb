package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests the editor services: code completion and renaming.
class EditorServicesTest {

    private static final SourceFile BESIDE =
            new SourceFile(
                    "Log.java",
                    """
                    package toys;
                    import java.util.List;
                    record Log(List<Integer> entries) {
                        Log {
                            entries = List.copyOf(entries);
                        }
                        int length() { return entries.size(); }
                        static Log of(Toy.Host host) { return new Log(List.of(host.n())); }
                    }
                    """);

    private static final SourceFile TOY =
            ModelText.with(
                    "import java.util.*;",
                    """
                        record Grow(Log log) implements HostAction<Host> {
                            public Outcome<Host> step(Host self, Local at) {
                                var more = log.entries().stream().map(n -> n + self.n).toList();
                                return log.length() > 2 ? skip("long") : to(new Host(more.size()));
                            }
                        }
                    """);

    /// The names that can stand where `|` is.
    private static List<String> completed(String line) {
        var text = TOY.text().replace("var more", line + "\n            var more");
        int caret = text.indexOf('|');
        var file = new SourceFile(TOY.name(), text.replace("|", ""));
        return Completion.at(List.of(file, BESIDE), file, caret).stream()
                .map(Completion::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "self.|; n",
                "if (log.le|; length",
                "int x = log.entries().si|; size",
                "return sk|; skip",
                "sel|; self",
                "Log.|; of",
                "var k = new Ho|(3); Host",
                "log.entries().forEach(entry -> ent|); entry",
                "at.|; self"
            })
    void aNameIsCompleted(String line, String name) {
        assertTrue(completed(line).contains(name), () -> completed(line).toString());
    }

    @Test
    void membersOfOneThingAreNotThoseOfAnother() {
        assertFalse(completed("self.|").contains("skip"));
        assertFalse(completed("Log.|").contains("length"));
        assertEquals(List.of("length"), completed("log.le|"));
    }

    private static List<SourceFile> renamed(SourceFile file, String place, String name) {
        int at = file.text().indexOf(place.replace("|", "")) + place.indexOf('|');
        return Renaming.rename(List.of(TOY, BESIDE), file, at, name);
    }

    @Test
    void aComponentIsRenamedInAllItsRoles() {
        var changed = renamed(BESIDE, "|entries)", "items");
        assertFalse(changed.get(1).text().contains("entries"), changed.get(1).text());
        assertTrue(changed.get(1).text().contains("items = List.copyOf(items);"));
        assertTrue(changed.get(0).text().contains("log.items().stream()"));
    }

    @Test
    void aRecordIsRenamedWithItsConstructors() {
        var changed = renamed(TOY, "Grow(|Log log)", "Journal");
        assertTrue(changed.get(0).text().contains("record Grow(Journal log)"));
        assertTrue(changed.get(1).text().contains("record Journal("));
        assertTrue(changed.get(1).text().contains("    Journal {"));
        assertTrue(
                changed.get(1)
                        .text()
                        .contains("static Journal of(Toy.Host host) { return new Journal("));
    }

    @Test
    void methodsAndVariablesAreRenamed() {
        assertTrue(renamed(TOY, "log.|length()", "size").get(1).text().contains("int size()"));
        var changed = renamed(TOY, "to(new Host(|more", "rest").getFirst().text();
        assertTrue(changed.contains("var rest = ") && changed.contains("new Host(rest.size())"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "return |skip(; leap; Select a name that this model declares",
                "Outcome<Host> |step(Host self, Local at) {; leap; Select a name that this model"
                        + " declares",
                "log.|length(); 2nd; not a valid Java identifier",
                "log.|length(); entries; would not compile",
                "var |more; self; would not compile"
            })
    void whatCannotBeRenamedIsRefused(String place, String name, String why) {
        var thrown = assertThrows(LoadException.class, () -> renamed(TOY, place, name));
        assertTrue(thrown.getMessage().contains(why), thrown.getMessage());
    }
}

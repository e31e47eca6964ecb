package dev.ironwright.reports.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

class ChangedLinesTest {
    private static ChangedLines between(String original, SourceFile file) {
        return ChangedLines.between(List.of(new SourceFile(file.name(), original)), List.of(file));
    }

    @Test
    void replacedAndDeletedLinesAreFoundDespiteIndentation() {
        var file = new SourceFile("A.java", "  a\nB\n\nc\ne\n");
        var changes = between("a\r\n b\r\nc\r\nd\r\ne\r\n", file);
        assertEquals(Set.of(2), changes.added(file));
        assertEquals(List.of(" b"), changes.removedBefore(file, 2));
        assertEquals(List.of("d"), changes.removedBefore(file, 5));
        assertTrue(changes.affect(new Span(file, 4, 5)));
    }

    @Test
    void movedMethodIsUnchanged() {
        var file = new SourceFile("A.java", "g {\n}\nf {\n}\n");
        var changes = between("f {\n}\ng {\n}\n", file);
        assertFalse(changes.affect(new Span(file, 1, 2)));
        assertFalse(changes.affect(new Span(file, 3, 4)));
    }
}

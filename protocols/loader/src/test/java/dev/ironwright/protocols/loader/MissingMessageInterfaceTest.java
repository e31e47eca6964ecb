package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class MissingMessageInterfaceTest {
    private static final SourceFile USES =
            new SourceFile(
                    "Uses.java",
                    """
                    import dev.ironwright.protocols.*;
                    record Echo() implements Receive<String, Ask> {
                        public Outcome<String> step(String self, Packet<Ask> in, Local at) {
                            Ask ask = in.message();
                            return to(self).send(at.next(), ask);
                        }
                    }
                    """);

    private static List<Diagnostic> errorsOf(SourceFile... files) {
        return EditedSources.compile(List.of(files), List.of()).errors();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    record Ask(int term)                        | /* { */ {}
                    record Ask() implements Copyable<Ask>       | {}
                    enum Ask                                    | { YES }
                    sealed interface Ask                        | permits A {} record A() implements Ask {}
                    """)
    void allUsesGiveOneErrorAtTheDeclarationWhichTheFixRemoves(String header, String rest) {
        var text = "import dev.ironwright.protocols.*;\n" + header + " " + rest;
        var file = new SourceFile("Ask.java", text);
        var errors = errorsOf(USES, file);
        assertEquals(1, errors.size(), errors::toString);
        assertEquals("Ask" + MissingMessageInterface.PROBLEM, errors.getFirst().message());
        assertEquals(2, errors.getFirst().line());

        var fix =
                MissingMessageInterface.near(List.of(USES, file), file, text.indexOf(header))
                        .orElseThrow();
        assertEquals(text.indexOf(header) + header.length(), fix.insertionOffset());
        var fixed = new StringBuilder(text).insert(fix.insertionOffset(), fix.insertion());
        assertEquals(List.of(), errorsOf(USES, new SourceFile("Ask.java", fixed.toString())));
    }

    @Test
    void anotherBoundKeepsTheCompilersError() {
        var text = "record Ask() {} record Box<M extends Number>() {} record User(Box<Ask> box) {}";
        var message = errorsOf(new SourceFile("Ask.java", text)).getFirst().message();
        assertTrue(message.contains("not within bounds"), message);
    }
}

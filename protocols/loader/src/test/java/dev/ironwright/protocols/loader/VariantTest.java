package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.internal.source.VariantPatch;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class VariantTest {

    private static final SourceFile SOURCE =
            new SourceFile(
                    "Toy.java",
                    """
                    class Toy {
                        int one() {
                            return 1;
                        }

                        int two() {
                            return 2;
                        }
                    }
                    """);

    private static VariantPatch patch(String text) {
        return VariantPatch.read(new SourceFile("Toy.odd.variant", text));
    }

    private static String applied(String text) {
        return patch(text).applyTo(List.of(SOURCE)).getFirst().text();
    }

    private static List<Diagnostic> errors(String text) {
        return assertThrows(LoadException.class, () -> applied(text)).diagnostics();
    }

    @Test
    void headerIsParsedIntoDescriptionVerdictAndBounds() {
        var variant =
                patch(
                                """
                                A story on
                                two lines.

                                And another.
                                expect: violated Agreement 7
                                set: acceptors=3
                                set: names=a=b

                                - return 1;
                                + return 3;
                                """)
                        .variant();
        assertEquals("odd", variant.name());
        assertEquals("A story on\ntwo lines.\n\nAnd another.", variant.story());
        assertEquals(Optional.of("violated Agreement 7"), variant.expect());
        assertEquals(Map.of("acceptors", "3", "names", "a=b"), variant.settings());
        assertEquals(
                List.of(new Variant.Hunk(9, List.of("return 1;"), List.of("return 3;"))),
                variant.hunks());
    }

    @Test
    void patchHunksApplyRegardlessOfIndentationAndAreReindented() {
        assertEquals(
                """
                class Toy {
                    int one() {
                        if (true) {
                            return 3;
                        }
                        return 4;
                    }

                    int two() {
                    }
                }
                """,
                applied(
                        """
                        - return 1;
                        + if (true) {
                        +     return 3;
                        + }
                        + return 4;

                        -       int two() {
                        - return 2;
                        +       int two() {
                        """));
    }

    @Test
    void hunkCanMatchAndInsertEmptyLines() {
        assertEquals(
                SOURCE.text().replace("    }\n\n", "    }\n    // here\n\n"),
                applied("- }\n-\n+ }\n+ // here\n+\n"));
    }

    @Test
    void hunkWithZeroOrSeveralMatchesIsRejected() {
        var errors = errors("Story.\n\n- return 5;\n+ return 6;\n\n- }\n+ };\n");
        assertEquals(List.of(3, 6), errors.stream().map(Diagnostic::line).toList());
        assertEquals("Toy.odd.variant", errors.getFirst().file());
        assertTrue(errors.get(0).message().contains("occur 0 times"), errors::toString);
        assertTrue(
                errors.get(1).message().contains("at [Toy.java:4, Toy.java:8, Toy.java:9]"),
                errors::toString);
    }

    @Test
    void overlappingHunksAreRejected() {
        var errors =
                errors("- int one() {\n- return 1;\n+ int one() {\n\n- return 1;\n+ return 2;\n");
        assertTrue(errors.getFirst().message().contains("same lines"), errors::toString);
    }

    @ParameterizedTest(name = "line {1}: {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Only a story.                   | 1 | the variant changes nothing
                    + return 1;                     | 1 | the hunk has no lines to replace
                    - return 1;~+ return 2;~- x     | 3 | unexpected line in a hunk
                    - return 1;~return 2;           | 2 | unexpected line in a hunk
                    Story.~set: acceptors~- a~+ b   | 2 | the setting has no value
                    """)
    void malformedVariantIsRejectedWithLineNumber(String text, int line, String rule) {
        var error = errors(text.replace('~', '\n')).getFirst();
        assertEquals(line, error.line());
        assertTrue(error.message().startsWith(rule), error::render);
    }
}

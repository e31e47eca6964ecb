package dev.ironwright.operations.induct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.internal.source.DeclaredType;
import dev.ironwright.protocols.loader.internal.source.ParsedFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Optional;

final class LemmaInserterTest {

    private static SourceFile insert(SourceFile file, String name, String body) {
        var lemma =
                new InferenceOutcome.InferredLemma(
                        name, "", "record %s() { %s }".formatted(name, body), Optional.empty());
        return new LemmaInserter(ParsedFile.of(file).declaredTypes().getFirst().lineSpan())
                .sourceWithProofOnlyLemmas(List.of(lemma));
    }

    @Test
    void laterLemmasJoinTheInterfaceUnlessTheyAreKnown() {
        var file = insert(new SourceFile("M.java", "class M {\r\n}\r\n"), "A", "static int a;");
        file = insert(insert(file, "A2", "static int a;"), "B", "static int b;");
        var expected =
                """
                class M {

                    @dev.ironwright.protocols.ProofOnly
                    interface InferredLemmas {

                        record B() { static int b; }

                        record A() { static int a; }
                    }
                }
                """;
        assertEquals(expected.replace("\n", "\r\n"), file.text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "class M {\n/*\ninterface InferredLemmas {\nrecord A() { a }\n}\n*/\n}\n",
                "class M {\n} /* } */ // }\n",
                "class M {\n} class Helper { }\n",
                "class M { String text = \"\"\"\n"
                        + "interface InferredLemmas {\n"
                        + "\"\"\"; List<List<String>> all; }",
                "class M {\r\tinterface InferredLemmas /* { */ { }\r}"
            })
    void lemmasGoIntoTheClassWhateverSurroundsIt(String text) {
        var edited = insert(new SourceFile("M.java", text), "A", "int a() { return 1; }");
        var names = Values.map(ParsedFile.of(edited).declaredTypes(), DeclaredType::binaryName);
        assertTrue(names.contains("M$InferredLemmas$A"), edited.text());
    }

    @Test
    void lemmaInACommentIsNotKnown() {
        var file =
                insert(
                        new SourceFile(
                                "M.java", "class M {\n// record A() { int a() { return 1; } }\n}"),
                        "A",
                        "int a() { return 1; }");
        assertEquals(3, ParsedFile.of(file).declaredTypes().size(), file.text());
    }
}

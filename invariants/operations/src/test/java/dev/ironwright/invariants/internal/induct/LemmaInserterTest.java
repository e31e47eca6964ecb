package dev.ironwright.invariants.internal.induct;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

final class LemmaInserterTest {

    private static SourceFile insert(SourceFile file, String name, String body) {
        var lemma =
                new InferenceOutcome.InferredLemma(
                        name, "", "record %s() { %s }".formatted(name, body), Optional.empty());
        return new LemmaInserter(new Span(file, 1, (int) file.text().lines().count()))
                .sourceWithProofOnlyLemmas(List.of(lemma));
    }

    @Test
    void laterLemmasJoinTheInterfaceUnlessTheyAreKnown() {
        var file = insert(new SourceFile("M.java", "class M {\r\n}\r\n"), "A", "a");
        file = insert(insert(file, "A2", "a"), "B", "b");
        var expected =
                """
                class M {

                    @dev.ironwright.protocols.ProofOnly
                    interface InferredLemmas {

                        record B() { b }

                        record A() { a }
                    }
                }
                """;
        assertEquals(expected.replace("\n", "\r\n"), file.text());
    }
}

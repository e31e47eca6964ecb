package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.loader.Loaded;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

/// Plants mistranslations, by translating a source that differs from the compiled one.
@Tag("integration")
class ValidationTest {
    private static final String MODEL =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Gossip implements Protocol<Gossip.Bounds> {
                record Bounds(@Default("3") @Range(min = 1, max = 4) int nodes) {}
                record Node(int level, Set<HostId> senders) {}
                record Note(int level) implements Message {}
                record Steps(int count) implements Ghost<Steps> {
                    public Steps after(HostStep step) { return new Steps(count + 1); }
                }

                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Node.class, bounds.nodes(), at -> Outcome.to(new Node(0, Set.of())))
                        .over(Network.UNORDERED)
                        .ghost(new Steps(0))
                        .faults(new Faults().crashes(Node.class, 1, n -> new Node(n.level, Set.of())).duplicates(1));
                }
                record Tell() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.level >= 2) return skip("is done");
                        return to(new Node(self.level + 1, self.senders)).send(at.next(), new Note(self.level));
                    }
                }
                record Hear() implements Receive<Node, Note> {
                    public Outcome<Node> step(Node self, Packet<Note> in, Local at) {
                        return to(new Node(self.level, plus(self.senders, in.source())));
                    }
                }
                record Bounded(At<Node> node) implements Invariant {
                    public boolean holds() { return node.state().level <= 2; }
                }
                record Grows(Change<Node> node) implements StepInvariant {
                    public boolean holds() { return node.after().level >= node.before().level; }
                }
            }
            """;

    @Test
    void faithfulTranslationIsProved() {
        TestModels.assertProved(TestModels.prove(MODEL));
    }

    /// The columns are a text of the compiled source, and what the translator reads instead.
    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            textBlock =
                    """
                    new Node(0, Set.of())           @ new Node(1, Set.of())
                    self.level >= 2                 @ self.level >= 1
                    self.level >= 2                 @ self.level > 2
                    self.level + 1                  @ self.level + 1 - self.level / 1
                    at.next()                       @ at.self()
                    new Note(self.level)            @ new Note(0)
                    in.source()                     @ in.destination()
                    count + 1                       @ count + 2
                    Network.UNORDERED               @ Network.UNORDERED_DUPLICATING
                    Network.UNORDERED               @ Network.UNORDERED_LOSSY
                    new Node(n.level, Set.of())     @ n
                    level <= 2                      @ level <= 1
                    new Note(self.level)            @ new Note(at.role().size() == 1 ? 7 : self.level)
                    level >= node.before()          @ level == node.before()
                    at.next()                       @ at.role().size() > 7 ? at.self() : at.next()
                    at.next()                       @ at.index() > 7 ? at.self() : at.next()
                    level <= 2                      @ level <= 2 && node.id().index() < 8
                    .duplicates(1)                  @ .duplicates(0)
                    Node.class, 1                   @ Node.class, 0
                    """)
    void mistranslationIsAnInternalError(String compiledText, String translatedText) {
        assertMistranslationIsDetected(MODEL, compiledText, translatedText);
    }

    static void assertMistranslationIsDetected(
            String source, String compiledText, String translatedText) {
        var mismatchedModel =
                new Loaded(
                        "model",
                        TestModels.load(source).model(),
                        TestModels.load(edited(source, compiledText, translatedText)).sources(),
                        Optional.empty(),
                        List.of());
        var request = ProofRequest.DEFAULT.withCounterexampleSearch(false);
        var error =
                assertThrows(
                        IllegalStateException.class,
                        () -> {
                            var _ = Prover.prove(mismatchedModel, request, new Control(), _ -> {});
                        });
        assertTrue(
                error.getMessage().contains("disagrees with the compiled model"),
                error::getMessage);
    }
}

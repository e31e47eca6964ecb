package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/// Compiles small models from source text, and proves them.
final class TestModels {
    /// A token that travels around a ring, with the lemmas that make `OneHolder` inductive.
    static final String TOKEN_RING =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Ring implements Protocol<Ring.Bounds> {
                record Bounds(@Default("3") @Range(min = 1, max = 5) int nodes) {}
                record Node(boolean holds) {}
                record Token() implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Node.class, bounds.nodes(), at -> Outcome.to(new Node(at.index() == 0)))
                        .over(Network.UNORDERED);
                }
                record Pass() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (!self.holds) return skip("has no token");
                        return to(new Node(false)).send(at.next(), new Token());
                    }
                }
                record Take() implements Receive<Node, Token> {
                    public Outcome<Node> step(Node self, Packet<Token> in, Local at) {
                        return to(new Node(true));
                    }
                }
                record OneHolder(At<Node> a, At<Node> b) implements Invariant {
                    public boolean holds() { return a.equals(b) || !a.state().holds || !b.state().holds; }
                }
                record NotHeldInFlight(Packet<Token> token, At<Node> node) implements Invariant {
                    public boolean holds() { return !node.state().holds; }
                }
                record OneToken(Packet<Token> a, Packet<Token> b) implements Invariant {
                    public boolean holds() { return a.equals(b); }
                }
                record SomeNodeHolds(At<Node> node) implements Reachable {
                    public boolean holds() { return node.state().holds; }
                }
            }
            """;

    private TestModels() {}

    /// Returns the source with a text replaced, which must occur in it.
    static String edited(String source, String oldText, String newText) {
        assertTrue(source.contains(oldText), oldText);
        return source.replace(oldText, newText);
    }

    /// Returns the source with more members in its last class.
    static String withMembers(String source, String members) {
        return source.substring(0, source.lastIndexOf('}')) + members + "\n}\n";
    }

    static Loaded load(String source) {
        var className =
                Pattern.compile("public (?:final )?class (\\w+)")
                        .matcher(source)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        return Loader.compile(List.of(new SourceFile(className + ".java", source)));
    }

    static ProofReport prove(String source, ProofRequest request) {
        return Prover.prove(load(source), request, new Control(), _ -> {});
    }

    static ProofReport prove(String source) {
        return prove(source, ProofRequest.DEFAULT);
    }

    /// Returns the obligation that the solver leaves open, without seeking a counterexample.
    static String openObligationOf(String source) {
        var report = prove(source, ProofRequest.DEFAULT.withCounterexampleSearch(false));
        return assertInstanceOf(ProofOutcome.Undecided.class, report.outcome())
                .obligation()
                .orElseThrow()
                .description();
    }

    static void assertProved(ProofReport report) {
        assertEquals(new ProofOutcome.Proved(), report.outcome());
    }

    /// Returns a model of which an earlier release proved, or refuted, a claim wrongly.
    static String unsound(String name) throws IOException {
        return Resources.toString(
                Resources.getResource(TestModels.class, "unsound/" + name + ".java.txt"), UTF_8);
    }
}

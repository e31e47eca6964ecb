package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

/// Tests that a submission cannot reach the shared variables through a receiving action.
class SharedComponentRuleTest {

    private static Loaded modelWith(String component) {
        var sourceText =
                """
                import dev.ironwright.protocols.*;

                public class Inbound implements Protocol<Inbound.Bounds> {
                    record Bounds() {}
                    record Node() {}
                    record Secret(int value) {}
                    record Ping() implements Message {}

                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node())).shared(new Secret(1));
                    }

                    record OnPing(%s) implements Receive<Node, Ping> {
                        public Outcome<Node> step(Node self, Packet<Ping> in, Local at) {
                            return stay();
                        }
                    }
                }
                """
                        .formatted(component);
        return Loader.compile(List.of(new SourceFile("Inbound.java", sourceText)));
    }

    @Tag("integration")
    @Test
    void sharedComponentIsRejectedUnlessTheHandoutHasOne() {
        var fileNames = Set.of("Inbound.java");
        var submission = modelWith("Secret secret");
        var violations = new SubmissionRules(fileNames, modelWith("")).violations(submission);
        assertEquals(1, violations.size(), violations::toString);
        assertTrue(violations.getFirst().contains("OnPing has the shared variables"));
        assertEquals(List.of(), new SubmissionRules(fileNames, submission).violations(submission));
    }
}

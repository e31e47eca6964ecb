package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Random;

/// One run of javac resolves the hosts and both classes of conditions, which must not affect each
/// other's text.
@Tag("integration")
class ConditionClassesTest {
    private static String arithmetic(String operand, Random random) {
        var text = new StringBuilder(operand);
        for (int i = 0; i < 3; i++) {
            text.append(List.of(" + ", " - ", " * ").get(random.nextInt(3))).append(operand);
        }
        return text.toString();
    }

    private static Map<String, String> export(String where, String step, String claim) {
        var text =
                """
                import dev.ironwright.protocols.*;
                public final class Tally implements Protocol<Tally.Bounds> {
                  record Bounds() {}
                  record Node(int n) {}
                  record Ping() implements Message {}
                  public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 2, _ -> Outcome.to(new Node(0)))%s;
                  }
                  record Hear() implements Receive<Node, Ping> {
                    public Outcome<Node> step(Node self, Packet<Ping> in, Local at) {
                      return to(new Node(%s));
                    }
                  }
                  %s
                }
                """
                        .formatted(where, step, claim);
        var file = new SourceFile("Tally.java", text);
        return Generator.generate(Loader.compile(List.of(file))).sources();
    }

    @Test
    void eachClassIsTheSameWithoutTheOthers() {
        var random = Seeds.random(1);
        var step = arithmetic("self.n()", random);
        var where =
                ".where(Node.class, Node.class, (a, b) -> %s <= b.n())"
                        .formatted(arithmetic("a.n()", random));
        var claim =
                """
                record Small(At<Node> node) implements Invariant {
                  public boolean holds() { return %s < 9; }
                }
                """
                        .formatted(arithmetic("node.state().n()", random));
        var whole = export(where, step, claim);
        var plain = export("", step, "");
        for (var part : List.of(plain, export(where, step, ""), export("", step, claim))) {
            part.forEach((path, text) -> assertEquals(text, whole.get(path), path));
        }
        var conditions = whole.keySet().stream().filter(path -> !plain.containsKey(path)).toList();
        assertEquals(2, conditions.size(), conditions::toString);
        conditions.forEach(path -> assertTrue(whole.get(path).contains("Exact("), path));
    }
}

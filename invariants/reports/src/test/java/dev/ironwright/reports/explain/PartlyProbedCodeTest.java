package dev.ironwright.reports.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/// Compares explanations with those of a copy that has probes in all files.
@Tag("integration")
class PartlyProbedCodeTest {
    /// The ways to reach code in another file. `#` is its class, and `?` a condition on `n`.
    private static final List<String> HELPERS =
            List.of(
                    "class # { static boolean test(int n) { return ?; } }",
                    "class # { static boolean test(int n) { return new Object() {"
                            + " boolean get() { return ?; } }.get(); } }",
                    "class # implements Base { static boolean test(int n) {"
                            + " return new #().inherited(n) || ?; } }",
                    "class # { static boolean test(int n) { return"
                            + " java.util.stream.IntStream.of(n).anyMatch(Shared::isOdd) && ?; } }",
                    // JavaParser rejects a local enum.
                    "class # { static boolean test(int n) { enum Local { A } return ?; } }",
                    // This method is too long for the flow of its values to be tracked.
                    "class # { static boolean test(int n) { int[] table = {"
                            + "1000,".repeat(800)
                            + "}; return table[n] > 0 && ?; } }");

    private static String model(String cases) {
        return """
        import dev.ironwright.protocols.*;
        public final class Relay implements Protocol<Relay.Bounds> {
          record Bounds() {}
          record Node(int n) {}
          public Setup setup(Bounds bounds) {
            return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0)));
          }
          record Advance() implements HostAction<Node> {
            public Outcome<Node> step(Node self, Local at) {
              int n = self.n();
              boolean isFast = switch (n) { %s default -> Unused.test(n); };
              return isFast ? to(new Node(n + 1)) : to(new Node(1 + n));
            }
          }
        }
        """
                .formatted(cases);
    }

    private static List<SourceFile> files(Random random) {
        var helpers = new ArrayList<>(HELPERS);
        Collections.shuffle(helpers, random);
        var files = new ArrayList<SourceFile>();
        var cases = new StringBuilder();
        for (int i = 0; i < helpers.size(); i++) {
            var condition = "n " + (random.nextBoolean() ? "< " : "> ") + random.nextInt(6);
            files.add(file("H" + i, helpers.get(i).replace("#", "H" + i).replace("?", condition)));
            cases.append("case " + i + " -> H" + i + ".test(n);\n");
        }
        files.addFirst(file("Relay", model(cases.toString())));
        files.add(
                file(
                        "Base",
                        "interface Base { default boolean inherited(int n) { return n > 2; } }"));
        files.add(
                file(
                        "Shared",
                        "class Shared { static boolean isOdd(int n) { return n % 2 == 1; } }"));
        files.add(file("Unused", "class Unused { static boolean test(int n) { return n > 9; } }"));
        return files;
    }

    private static SourceFile file(String className, String text) {
        return new SourceFile(className + ".java", text);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void probesInOtherFilesChangeNoExplanation(int seed) {
        var loaded = Loader.compile(files(Seeds.random(seed)));
        var instance = loaded.model().within(Map.of(), Optional.empty());
        var generator = new SuccessorGenerator(instance);
        var trace = new Trace(generator.initialStates().getFirst(), List.of());
        for (int i = 0; i < HELPERS.size(); i++) {
            trace = trace.then(generator.successors(trace.last()).getFirst());
        }
        // This comes first, because it would otherwise reuse the code with all probes.
        var actual = explainAll(new Explainer(loaded, Assertions::fail), instance, trace);
        assertEquals(Set.of("Unused"), Explainer.latestCode(loaded).unprobedFiles().keySet());

        var reference =
                new Explainer(
                        loaded,
                        ChangedLines.NONE,
                        Assertions::fail,
                        PartlyProbedCode::withAllProbes);
        assertEquals(explainAll(reference, instance, trace), actual);
        assertTrue(actual.stream().allMatch(it -> it.excerpts().size() > 1), "helpers are shown");
    }

    private static List<Explanation> explainAll(
            Explainer explainer, Instance instance, Trace trace) {
        return IntStream.range(1, trace.length())
                .mapToObj(i -> explainer.explainStep(instance, trace, i).orElseThrow())
                .toList();
    }
}

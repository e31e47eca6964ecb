package dev.ironwright.protocols.loader.internal.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/// Tests the variant parser with seeded random edits of a source file.
@Tag("integration")
class VariantPropertiesTest {

    private static final int SEEDS = 1_000;
    private static final List<String> SOURCE =
            IntStream.range(0, 30).mapToObj(number -> "    int field" + number + ";").toList();
    private static final List<String> TOKENS =
            List.of(
                    "", "-", "+", "- ", "+ ", "\n", "\n\n", "\r", "\t", "=", "set:", "goal:", "é",
                    "1");

    /// The text of a variant, and its expected settings and effect on [#SOURCE].
    private record Sample(String text, Map<String, String> settings, List<String> edited) {

        static Sample of(Random random) {
            var settings = Map.of("hosts", Integer.toString(random.nextInt(9)), "rule", "a=b");
            var text = new StringBuilder("A story.\nexpect: violated Agreement 7\n");
            settings.keySet().stream()
                    .sorted()
                    .forEach(name ->
                            text.append("set: %s = %s\n".formatted(name, settings.get(name))));
            var hunks = new ArrayList<String>();
            var edited = new ArrayList<String>();
            for (int first = 0; first < SOURCE.size(); first += 3) {
                int removed = random.nextInt(first == 0 ? 1 : 0, 4);
                var hunk = new StringBuilder("\n");
                SOURCE.subList(first, first + removed)
                        .forEach(line -> hunk.append("- ").append(line.strip()).append('\n'));
                for (int addedLines = removed == 0 ? 0 : random.nextInt(3);
                        addedLines > 0;
                        addedLines--) {
                    var line = "- long + " + random.nextInt(100) + ";";
                    hunk.append("+ ").append(line).append('\n');
                    edited.add("    " + line);
                }
                edited.addAll(SOURCE.subList(first + removed, first + 3));
                hunks.add(hunk.toString());
            }
            Collections.shuffle(hunks, random);
            return new Sample(text + String.join("", hunks), settings, edited);
        }
    }

    private static VariantPatch parse(String text) {
        return VariantPatch.read(new SourceFile("Model.bug.variant", text));
    }

    private static List<String> apply(VariantPatch patch) {
        var source = new SourceFile("Model.java", String.join("\n", SOURCE));
        return patch.applyTo(List.of(source)).getFirst().lines();
    }

    @Test
    void hunksInAnyOrderReplaceExactlyTheirLines() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var sample = Sample.of(Seeds.random(seed));
            var patch = parse(sample.text.replace("\n", seed % 2 == 0 ? "\n" : "\r\n"));
            assertEquals(sample.settings, patch.variant().settings(), "seed " + seed);
            assertEquals(Optional.of("violated Agreement 7"), patch.variant().expect());
            assertEquals(sample.edited, apply(patch), "seed " + seed);
        }
    }

    @Test
    void corruptedVariantIsAppliedOrRejectedWithValidLineNumber() {
        int rejectedCount = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = Seeds.random(seed);
            var damaged = new StringBuilder(Sample.of(random).text);
            int at = random.nextInt(damaged.length());
            damaged.replace(at, at + random.nextInt(4), TOKENS.get(random.nextInt(TOKENS.size())));
            var text = damaged.toString();
            try {
                var patch = parse(text);
                int growth =
                        patch.variant().hunks().stream()
                                .mapToInt(hunk -> hunk.newLines().size() - hunk.oldLines().size())
                                .sum();
                assertEquals(SOURCE.size() + growth, apply(patch).size(), text);
            } catch (LoadException e) {
                rejectedCount++;
                int line = e.diagnostics().getFirst().line();
                assertTrue(line >= 1 && line <= text.lines().count(), text);
            }
        }
        assertTrue(rejectedCount > 0 && rejectedCount < SEEDS, "rejected " + rejectedCount);
    }

    @Test
    @Timeout(30)
    void variantWithManyHunksIsParsedWithinTimeout() {
        assertEquals(100_000, parse("- a\n+ b\n\n".repeat(100_000)).variant().hunks().size());
    }
}

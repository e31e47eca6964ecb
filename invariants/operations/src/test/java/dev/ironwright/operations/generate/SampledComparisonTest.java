package dev.ironwright.operations.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.parts.ExportNames;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.reports.text.DocumentTextRenderer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// An export compares its code beyond the checked bounds, and lists the unreached branches.
@Tag("integration")
class SampledComparisonTest {
    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;
            import java.util.List;
            public final class Tally implements Protocol<Tally.Bounds> {
                record Parameters(@Default("1") @Running("5000") int stride) {
                    boolean isUnused() { return stride > 7; }
                }
                record Bounds(
                        @Default("2") int nodes,
                        @Default("1") @Range(min = 1, max = 1) int spare,
                        Parameters parameters) {}
                sealed interface Note extends Message {}
                record Ping(int sender) implements Note {}
                record Never(String word) implements Note {}
                record Counter(int total, int last) {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Counter.class, bounds.nodes, _ -> Outcome.to(new Counter(0, 0)));
                }
                record Add(Parameters parameters) implements HostAction<Counter> {
                    public Outcome<Counter> step(Counter self, Local at) {
                        assert self.total >= 0 && self.last >= 0;
                        if (self.total < 0) return skip("is negative");
                        if (self.total > 0) return skip("has added");
                        return to(new Counter(parameters.stride(), self.last))
                                .send(at.next(), new Ping(at.index()));
                    }
                }
                record Hear() implements Receive<Counter, Note> {
                    public Outcome<Counter> step(Counter self, Packet<Note> in, Local at) {
                        int heard = switch (in.message()) {
                            case Ping(int sender) -> sender;
                            case Never never -> never.word().length();
                        };
                        int weight = switch (heard > 15 ? "far" : "near") {
                            case "far" -> 2;
                            default -> 1;
                        };
                        return to(new Counter(self.total, heard * weight));
                    }
                }
            }
            """;

    @TempDir private Path folder;

    @Test
    void differenceAtLargeBoundsFailsWithTheBoundsAndATrace() throws IOException {
        var result = generateEdited("heard > 15", "heard > 16");

        var difference = result.sampledDifference().orElseThrow();
        assertEquals("21", difference.bounds().get("nodes"));
        var packets = difference.trace().orElseThrow().last().network();
        assertTrue(packets.toString().contains("sender=16"), packets::toString);
        assertContains("nodes=21", render(result));
        assertContains("A random walk to that state", render(result));
    }

    @Test
    void differenceWithTheServersSettingsFails() throws IOException {
        var result = generateEdited("parameters.stride()", "Math.min(parameters.stride(), 4999)");

        var difference = result.sampledDifference().orElseThrow();
        assertEquals(Map.of("nodes", "2", "spare", "1", "stride", "5000"), difference.bounds());
        assertContains("4999", difference.code());
    }

    @Tag("extended")
    @Test
    void onlyUnreachedBranchesAreListedAndTheCodeIsUnchanged() throws IOException {
        var result = generate(SOURCE);

        var coverage = result.coverage().orElseThrow();
        var lines = coverage.unreachedLines();
        assertEquals(2, coverage.unreachedBranches(), lines::toString);
        assertContains("total < 0", lines.getFirst().source());
        assertContains("case Never", lines.getLast().source());
        for (var line : lines) {
            var written = Files.readAllLines(folder.resolve(line.file())).get(line.line() - 1);
            assertEquals(line.source(), written.strip());
            assertContains("Counter.java:" + line.line(), render(result));
            assertContains(line.source(), Files.readString(folder.resolve("README.md")));
        }
        assertEquals(List.of("spare"), coverage.notEnlarged());
        assertEquals(coverage, generate(SOURCE).coverage().orElseThrow());
        for (var source : Generator.generate(compile(SOURCE)).sources().entrySet()) {
            assertEquals(source.getValue(), Files.readString(folder.resolve(source.getKey())));
        }
    }

    @Tag("extended")
    @Test
    void modelErrorAndHugeDomainAreReportedWithoutFailingTheExport() {
        var result =
                generate(
                        SOURCE.replace("Ping(at.index())", "Ping(List.of(0, 1).get(at.index()))")
                                .replace("5000", "2000000000")
                                .replace(
                                        "boolean isUnused() { return stride > 7; }",
                                        "List<Integer> amounts() { return Values.range(1, stride);"
                                                + " }")
                                .replace("record Add(", "record Add(int amount, "));

        assertEquals(GenerationResult.Status.WRITTEN, result.status());
        assertContains("the servers' settings: there are too many", render(result));
        assertContains("(nodes=5 spare=1 stride=5): the model fails", render(result));
    }

    private GenerationResult generateEdited(String original, String replacement)
            throws IOException {
        assertEquals(GenerationResult.Status.WRITTEN, generate(SOURCE).status());
        var host = folder.resolve("src/main/java/tally/Counter.java");
        assertContains(original, Files.readString(host));
        Files.writeString(host, Files.readString(host).replace(original, replacement));
        var result = generate(SOURCE);
        assertEquals(GenerationResult.Status.DIFFERENT, result.status());
        return result;
    }

    private GenerationResult generate(String source) {
        var model = compile(source);
        var plan = Plan.DEFAULT.withWorkers(1).withStepTime(Duration.ofMinutes(2));
        var check = new ModelCheck(model.model().within(Map.of(), Optional.empty()), plan);
        var output =
                new CodeGeneration.OutputOptions(
                        folder, true, false, "generate", ExportNames.DEFAULT, false);
        return new CodeGeneration(
                        "Tally.java",
                        model,
                        check,
                        Set.of(),
                        Optional.empty(),
                        output,
                        CodeGeneration.ClaimOptions.of(ClaimEvidence.NONE))
                .run(new Control(), Progress.Listener.SILENT);
    }

    private static Loaded compile(String source) {
        return Loader.compile(List.of(new SourceFile("Tally.java", source)));
    }

    private static String render(GenerationResult result) {
        return String.join(" ", DocumentTextRenderer.UNCOLOURED.renderLines(result.document()))
                .replaceAll("\\s+", " ");
    }

    private static void assertContains(String phrase, String text) {
        assertTrue(text.contains(phrase), text);
    }
}

package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.diagrams.DiagramEvents;
import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.Lane;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;
import dev.ironwright.diagrams.SequenceDiagramBuilder;
import dev.ironwright.diagrams.SequenceLayout;
import dev.ironwright.diagrams.VisibleSequence;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests the sequence diagrams of all shipped scenarios and of random traces, in narrow and wide
/// panes and as exported.
@Tag("extended")
class SequenceGeometryTest {

    private static final Path ROOT = Path.of("..");

    static List<Path> scenarios() throws IOException {
        try (var samples = Files.walk(ROOT.resolve("samples/src/main/resources"));
                var course = Files.walk(ROOT.resolve("course"))) {
            return Stream.concat(samples, course)
                    .filter(file -> file.toString().endsWith(".scenario"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void sequenceDiagramOfEveryBundledScenarioHasALegibleLayout(Path file) throws IOException {
        var parsed = Scenario.parse(file.toString(), Files.readString(file));
        // An unanswered question would hide the steps after it.
        var scenario =
                parsed.withLines(
                        parsed.lines().stream()
                                .filter(it -> !(it instanceof ScenarioLine.QuestionLine))
                                .toList());
        var model = ModelPlace.in(file.toAbsolutePath().resolveSibling(""), scenario.modelName());
        var loaded = Loader.load(model.orElse(scenario.modelName()));
        var suggested = loaded.variant().map(Variant::settings).orElse(Map.of());
        var instance = scenario.instantiate(loaded.model(), suggested);
        var trace = new ScenarioReplayer(instance).replay(scenario).trace().orElseThrow();
        assertReadable(SequenceDiagramBuilder.of(trace, instance));
    }

    @Test
    void sequenceDiagramsOfRandomTracesHaveALegibleLayout() {
        for (int seed = 0; seed < 40; seed++) {
            assertReadable(random(new SplittableRandom(Seeds.of(seed))));
        }
    }

    private static void assertReadable(SequenceDiagram sequence) {
        var content = VisibleSequence.of(sequence);
        for (int width : List.of(300, 520, 1400)) {
            new DiagramGeometry(SequenceLayout.fittedToWidth(content, width)).assertReadable();
        }
        var exported = new DiagramGeometry(SequenceLayout.atNaturalWidth(content));
        exported.assertReadable();
        exported.assertComplete();
        assertEquals(sequence.rows().size(), exported.layout().rowLayouts().size());
    }

    /// Returns a random sequence diagram, with an extra lane for the steps of an abstract
    /// specification. Its packets may be lost, delayed, sent at an unknown time or addressed
    /// to their sender.
    private static SequenceDiagram random(SplittableRandom random) {
        int hosts = random.nextInt(1, 7);
        int length = 40;
        var rows = new ArrayList<>(List.of(new DiagramRow(0, -1, "Initial state")));
        var specificationRows = new ArrayList<DiagramRow>();
        var arrows = new ArrayList<Arrow>();
        for (int row = 1; row < length; row++) {
            int lane = random.nextInt(8) == 0 ? -1 : random.nextInt(hosts);
            rows.add(new DiagramRow(row, lane, text(random, "Step")));
            if (random.nextInt(6) == 0) {
                specificationRows.add(new DiagramRow(row, hosts, text(random, "Abstract")));
            }
            for (int i = lane < 0 ? 1 : random.nextInt(3); i > 0; i--) {
                int sentAt = Math.max(0, row - random.nextInt(random.nextBoolean() ? 4 : 30));
                int sender = rows.get(sentAt).laneIndex();
                arrows.add(
                        new Arrow(
                                text(random, "Message"),
                                sender < 0 || sentAt == row ? random.nextInt(hosts) : sender,
                                sentAt,
                                lane < 0 ? random.nextInt(hosts) : lane,
                                row,
                                lane < 0 ? PacketOutcome.DROPPED : PacketOutcome.RECEIVED));
            }
            if (lane >= 0 && random.nextInt(3) == 0) {
                int to = random.nextInt(hosts);
                arrows.add(
                        new Arrow(
                                text(random, "Message"),
                                lane,
                                row,
                                to,
                                length,
                                PacketOutcome.PENDING));
            }
        }
        var lanes = IntStream.rangeClosed(0, hosts).mapToObj(i -> new Lane("host" + i, 0)).toList();
        var notes = new ArrayList<DiagramEvents.EventNote>();
        for (var row : rows) {
            if (random.nextInt(4) == 0) {
                notes.add(
                        new DiagramEvents.EventNote(
                                row.index(),
                                row.laneIndex(),
                                DiagramEvents.EventKind.FAULT,
                                "Partition: A = {host0, host1}, B = {host2}"));
            }
        }
        return new SequenceDiagram(
                lanes,
                rows,
                arrows,
                specificationRows,
                OptionalInt.empty(),
                DiagramEvents.NONE.withNotes(notes));
    }

    private static String text(SplittableRandom random, String name) {
        return name + "(" + "field=[1, 2], ".repeat(random.nextInt(4) * random.nextInt(3)) + ")";
    }
}

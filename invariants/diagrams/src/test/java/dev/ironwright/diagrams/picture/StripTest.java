package dev.ironwright.diagrams.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.LogTableDrawing;
import dev.ironwright.diagrams.PictureColours;
import dev.ironwright.diagrams.StripDrawing;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Colour;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.overview.TraceOverview;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Tests the strip and the table of logs on models with and without pictures.
class StripTest {
    private static final AtomicInteger DRAWINGS = new AtomicInteger();

    private static final String FAILOVER =
            """
            node0: Lead
            node0: Append
            #@ stopped node0
            node1: Lead
            node1: Lead
            #@ isolated node1
            """;

    enum Kind {
        SPARE,
        LEADER
    }

    record Node(Kind kind, int epoch, List<String> log) {}

    record Bounds(@Default("2") int nodes) {}

    /// The actions of both models.
    interface Steps extends Protocol<Bounds> {
        @Override
        default Setup setup(Bounds bounds) {
            var initial = new Node(Kind.SPARE, 0, List.of());
            return new Setup().hosts(Node.class, bounds.nodes(), _ -> Outcome.to(initial));
        }

        record Lead() implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return to(new Node(Kind.LEADER, self.epoch + 1, self.log));
            }
        }

        record Append() implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                var log = Stream.concat(self.log.stream(), Stream.of("RED")).toList();
                return to(new Node(self.kind, self.epoch, log));
            }
        }
    }

    static final class Plain implements Steps {}

    static final class Drawn implements Steps {
        record NodePicture(At<Node> node) implements Picture {
            @Override
            public Shape shape() {
                DRAWINGS.incrementAndGet();
                var state = node.state();
                boolean leads = state.kind == Kind.LEADER;
                var log = new ArrayList<>(List.of(text("log")));
                state.log.forEach(it -> log.add(box(log.size() == 1 ? it : "7: " + it)));
                return column(
                        box((leads ? "chief of" : "waits in") + " round " + state.epoch)
                                .strong(leads),
                        row(log));
            }
        }
    }

    static final class Counters implements Protocol<Bounds> {
        record Counter(int count) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Counter.class, 2, _ -> Outcome.to(new Counter(0)));
        }

        record Count() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return to(new Counter(self.count + 1));
            }
        }
    }

    private static TraceOverview.Subject replay(Class<? extends Protocol<?>> type, String steps) {
        var scenario = Scenario.parse("test", "Test\n\nmodel: test\n\n" + steps);
        var instance = scenario.instantiate(Model.of(type), Map.of());
        var result = new ScenarioReplayer(instance).replay(scenario);
        assertEquals(List.of(), result.failureMessages());
        return TraceOverview.Subject.of(
                ManualExecution.of(instance, result.trace().orElseThrow(), scenario));
    }

    private static List<String> segmentsOf(Strip strip, int lane) {
        return Values.map(strip.lanes().get(lane).segments(), it -> it.start() + " " + it.text());
    }

    private static LogTable lastLogs(TraceOverview.Subject subject) {
        return LogTable.ofStates(subject.instance(), subject.trace().states()).getLast();
    }

    @Test
    void fieldsGiveRolesViewsAndLogsWithoutPictures() {
        var subject = replay(Plain.class, FAILOVER);
        var strip = Strip.of(subject);
        assertEquals(
                List.of(
                        "0 SPARE epoch 0",
                        "1 LEADER epoch 1",
                        "2 LEADER epoch 1, stopped",
                        "4 LEADER epoch 1, isolated"),
                segmentsOf(strip, 0));
        assertEquals(
                new HostRole("LEADER", "epoch 1", Colour.BLUE, true),
                strip.lanes().get(1).segmentAt(3).role());
        assertEquals(List.of(0, 1, 4), Values.map(strip.viewStarts(), Strip.Segment::start));
        var hosts = subject.instance().hosts();
        assertEquals("log 1: RED", lastLogs(subject).describe(hosts.get(0)));
        assertEquals("log empty", lastLogs(subject).describe(hosts.get(1)));
    }

    @Test
    void picturesTakePrecedenceAndLogEntriesAreNotRoles() {
        var subject = replay(Drawn.class, "node0: Append\nnode0: Lead\nnode0: Append\n");
        assertEquals(
                List.of("0 waits in round 0", "2 chief of round 1"),
                segmentsOf(Strip.of(subject), 0));
        assertEquals(List.of(1L, 7L), lastLogs(subject).indexes());

        var state = subject.trace().last();
        var host = state.hosts().getFirst();
        var picture = new Drawn.NodePicture(new At<>(host.id(), (Node) host.state())).shape();
        assertEquals(
                "chief of round 1",
                StatePictures.textOf(LogTable.withoutLog(state, host, picture)));
    }

    @Test
    void eachStateIsDrawnOnce() {
        var subject = replay(Drawn.class, FAILOVER);
        var strip = Strip.of(subject);
        int count = DRAWINGS.get();
        assertEquals(strip, Strip.of(subject));
        assertFalse(lastLogs(subject).logs().isEmpty());
        assertEquals(count, DRAWINGS.get());
    }

    @Test
    void modelWithoutRolesShowsOnlyStepsAndFaults() {
        assertTrue(Strip.of(replay(Counters.class, "")).isBlank());
        var strip = Strip.of(replay(Counters.class, "counter1: Count\n#@ stopped counter0\n"));
        assertEquals(List.of(1), strip.lanes().get(1).steps());
        assertEquals("State 2 of 2. counter0: stopped. counter1", strip.describe(1));
    }

    @Test
    void longExecutionFitsItsWidth() {
        var subject =
                replay(Plain.class, "node0: Append\n".repeat(40) + "node1: Lead\n".repeat(900));
        var strip = Strip.of(subject);
        var drawing = new StripDrawing(strip, 400, PictureColours.LIGHT);
        assertEquals(0, drawing.stateAt(-5));
        assertEquals(940, drawing.stateAt(400));
        assertEquals(500, drawing.stateAt((drawing.leftOf(500) + drawing.leftOf(501)) / 2));
        assertEquals(41, strip.nearestChange(0, true));
        assertEquals(0, strip.nearestChange(41, false));
        double width =
                new LogTableDrawing(lastLogs(subject), strip, 200, PictureColours.LIGHT).width();
        assertTrue(width > 150 && width <= 200, () -> "width " + width);
    }
}

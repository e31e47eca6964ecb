package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.diagrams.HistoryDiagram;
import dev.ironwright.diagrams.PictureColours;
import dev.ironwright.diagrams.PictureDiagram;
import dev.ironwright.diagrams.PictureDrawing;
import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Checkpoints.Origin;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.checkpoint.SearchIdentity;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests the samples' state visualizations, and that they do not affect checking.
class PicturesTest {

    @ParameterizedTest
    @CsvSource({
        "lock, lastEpoch=3, LastHostHolds, epoch 3",
        "paxos, lastBallot=1, ValueIsLearned, learned RED",
        "pbft, lastView=0, DecidedInFirstView, decided RED",
        "raft, terms=1, EntryIsCommitted, LEADER"
    })
    void everyStateOfGoalTraceIsDrawnWithoutErrors(
            String name, String setting, String goal, String last) {
        var bound = setting.split("=", 2);
        var instance =
                Loader.load(name)
                        .model()
                        .claiming(List.of(goal))
                        .within(Map.of(bound[0], bound[1]), Optional.empty());
        var report = Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        var states = report.goals().get(goal).states();
        var diagrams = PictureDiagram.layOutAll(StatePictures.drawStates(instance, states));
        assertEquals(states.size(), diagrams.size());
        assertTrue(svg(diagrams.getLast()).contains(">" + last + "</text>"));
        diagrams.forEach(diagram -> assertFalse(svg(diagram).contains("threw")));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "vr-state-transfer | b ✓",
                "raft-membership   | t2 {0,1,2}",
                "zyzzyva           | a completed"
            })
    void everyStateOfAPublishedCounterexampleIsDrawnWithoutErrors(String sample, String last) {
        var file = Library.builtIn().entry(sample).orElseThrow().scenarios().getFirst();
        var scenario = Scenario.parse(file.name(), file.text());
        var loaded = Loader.load(scenario.modelName());
        var instance =
                scenario.instantiate(loaded.model(), loaded.variant().orElseThrow().settings());
        var states = new ScenarioReplayer(instance).replay(scenario).trace().orElseThrow().states();
        var diagrams = PictureDiagram.layOutAll(StatePictures.drawStates(instance, states));
        assertTrue(svg(diagrams.getLast()).contains(">" + last + "</text>"));
        diagrams.forEach(diagram -> assertFalse(svg(diagram).contains("threw")));
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "paxos",
                "pbft",
                "raft",
                "../course/paxos/handout",
                "../course/raft/handout",
                "../course/view-changes/handout"
            })
    void packetsHaveShortLabels(String name) {
        var instance = Loader.load(name).model().within(Map.of(), Optional.empty());
        var stepper = new SuccessorGenerator(instance);
        var random = Seeds.random(1);
        var state = stepper.initialStates().getFirst();
        for (int step = 0; step < 100 && !stepper.successors(state).isEmpty(); step++) {
            var successors = stepper.successors(state);
            state = successors.get(random.nextInt(successors.size())).after();
        }
        var shapes = StatePictures.drawWithPackets(instance, state, state.network()).packetShapes();
        assertFalse(shapes.isEmpty());
        assertEquals(state.network().size(), shapes.size());
        shapes.values().forEach(it -> assertTrue(it.label().matches("[a-z].{1,21}"), it::label));
    }

    @Tag("long")
    @Test
    void ironKvDrawsACallerAndTheValueThatItWrites() {
        var loaded = Loader.load("iron-kv:reroutes-writes");
        var instance =
                loaded.model().within(loaded.variant().orElseThrow().settings(), Optional.empty());
        var report = Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        var states = report.verdict().counterexample().orElseThrow().states();
        var pictures =
                PictureDiagram.layOutAll(StatePictures.drawStates(instance, states)).stream()
                        .map(PicturesTest::svg)
                        .toList();
        for (var text : List.of("idle", "locates the owner", "awaits host0", "key 1 = caller0")) {
            assertTrue(pictures.stream().anyMatch(it -> it.contains(">" + text + "<")), text);
        }
    }

    @Test
    void raftShowsVotesAgainstTheQuorumRefusalsAndIndexedEntries() {
        var scenario =
                Scenario.parse(
                        "test",
                        """
                        Refusal

                        model: raft

                        server0: StartElection
                        server1: GrantVote <- server0 RequestVote
                        server0: BecomeLeader
                        server0: ClientRequest
                        server1: StartElection
                        server0: GrantVote <- server1 RequestVote
                        """);
        var instance = scenario.instantiate(Loader.load("raft").model(), Map.of());
        var states = new ScenarioReplayer(instance).replay(scenario).trace().orElseThrow().states();
        var cards =
                StatePictures.drawStates(instance, states).stream()
                        .map(it -> StatePictures.textOf(it.items().getFirst().shape()))
                        .toList();
        assertEquals("CANDIDATE term 1 votes cast: 1 of 2 needed log empty", cards.get(1));
        assertEquals("CANDIDATE term 1 votes cast: 2 of 2 needed log empty", cards.get(2));
        assertEquals(
                "FOLLOWER term 2 refuses server1: its log is behind log 1: RED t1", cards.get(6));
    }

    private static String svg(PictureDiagram diagram) {
        var drawing = new PictureDrawing(diagram, PictureColours.LIGHT);
        return new String(
                FileFormats.DRAWING_FORMATS
                        .findForFile(Path.of("x.svg"))
                        .orElseThrow()
                        .exportSingleFile(drawing),
                UTF_8);
    }

    @Test
    void historyDiagramMarksNonLinearizableOperationInEveryFormat() {
        var instance =
                Loader.load("single-copy-register")
                        .model()
                        .within(Map.of("servers", "2"), Optional.empty());
        var report = Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        var last = report.verdict().counterexample().orElseThrow().last();
        var history = HistoryDiagram.of(last, instance).orElseThrow();
        var stuck =
                history.operations().stream()
                        .filter(HistoryDiagram.Operation::breaksLinearizability)
                        .toList();
        assertEquals(1, stuck.size());
        assertTrue(stuck.getFirst().label().startsWith("Read → "));
        var mermaid = export(history, "x.mmd");
        assertTrue(mermaid.contains("Read → - :crit, "), mermaid);
        var plantUml = export(history, "x.puml");
        assertTrue(plantUml.startsWith("@startuml\nscale max 4000 width\n"));
        assertTrue(plantUml.contains("is \"Read → <U+002D>\" #pink\n"), plantUml);
        var svg = export(history, "x.svg");
        assertTrue(svg.contains(">Read → -</text>"), svg);
    }

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public class Token implements Protocol<Token.Bounds>/* implemented */ {
                record Bounds(@Default("3") int hosts) {}
                record Host(boolean holds) {}
                record Pass() implements Message {}

                static boolean one(Host host) { return host.holds; }

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Host.class, bounds.hosts(), at -> Outcome.to(new Host(at.index() == 0)))
                            .over(Network.UNORDERED);
                }
                record Give() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (!self.holds) return skip("does not hold the token");
                        return to(new Host(false)).send(at.next(), new Pass());
                    }
                }
                record Take() implements Receive<Host, Pass> {
                    public Outcome<Host> step(Host self, Packet<Pass> in, Local at) {
                        return to(new Host(true));
                    }
                }
                record OneHolder(At<Host> one, At<Host> other) implements Invariant {
                    public boolean holds() {
                        return one.id().equals(other.id()) || !(Token.one(one.state()) && other.state().holds);
                    }
                }
                /* nested */
            }
            """;

    private static final String PICTURE =
            """
            record HostPicture(At<Token.Host> host) implements Picture {
                public Shape shape() { throw new IllegalStateException("is never asked by a search"); }
            }
            """;

    private static Instance token(String implemented, String nested, String sibling) {
        var text =
                MODEL.replace("/* implemented */", implemented).replace("/* nested */", nested)
                        + sibling;
        return Loader.compile(List.of(new SourceFile("Token.java", text)))
                .model()
                .within(Map.of(), Optional.empty());
    }

    @Tag("integration")
    @Test
    void addingPictureChangesNeitherStateCountNorCheckpointCompatibility(@TempDir Path folder) {
        var withoutPicture = token("", "", "");
        var picturesInterface = "interface Pictures { " + PICTURE + " }";
        var withPictures =
                List.of(
                        token("", PICTURE, ""),
                        token("", "", PICTURE),
                        token(", Pictures", "", picturesInterface));
        for (var instance : withPictures) {
            assertTrue(StatePictures.hasPictures(instance));
            var saved = folder.resolve("saved" + withPictures.indexOf(instance));
            assertTrue(
                    states(withoutPicture, withCheckpoints(saved, Origin.ANEW).withMaxDepth(2))
                            < 6);
            assertEquals(6, states(instance, withCheckpoints(saved, Origin.SAVED)));
            assertEquals(6, states(instance, Plan.DEFAULT));
        }
        var other = token(", Other", "", "interface Other { int SIZE = 3; }");
        assertNotEquals(
                SearchIdentity.describeSearch(withoutPicture, Plan.DEFAULT),
                SearchIdentity.describeSearch(other, Plan.DEFAULT));
    }

    private static Plan withCheckpoints(Path folder, Origin origin) {
        var checkpoints = new Checkpoints(folder, Duration.ofMinutes(5), origin, List.of());
        return Plan.DEFAULT.withStorage(Plan.DEFAULT.storage().withCheckpoints(checkpoints));
    }

    private static long states(Instance instance, Plan plan) {
        return Checker.check(instance, plan, new Control(), Progress.Listener.SILENT)
                .census()
                .distinct();
    }

    private static String export(HistoryDiagram history, String name) {
        return new String(
                FileFormats.HISTORY_FORMATS
                        .findForFile(Path.of(name))
                        .orElseThrow()
                        .exportSingleFile(history),
                UTF_8);
    }

    @Test
    void proposerIsDrawnWithTheValueThatItSent() {
        var loaded = Loader.load("paxos:own-value");
        var instance =
                loaded.model().within(loaded.variant().orElseThrow().settings(), Optional.empty());
        var report = Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        var states = report.verdict().counterexample().orElseThrow().states();
        var last =
                svg(PictureDiagram.layOutAll(StatePictures.drawStates(instance, states)).getLast());
        assertTrue(last.contains(">proposed RED<") && last.contains(">proposed GREEN<"), last);
    }
}

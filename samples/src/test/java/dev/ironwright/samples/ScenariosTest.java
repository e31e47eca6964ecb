package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.reports.StepCaption;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Replays every built-in scenario and checks its assertions.
@Tag("integration")
class ScenariosTest {

    private static final List<String> VIEW_CHANGES =
            List.of("iron-rsl", "paxos", "viewstamped-replication");

    static Stream<Scenario> scenarios() {
        return files().map(file -> Scenario.parse(file.name(), file.text()));
    }

    private static Stream<SourceFile> files() {
        return Library.builtIn().entries().stream().flatMap(entry -> entry.scenarios().stream());
    }

    private static ReplayResult replayed(Scenario scenario) {
        var loaded = Loader.load(scenario.modelName());
        var suggested = loaded.variant().map(Variant::settings).orElse(Map.of());
        return new ScenarioReplayer(scenario.instantiate(loaded.model(), suggested))
                .replay(scenario);
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aScenarioReplaysAndItsAssertionsAreTrue(Scenario scenario) {
        assertEquals(List.of(), replayed(scenario).failureMessages());
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void everyScenarioHasADescriptionANoteAndAnAssertion(Scenario scenario) {
        assertFalse(scenario.description().isBlank());
        assertTrue(scenario.lines().stream().anyMatch(ScenarioLine.NoteLine.class::isInstance));
        assertTrue(scenario.lines().stream().anyMatch(ScenarioLine.CheckLine.class::isInstance));
    }

    /// A note is the caption of the step before it, so it cannot be a heading of the first steps.
    @ParameterizedTest
    @MethodSource("scenarios")
    void firstNoteFollowsAStepAndTheLastViolationHasANote(Scenario scenario) {
        var result = replayed(scenario);
        var captionedSteps = result.notes().stream().map(it -> it.stepCount()).toList();
        assertFalse(captionedSteps.contains(0));
        var lastViolation =
                result.checkResults().stream()
                        .filter(it -> it.line().assertion() instanceof Assertion.ViolatesClaim)
                        .mapToInt(it -> it.stepCount())
                        .max();
        lastViolation.ifPresent(step -> assertTrue(captionedSteps.contains(step)));
    }

    @Test
    void generatedCaptionOfADeniedVoteDoesNotSoundLikeAGrantedOne() {
        var scenario =
                Scenario.parse(
                        "denied",
                        """
                        A denied vote

                        model: raft

                        server0: StartElection
                        server1: GrantVote <- server0 RequestVote
                        server0: BecomeLeader
                        server0: ClientRequest
                        server1: StartElection
                        server0: GrantVote <- server1 RequestVote
                        """);
        var instance = scenario.instantiate(Loader.load("raft").model(), Map.of());
        var trace = new ScenarioReplayer(instance).replay(scenario).trace().orElseThrow();
        assertEquals(
                List.of(
                        "server1 receives RequestVote(term=1, lastIndex=0, lastTerm=0) from"
                                + " server0, sets term to 1, sets votedFor to server0, and sends"
                                + " VoteGranted(term=1) to server0.",
                        "server0 receives RequestVote(term=2, lastIndex=0, lastTerm=0) from"
                                + " server1, sets term to 2, sets votedFor to None, sets part to"
                                + " FOLLOWER, and sends nothing."),
                Stream.of(1, 5)
                        .map(i ->
                                StepCaption.of(
                                        instance,
                                        trace.states().get(i),
                                        trace.transitions().get(i)))
                        .toList());
    }

    /// Saving a scenario from the workbench must change only the edited lines.
    @ParameterizedTest
    @MethodSource("scenarios")
    void parsingAndWritingScenarioReproducesItsFile(Scenario scenario) {
        var text =
                files().filter(file -> file.name().equals(scenario.fileName()))
                        .map(SourceFile::text)
                        .filter(each -> each.startsWith(scenario.title() + "\n"))
                        .findFirst();
        assertEquals(text.orElseThrow(), scenario.toText());
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("scenarios")
    void scenarioCreatedFromTraceReplaysToSameTrace(Scenario scenario) {
        var loaded = Loader.load(scenario.modelName());
        var suggested = loaded.variant().map(Variant::settings).orElse(Map.of());
        var instance = scenario.instantiate(loaded.model(), suggested);
        var trace = new ScenarioReplayer(instance).replay(scenario).trace().orElseThrow();
        var rebuilt =
                Scenario.fromTrace(scenario.title(), "", scenario.modelName(), instance, trace);
        var replayed =
                new ScenarioReplayer(rebuilt.instantiate(loaded.model(), suggested))
                        .replay(rebuilt);
        assertEquals(trace, replayed.trace().orElseThrow());
    }

    /// Each of these goals of IronRSL has a scenario that shows how it is reached.
    @Tag("extended")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "BatchOfTwoIsDecided",
                "CachedReplyIsSent",
                "GapIsFilledByNoOp",
                "LogIsTruncatedByCheckpoints",
                "RequestIsExecutedTwice",
                "StateIsTransferred",
                "SuspicionWithoutQuorum",
                "TimeoutDoubles",
                "TimeoutIsReset",
                "TwoLeadersAtOnce",
                "VoteIsCarriedOver",
            })
    void everyIronRslFeatureGoalIsReachedByABundledScenario(String goal) {
        assertTrue(
                scenarios()
                        .filter(it -> it.modelName().equals("iron-rsl"))
                        .flatMap(it -> it.lines().stream())
                        .anyMatch(line -> line.toString().equals("check: reaches " + goal)));
    }

    static Stream<String> models() {
        return Library.builtIn().entries().stream().map(Library.Entry::name);
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("models")
    void randomWalkOfEverySampleRoundTripsThroughScenarioText(String name) {
        var model = Loader.load(name).model();
        var instance = model.within(Map.of(), Optional.empty());
        var trace = randomWalk(new SuccessorGenerator(instance));
        var written = Scenario.fromTrace("A walk", "", name, instance, trace);
        var read = Scenario.parse(written.fileName(), written.toText());
        assertEquals(trace, new ScenarioReplayer(instance).replay(read).trace().orElseThrow());
    }

    private static Trace randomWalk(SuccessorGenerator stepper) {
        var random = new SplittableRandom(Seeds.of(1));
        var trace = new Trace(stepper.initialStates().getFirst(), List.of());
        for (int i = 0; i < 15; i++) {
            var successors = stepper.successors(trace.last());
            if (successors.isEmpty()) {
                return trace;
            }
            trace = trace.then(successors.get(random.nextInt(successors.size())));
        }
        return trace;
    }

    @Test
    void protocolsWithViewChangesHaveAtLeastTwelveScenarios() {
        var viewChangeScenarios =
                scenarios()
                        .filter(it -> VIEW_CHANGES.contains(it.modelName().replaceFirst(":.*", "")))
                        .toList();
        assertTrue(
                viewChangeScenarios.size() >= 12,
                () -> viewChangeScenarios.stream().map(Scenario::fileName).toList().toString());
    }
}

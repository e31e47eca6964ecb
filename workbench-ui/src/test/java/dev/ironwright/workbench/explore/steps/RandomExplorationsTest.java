package dev.ironwright.workbench.explore.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.operations.explore.Answer;
import dev.ironwright.operations.explore.PossibleSteps.Position;
import dev.ironwright.operations.explore.Question;
import dev.ironwright.operations.explore.QuestionSearch;
import dev.ironwright.operations.explore.Questions;
import dev.ironwright.operations.explore.SearchScope;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.testing.Seeds;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.InteractiveExplorer.ClaimResults;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/// Explores the samples with random steps and faults, and checks that runs and answers agree with
/// the steps that a user can click.
class RandomExplorationsTest {
    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1).withMaxStates(200);

    private ExploredModel model;
    private List<Question> questions;
    private Random random;

    /// The steps so far. The test derives duplicates from them, independently of the position.
    private final List<EnabledStep> history = new ArrayList<>();

    static Stream<String> samples() {
        return BackendServices.production().protocolCatalog().protocols().stream()
                .map(it -> it.name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "viewstamped-replication"})
    void runsAndAnswersAgreeWithClicks(String sample) {
        explore(sample, 0, 4);
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("samples")
    void runsAndAnswersAgreeWithClicksInEverySample(String sample) {
        explore(sample, 1, 5);
    }

    private void explore(String sample, int seed, int rounds) {
        var loaded = Loader.load(sample);
        var instance = loaded.model().within(Map.of(), Optional.empty());
        model = new ExploredModel(BackendServices.production().explorerFactory(), instance, PLAN);
        questions =
                new Questions(loaded, instance)
                        .matching("").stream()
                                .map(Questions.Suggestion::question)
                                .filter(it -> !(it instanceof Question.Violation))
                                .toList();
        random = Seeds.random(seed);
        var state = pick(model.exploration(false).initialStates());
        var packets = state.network().stream().distinct().toList();
        var steps =
                new AvailableSteps(
                        model,
                        new ExplorationPosition(
                                state,
                                false,
                                false,
                                UserInterventions.NONE,
                                packets,
                                packets,
                                Set.of(),
                                Set.of()));
        for (int round = 0; round < rounds; round++) {
            for (int i = 0; i < 3 && !steps.enabledSteps().isEmpty(); i++) {
                steps =
                        take(
                                steps,
                                pick(
                                        steps.stateChangingSteps().findAny().isPresent()
                                                ? steps.stateChangingSteps().toList()
                                                : steps.enabledSteps()));
                assertDeliveriesAreShown(steps);
            }
            if (!questions.isEmpty()) {
                assertAnswerAgreesWithClicks(steps, pick(questions));
            }
            steps = runUntilQuiet(withRandomFault(steps));
        }
    }

    private AvailableSteps take(AvailableSteps steps, EnabledStep step) {
        history.add(step);
        return steps.afterStep(step);
    }

    /// Returns true if the step's action has received its packet since the packet was last sent.
    private boolean isDuplicate(AvailableSteps steps, EnabledStep step) {
        var packet = step.receivedPacket();
        return packet.isPresent()
                && !steps.instance().setup().network().consumes()
                && history.reversed().stream()
                        .takeWhile(it -> !it.sentPackets().contains(packet.get()))
                        .anyMatch(it ->
                                it.receivedPacket().equals(packet)
                                        && actionOf(it) == actionOf(step));
    }

    private static Class<?> actionOf(EnabledStep step) {
        return ((Step.Taken) step.transition().step()).action().getClass();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private AvailableSteps withRandomFault(AvailableSteps steps) {
        var at = steps.position();
        var hosts = steps.instance().hosts();
        var none = UserInterventions.NONE;
        var faults =
                hosts.isEmpty()
                        ? none
                        : switch (random.nextInt(3)) {
                            case 0 -> none.withStopToggled(pick(hosts));
                            case 1 ->
                                    none.withNetworkFaults(
                                            none.networkFaults()
                                                    .withHostInNextGroup(pick(hosts), hosts));
                            default ->
                                    none.withDroppedPackets(
                                            at.state().network().stream()
                                                    .filter(_ -> random.nextInt(3) == 0)
                                                    .toList());
                        };
        return new AvailableSteps(
                model,
                new ExplorationPosition(
                        at.state(),
                        at.outOfBounds(),
                        false,
                        faults,
                        at.unreceivedPackets(),
                        at.lastSentPackets(),
                        Set.of(),
                        at.receipts()));
    }

    /// A delivery that has an effect is either on a host's card or offered as a duplicate.
    private void assertDeliveriesAreShown(AvailableSteps steps) {
        var shown =
                steps.packetsInFlight().stream()
                        .flatMap(it -> it.deliverySteps().stream())
                        .toList();
        var redeliveries = steps.redeliveries();
        steps.stateChangingSteps()
                .filter(it -> it.receivedPacket().isPresent())
                .forEach(it -> {
                    assertEquals(!isDuplicate(steps, it), shown.contains(it), it::toString);
                    assertEquals(isDuplicate(steps, it), redeliveries.contains(it), it::toString);
                });
    }

    private AvailableSteps runUntilQuiet(AvailableSteps start) {
        var scheduler = StepScheduler.untilQuiescent();
        var visited = new ArrayList<Object>();
        var steps = start;
        for (int i = 0; i < 60; i++) {
            visited.add(EnabledStep.observableStateKey(steps.position().state()));
            var next = scheduler.chooseNextStep(steps);
            if (next.isEmpty()) {
                assertOnlyRepetitionsRemain(steps, visited);
                break;
            }
            assertRespectsFaults(steps, next.get());
            assertFalse(isDuplicate(steps, next.get()), next.get()::toString);
            steps = take(steps, next.get());
            assertDeliveriesAreShown(steps);
        }
        return steps;
    }

    /// Takes the enabled steps from the model, so that the rule under test cannot hide one.
    private void assertOnlyRepetitionsRemain(AvailableSteps steps, List<Object> visited) {
        var at = steps.position();
        for (var step : model.enabledSteps(at.state(), at.outOfBounds())) {
            boolean mayBeWithheld =
                    step.actingHost()
                                    .filter(at.interventions().stoppedHosts()::contains)
                                    .isPresent()
                            || at.state().network().stream()
                                    .anyMatch(it ->
                                            at.interventions().blockReason(it).isPresent()
                                                    && step.readsPacket(it, steps.instance()));
            if (step.trigger() == Trigger.AUTOMATIC
                    && step.changesState(at.state())
                    && !mayBeWithheld) {
                if (isDuplicate(steps, step)) {
                    assertTrue(steps.redeliveries().contains(step), step::toString);
                } else {
                    assertFalse(steps.isQuiet(), step::toString);
                    assertTrue(
                            visited.contains(
                                    EnabledStep.observableStateKey(step.transition().after())),
                            step::toString);
                }
            }
        }
    }

    private static void assertRespectsFaults(AvailableSteps steps, EnabledStep step) {
        var faults = steps.position().interventions();
        if (step.transition().step() instanceof Step.Taken taken) {
            assertFalse(faults.stoppedHosts().contains(taken.host()), step::toString);
            assertEquals(Optional.empty(), taken.received().flatMap(faults::blockReason));
        }
    }

    private void assertAnswerAgreesWithClicks(AvailableSteps start, Question question) {
        var at = start.position();
        var position = new Position(at.state(), at.outOfBounds(), at.interventions());
        var answer =
                new QuestionSearch(model.possibleSteps(), position, question, PLAN, new Control())
                        .answer(SearchScope.CHECKED_BOUNDS, _ -> {});
        switch (answer) {
            case Answer.Yes yes -> {
                var steps = start;
                var results =
                        model.exploration(at.outOfBounds())
                                .evaluateClaims(new Trace(at.state(), List.of()));
                for (var offer : yes.steps()) {
                    var step = EnabledStep.of(offer);
                    assertTrue(steps.enabledSteps().contains(step), step::toString);
                    assertRespectsFaults(steps, step);
                    results = steps.evaluateClaimsAfter(step);
                    steps = steps.afterStep(step);
                }
                assertTrue(isReached(question, results), question::text);
            }
            case Answer.No no -> {
                assertFalse(at.outOfBounds());
                assertEquals(position.hasFaults(), no.secondAnswer().isPresent());
                assertClicksMiss(start, question);
            }
            case Answer.NotFound _ -> assertTrue(answer.text().startsWith("Not found"));
            case Answer.Failed failed -> fail(failed.text());
        }
    }

    private void assertClicksMiss(AvailableSteps start, Question question) {
        var steps = start;
        for (int i = 0; i < 20; i++) {
            var choices = steps.stateChangingSteps().filter(it -> !it.outOfBounds()).toList();
            if (choices.isEmpty()) {
                return;
            }
            var step = pick(choices);
            var results = steps.evaluateClaimsAfter(step);
            if (!results.satisfiesConstraints()) {
                return;
            }
            assertFalse(isReached(question, results), question::text);
            steps = steps.afterStep(step);
        }
    }

    private static boolean isReached(Question question, ClaimResults results) {
        return question instanceof Question.Goal(var name)
                ? results.reachedGoals().contains(name)
                : !results.violations().isEmpty();
    }
}

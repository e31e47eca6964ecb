package dev.ironwright.invariants.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/// Tests scenario replay and its errors for impossible steps and failed assertions.
class ReplayTest {

    @Test
    void replayRunsTheStepsAndRecordsThePositionOfEachNoteAndAssertion() {
        var replayed =
                Parcels.replay(
                        "sender0: Hand(weight=2)",
                        "note: It is under way.",
                        "porter0: Take <- sender0 => porter0.weight == 2",
                        "check: porter0.taken == [(weight=2)] and porter0.known == {sender0}",
                        "check: network has no Parcel");
        assertEquals(List.of(), replayed.failureMessages());
        assertEquals(3, replayed.trace().orElseThrow().length());
        assertEquals(1, replayed.notes().getFirst().stepCount());
        assertEquals(2, replayed.checkResults().getLast().stepCount());
        assertTrue(replayed.passed());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sender0: Hand                            | the line matches 2 steps, so it needs more detail
                    sender9: Hand(weight=1)                  | unknown host sender9
                    sender0: Give                            | unknown action Give
                    sender0: Hand(size=1)                    | action Hand has no parameter named size
                    sender0: Hand(weight=3)                  | no enabled step matches the line
                    porter0: Take <- sender0                 | the step is not enabled: there is no Parcel to receive
                    lose: sender0 -> porter0 Parcel          | the step is not enabled: no matching packet can be lost in this state
                    """)
    void impossibleStepStopsReplayWithReason(String line, String why) {
        var stop = Parcels.replay(line).earlyStop().orElseThrow();
        assertTrue(stop.reason().startsWith(why), stop::reason);
        assertEquals(6, stop.line().lineNumber());
    }

    @Test
    void ambiguousStepListsMatchingSteps() {
        var stop = Parcels.replay("sender0: Hand").earlyStop().orElseThrow();
        assertEquals(
                List.of("sender0: Hand(weight=1)", "sender0: Hand(weight=2)"),
                stop.suggestedLines());
    }

    @Test
    void stepWithSeveralOutcomesIsAmbiguousUnlessOneIsSelected() {
        var stop =
                Parcels.replay("sender0: Hand(weight=1)", "porter0: Take <- sender0")
                        .earlyStop()
                        .orElseThrow();
        assertEquals(
                List.of(
                        "porter0: Take <- sender0 Parcel => porter0.taken == [(weight=1,"
                                + " remark=none)]",
                        "porter0: Take <- sender0 Parcel => porter0.taken == []"),
                stop.suggestedLines());
    }

    @Test
    void replayOfDisabledStepReportsWhyModelDisablesIt() {
        var stop =
                Parcels.replay(
                                "sender0: Hand(weight=1)",
                                "sender0: Hand(weight=1)",
                                "sender0: Hand(weight=1)")
                        .earlyStop()
                        .orElseThrow();
        assertEquals("the step is not enabled: has no parcel left", stop.reason());
        assertEquals(2, stop.stepCount());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sender0.sent == 2                     | sender0.sent is 1
                    sender0.sent > 1                      | sender0.sent is 1
                    sender0.count == 1                    | there is no count in sender0; use one of [sent, eager]
                    sender7.sent == 1                     | there is no sender7 in the state
                    porter0.taken[0].weight == 1          | there is no [0] in []
                    porter0.known has sender0             | porter0.known is {}
                    network has Returned                  | no such packet is in the network
                    network has no sender0 -> porter0     | sender0 -> porter0 Parcel[label=(weight=1, remark=none)] is in the network
                    enabled porter0: Take <- sender1      | the step is not enabled: no such packet is in the network
                    not enabled sender0: Hand(weight=1)   | the step is enabled
                    not enabled porter0: Take <- sender1 because full | the step is disabled for a different reason: no such packet is in the network
                    reaches Full                          | the goals satisfied in this state are []
                    reaches Empty                         | unknown goal Empty
                    violates NotTooHeavy                  | the claim holds
                    violates Nothing                      | unknown claim Nothing
                    stuck                                 | 6 steps are enabled
                    final                                 | the state is not final
                    """)
    void failedAssertionReportsActualValue(String check, String found) {
        var replayed = Parcels.replay("sender0: Hand(weight=1)", "check: " + check);
        var failure = replayed.checkResults().getFirst().failureMessage().orElse("nothing");
        assertTrue(failure.startsWith(found), failure);
        assertFalse(replayed.passed());
        assertTrue(replayed.failureMessages().getFirst().startsWith("parcels.scenario:7: check: "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sender0.sent == 1 and sender1.sent == 0
                    sender0.sent != sender1.sent
                    sender0.sent >= 1
                    sender0 == (sent=1)
                    sender0.eager == true
                    porter0.taken.size == 0
                    porter0.weight < 1
                    network has Parcel[label=(weight=1)]
                    network has no Returned
                    enabled porter0: Take <- sender0
                    not enabled porter0: Take <- sender1 because no such packet is in the network
                    holds NotTooHeavy
                    """)
    void anAssertionThatIsTruePasses(String check) {
        var replayed = Parcels.replay("sender0: Hand(weight=1)", "check: " + check);
        assertEquals(List.of(), replayed.failureMessages());
    }

    private static final String[] OVERWEIGHT_STEPS = {
        "sender0: Hand(weight=2)",
        "porter0: Take <- sender0 => porter0.taken.size == 1",
        "sender1: Hand(weight=2)",
        "porter0: Take <- sender1 => porter0.taken.size == 2",
    };

    @Test
    void violatedClaimFailsReplayUnlessScenarioExpectsIt() {
        var undeclared = Parcels.replay(OVERWEIGHT_STEPS);
        assertEquals(
                List.of("NotTooHeavy"),
                undeclared.unexpectedViolations().stream()
                        .map(ReplayResult.UnexpectedViolation::claimName)
                        .toList());
        assertTrue(
                undeclared
                        .failureMessages()
                        .getFirst()
                        .startsWith("parcels.scenario:9: claim NotTooHeavy"));

        var lines = new java.util.ArrayList<>(List.of(OVERWEIGHT_STEPS));
        lines.add("check: violates NotTooHeavy");
        lines.add("check: reaches Full");
        assertEquals(List.of(), Parcels.replay(lines.toArray(String[]::new)).failureMessages());
    }

    @Test
    void loseDirectiveInScenarioRemovesPacketFromNetwork() {
        var replayed = Parcels.replay("sender0: Hand(weight=1)", "lose: sender0 -> porter0 Parcel");
        assertEquals(List.of(), replayed.trace().orElseThrow().last().network());
    }

    @Test
    void startDirectiveInScenarioSelectsOneOfSeveralInitialStates() {
        var text =
                """
                Parcels

                model: parcels
                set: undecided=true
                set: senders=1

                start: sender0.eager == false
                """;
        var withStartLine = Scenario.parse("p", text);
        var model = Model.of(Parcels.class);
        var trace =
                new ScenarioReplayer(withStartLine.instantiate(model, Map.of()))
                        .replay(withStartLine)
                        .trace();
        assertTrue(trace.orElseThrow().initial().toString().contains("eager=false"));

        var withoutStartLine = Scenario.parse("p", text.replaceFirst("start:.*\n", ""));
        var stop =
                new ScenarioReplayer(withoutStartLine.instantiate(model, Map.of()))
                        .replay(withoutStartLine)
                        .earlyStop()
                        .orElseThrow();
        assertEquals("2 of 2 initial states match; select one with `start:` lines", stop.reason());
        assertEquals(
                List.of("start: sender0.eager == true", "start: sender0.eager == false"),
                stop.suggestedLines());
    }
}

package dev.ironwright.protocols.generator.cells;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Compares generated code with its model on initial states and recorded action evaluations.
public final class Comparison {

    /// The maximum number of mismatches that are kept for the report.
    private static final int MAX_REPORTED_MISMATCHES = 10;

    /// The number of irrelevant messages added to an inbox, to test that an action ignores
    /// them.
    private static final int IRRELEVANT_MESSAGE_COUNT = 4;

    private final ValueTranslator translator;
    private final GeneratedCodeRunner runner;
    private final CodecRoundTrip codecRoundTrip;
    private final Instance instance;
    private final boolean isOfSamples;
    private final List<Difference> reportedDifferences = new ArrayList<>();
    private final Set<Message> sentMessages = new LinkedHashSet<>();
    private boolean comparesReasons = true;
    private long evaluationCount;
    private long initialStateCount;
    private long mismatchCount;

    public Comparison(Target target, Instance instance) {
        this(target, instance, false);
    }

    private Comparison(Target target, Instance instance, boolean isOfSamples) {
        this.isOfSamples = isOfSamples;
        this.translator = new ValueTranslator(target);
        this.runner = new GeneratedCodeRunner(target, translator, instance);
        this.codecRoundTrip = new CodecRoundTrip(target);
        this.instance = instance;
    }

    /// Returns a comparison that throws, and reports no mismatch, for a value that has no
    /// generated counterpart, such as a message that only a fault sends.
    /// For internal use; this member is not public API.
    public static Comparison ofSamples(Target target, Instance instance) {
        return new Comparison(target, instance, true);
    }

    /// Accepts any reason for a skip, because edited code may merge or reorder guards.
    /// For internal use; this member is not public API.
    public Comparison ignoringReasonsIf(boolean ignoresReasons) {
        comparesReasons = !ignoresReasons;
        return this;
    }

    /// A mismatch between the outcomes of the model and the generated code.
    public record Difference(String where, String expected, String got) {}

    public long evaluationCount() {
        return evaluationCount;
    }

    public long initialStateCount() {
        return initialStateCount;
    }

    /// Returns the number of distinct messages that were encoded and decoded.
    public long messages() {
        return codecRoundTrip.messageCount();
    }

    public long mismatchCount() {
        return mismatchCount;
    }

    /// Returns the first few differences.
    public List<Difference> reportedDifferences() {
        return List.copyOf(reportedDifferences);
    }

    /// Compares the initial state of every host.
    public void compareStarts() {
        for (int i = 0; i < instance.hosts().size(); i++) {
            initialStateCount++;
            compareInitialState(i, instance.role(i));
        }
    }

    private <H> void compareInitialState(int hostIndex, Setup.Role<H> role) {
        var host = instance.hosts().get(hostIndex);
        Supplier<String> caseDescription = () -> "initial state of " + host;
        try {
            var outcome = role.start().apply(instance.local(hostIndex));
            var expectedResult = toResult(host, outcome, List.of());
            compareResults(
                    caseDescription, expectedResult, runner.initialStates(host, role.state()));
        } catch (Ungeneratable e) {
            throw e;
        } catch (RuntimeException e) {
            recordFailure(caseDescription, "an initial state", e);
        }
    }

    /// Compares one action evaluation. Ignores actions that exist only for model checking.
    public void compare(Cell testCase) {
        var actionName = testCase.action().getClass().getSimpleName();
        if (instance.model().action(actionName).filter(instance.model()::isOfSearch).isPresent()) {
            return;
        }
        evaluationCount++;
        Supplier<String> caseDescription = () -> describeTestCase(testCase);
        try {
            var expectedResult =
                    toResult(
                            testCase.host().orElseThrow(),
                            testCase.answer(),
                            runner.stateValues(testCase.state()));
            compareResults(
                    caseDescription,
                    expectedResult,
                    runner.runAction(testCase, testCase.read().map(this::translateInput)));
            if (testCase.action() instanceof ReadInbox<?, ?> inboxAction) {
                compareWithIrrelevantMessages(testCase, inboxAction, expectedResult);
            }
        } catch (Ungeneratable e) {
            throw e;
        } catch (RuntimeException e) {
            recordFailure(caseDescription, "an outcome", e);
        }
    }

    /// Calls the generated method once for each combination of its choices, and returns the index
    /// of the first call with the cell's outcome, or -1.
    /// For internal use; this member is not public API.
    ///
    /// @param caller makes each call, and returns its result
    public int indexOfMatchingCall(Cell step, Function<Supplier<Object>, Object> caller) {
        var expected =
                toResult(
                        step.host().orElseThrow(), step.answer(), runner.stateValues(step.state()));
        var results = runner.runChoices(step, step.read().map(this::translateInput), caller);
        return Iterables.indexOf(results, it -> isSameResult(expected, it));
    }

    /// Runs the generated method on a cell's inputs, and describes the result if it takes a step.
    /// For internal use; this member is not public API.
    public Optional<Difference> stepDespiteOverflow(Cell inputs) {
        return Optional.of(runner.runAction(inputs, inputs.read().map(this::translateInput)))
                .filter(ActionResult.Transitions.class::isInstance)
                .map(it ->
                        new Difference(
                                describeTestCase(inputs),
                                "overflows, so the step must be undone",
                                it.toString()));
    }

    private void recordFailure(
            Supplier<String> caseDescription, String expectedText, RuntimeException failure) {
        if (isOfSamples && failure instanceof UntranslatableValueException) {
            throw failure;
        }
        var reason =
                Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getSimpleName());
        recordMismatch(caseDescription, expectedText, "cannot be compared: " + reason);
    }

    private Object translateInput(Object input) {
        return translator.translateNonNull(input);
    }

    /// Checks that a generated action ignores irrelevant messages. Adds messages that
    /// `inboxAction.reads` rejects to the test case's inbox, runs the generated code, and
    /// expects `expectedResult`.
    private <M extends Message> void compareWithIrrelevantMessages(
            Cell testCase, ReadInbox<?, M> inboxAction, ActionResult expectedResult) {
        var messageType = actionTypeOf(testCase).message().orElseThrow();
        @SuppressWarnings("unchecked")
        var inbox = (Inbox<M>) testCase.read().orElseThrow();
        var packets = new ArrayList<>(inbox.packets());
        for (var message : sentMessages) {
            @SuppressWarnings("unchecked")
            var typedMessage =
                    messageType.isInstance(message)
                            ? Optional.of((M) message)
                            : Optional.<M>empty();
            typedMessage
                    .filter(it -> !inboxAction.reads(it))
                    .filter(_ -> packets.size() < inbox.size() + IRRELEVANT_MESSAGE_COUNT)
                    .ifPresent(
                            it -> packets.addFirst(new Packet<>(inbox.host(), inbox.host(), it)));
        }
        if (packets.size() > inbox.size()) {
            var paddedInbox = translator.translateNonNull(new Inbox<>(inbox.host(), packets));
            compareResults(
                    () -> describeTestCase(testCase) + " with irrelevant messages added",
                    expectedResult,
                    runner.runAction(testCase, Optional.of(paddedInbox)));
        }
    }

    private ActionType actionTypeOf(Cell testCase) {
        return instance.model().action(testCase.action().getClass().getSimpleName()).orElseThrow();
    }

    private static String describeTestCase(Cell testCase) {
        return "%s at %s in %s%s"
                .formatted(
                        testCase.action(),
                        testCase.host().map(HostId::toString).orElse("no host"),
                        testCase.state(),
                        testCase.read().map(input -> " reading " + input).orElse(""));
    }

    /// Converts an outcome of a model action to an [ActionResult] that uses the generated
    /// classes, so that it can be compared with the result of the generated code.
    private ActionResult toResult(HostId host, Outcome<?> outcome, List<?> stateValues) {
        return switch (outcome) {
            case Outcome.Skip<?>(var reason) -> new ActionResult.Skipped(reason);
            case Outcome.Stay<?>() ->
                    new ActionResult.Transitions(
                            List.of(new ActionResult.Transition(stateValues, List.of())));
            case Outcome.Move<?> transition ->
                    new ActionResult.Transitions(List.of(translateTransition(host, transition)));
            case Outcome.OneOf<?>(var transitions) ->
                    new ActionResult.Transitions(
                            transitions.stream()
                                    .map(transition -> translateTransition(host, transition))
                                    .toList());
        };
    }

    private ActionResult.Transition translateTransition(HostId host, Outcome.Move<?> transition) {
        var packets = new ArrayList<>();
        for (var outgoingMessage : transition.sent()) {
            sentMessages.add(outgoingMessage.message());
            packets.add(
                    translator.translateNonNull(
                            new Packet<>(host, outgoingMessage.to(), outgoingMessage.message())));
        }
        return new ActionResult.Transition(runner.stateValues(transition.next()), packets);
    }

    private void compareResults(
            Supplier<String> caseDescription,
            ActionResult expectedResult,
            ActionResult actualResult) {
        if (!isSameResult(expectedResult, actualResult)) {
            recordMismatch(caseDescription, expectedResult.toString(), actualResult.toString());
        }
        if (actualResult instanceof ActionResult.Transitions(var transitions)) {
            for (var transition : transitions) {
                codecRoundTrip
                        .findFailure(transition.sentPackets())
                        .ifPresent(failure ->
                                recordMismatch(caseDescription, "the same message", failure));
            }
        }
    }

    private void recordMismatch(
            Supplier<String> caseDescription, String expectedText, String actualText) {
        mismatchCount++;
        if (reportedDifferences.size() < MAX_REPORTED_MISMATCHES) {
            reportedDifferences.add(
                    new Difference(caseDescription.get(), expectedText, actualText));
        }
    }

    private boolean isSameResult(ActionResult expectedResult, ActionResult actualResult) {
        if (expectedResult instanceof ActionResult.Transitions(var expectedTransitions)
                && actualResult instanceof ActionResult.Transitions(var actualTransitions)) {
            return expectedTransitions.size() == actualTransitions.size()
                    && areSameTransitions(expectedTransitions, actualTransitions);
        }
        // No move at all means that the action is not enabled.
        var isDisabled =
                expectedResult instanceof ActionResult.Transitions(var transitions)
                        && transitions.isEmpty();
        return isDisabled || (!comparesReasons && expectedResult instanceof ActionResult.Skipped)
                ? actualResult instanceof ActionResult.Skipped
                : expectedResult.equals(actualResult);
    }

    /// Returns whether both lists contain the same transitions, in any order.
    private boolean areSameTransitions(
            List<ActionResult.Transition> expectedTransitions,
            List<ActionResult.Transition> actualTransitions) {
        var unmatchedTransitions = new ArrayList<>(actualTransitions);
        for (var transition : expectedTransitions) {
            var matchingTransition =
                    unmatchedTransitions.stream()
                            .filter(candidate -> isSameTransition(transition, candidate))
                            .findFirst();
            if (matchingTransition.isEmpty()) {
                return false;
            }
            unmatchedTransitions.remove(matchingTransition.get());
        }
        return true;
    }

    private boolean isSameTransition(
            ActionResult.Transition expectedTransition, ActionResult.Transition actualTransition) {
        return expectedTransition.nextStateValues().equals(actualTransition.nextStateValues())
                && (expectedTransition.sentPackets().equals(actualTransition.sentPackets())
                        || !instance.setup().network().ordered()
                                && countOccurrences(expectedTransition.sentPackets())
                                        .equals(countOccurrences(actualTransition.sentPackets())));
    }

    private static Map<Object, Integer> countOccurrences(List<?> packets) {
        var countsByPacket = new HashMap<Object, Integer>();
        packets.forEach(packet -> countsByPacket.merge(packet, 1, Integer::sum));
        return countsByPacket;
    }
}

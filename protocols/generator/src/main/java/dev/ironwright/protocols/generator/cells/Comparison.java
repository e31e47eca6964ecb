package dev.ironwright.protocols.generator.cells;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Setup;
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

/// Compares generated code with its model on initial states and recorded action evaluations.
public final class Comparison {

    /// The maximum number of mismatches that are kept for the report.
    private static final int MAX_REPORTED = 10;

    /// The number of irrelevant messages added to an inbox, to test that an action ignores
    /// them.
    private static final int IRRELEVANT_MESSAGES = 4;

    private final ValueTranslator translator;
    private final Runner runner;
    private final CodecRoundTrip codec;
    private final Instance instance;
    private final List<Difference> reportedDifferences = new ArrayList<>();
    private final Set<Message> sentMessages = new LinkedHashSet<>();
    private long evaluationCount;
    private long initialStateCount;
    private long mismatchCount;

    public Comparison(Target target, Instance instance) {
        this.translator = new ValueTranslator(target);
        this.runner = new Runner(target, translator, instance);
        this.codec = new CodecRoundTrip(target);
        this.instance = instance;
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
        return codec.messageCount();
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
            compareStart(i, instance.role(i));
        }
    }

    private <H> void compareStart(int index, Setup.Role<H> role) {
        var host = instance.hosts().get(index);
        var location = "initial state of " + host;
        try {
            var outcome = role.start().apply(instance.local(index));
            var expected = toResult(host, outcome, List.of());
            compareResults(location, expected, runner.initialStates(host, role.state()));
        } catch (RuntimeException e) {
            recordMismatch(location, "an initial state", "cannot be compared: " + skipReason(e));
        }
    }

    /// Compares one action evaluation. Ignores actions that exist only for model checking.
    public void compare(Cell testCase) {
        var action = testCase.action().getClass().getSimpleName();
        if (instance.model().action(action).filter(instance.model()::isOfSearch).isPresent()) {
            return;
        }
        evaluationCount++;
        var location = describeCell(testCase);
        try {
            var expected =
                    toResult(
                            testCase.host().orElseThrow(),
                            testCase.answer(),
                            runner.stateValues(testCase.state()));
            compareResults(
                    location,
                    expected,
                    runner.run(testCase, testCase.read().map(this::translateInput)));
            if (testCase.action() instanceof ReadInbox<?, ?> inboxAction) {
                compareWithIrrelevantMessages(testCase, inboxAction, expected);
            }
        } catch (RuntimeException e) {
            recordMismatch(location, "an outcome", "cannot be compared: " + skipReason(e));
        }
    }

    private static String skipReason(RuntimeException e) {
        return Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
    }

    private Object translateInput(Object input) {
        return translator.translateNonNull(input);
    }

    /// Checks that the generated action ignores messages that it does not read. Adds messages
    /// that the action's `reads` filter rejects to the inbox, and expects the same result as
    /// before.
    private <M extends Message> void compareWithIrrelevantMessages(
            Cell testCase, ReadInbox<?, M> inboxAction, ActionResult expected) {
        var type = typeOf(testCase).message().orElseThrow();
        @SuppressWarnings("unchecked")
        var inbox = (Inbox<M>) testCase.read().orElseThrow();
        var packets = new ArrayList<>(inbox.packets());
        for (var message : sentMessages) {
            @SuppressWarnings("unchecked")
            var typedMessage =
                    type.isInstance(message) ? Optional.of((M) message) : Optional.<M>empty();
            typedMessage
                    .filter(it -> !inboxAction.reads(it))
                    .filter(_ -> packets.size() < inbox.size() + IRRELEVANT_MESSAGES)
                    .ifPresent(
                            it -> packets.addFirst(new Packet<>(inbox.host(), inbox.host(), it)));
        }
        if (packets.size() > inbox.size()) {
            var paddedInbox = translator.translateNonNull(new Inbox<>(inbox.host(), packets));
            compareResults(
                    describeCell(testCase) + " with irrelevant messages added",
                    expected,
                    runner.run(testCase, Optional.of(paddedInbox)));
        }
    }

    private ActionType typeOf(Cell testCase) {
        return instance.model().action(testCase.action().getClass().getSimpleName()).orElseThrow();
    }

    private static String describeCell(Cell testCase) {
        return "%s at %s in %s%s"
                .formatted(
                        testCase.action(),
                        testCase.host().map(HostId::toString).orElse("no host"),
                        testCase.state(),
                        testCase.read().map(input -> " reading " + input).orElse(""));
    }

    /// Converts an outcome of a model action to an [ActionResult] that uses the generated
    /// classes, so that it can be compared with the result of the generated code.
    private ActionResult toResult(HostId host, Outcome<?> outcome, List<?> state) {
        return switch (outcome) {
            case Outcome.Skip<?>(var reason) -> new ActionResult.Skipped(reason);
            case Outcome.Stay<?>() ->
                    new ActionResult.Moves(List.of(new ActionResult.Move(state, List.of())));
            case Outcome.Move<?> move -> new ActionResult.Moves(List.of(translateMove(host, move)));
            case Outcome.OneOf<?>(var moves) ->
                    new ActionResult.Moves(
                            moves.stream().map(move -> translateMove(host, move)).toList());
        };
    }

    private ActionResult.Move translateMove(HostId host, Outcome.Move<?> move) {
        var packets = new ArrayList<>();
        for (var send : move.sent()) {
            sentMessages.add(send.message());
            packets.add(translator.translateNonNull(new Packet<>(host, send.to(), send.message())));
        }
        return new ActionResult.Move(runner.stateValues(move.next()), packets);
    }

    private void compareResults(String location, ActionResult expected, ActionResult actual) {
        if (!sameResult(expected, actual)) {
            recordMismatch(location, expected.toString(), actual.toString());
        }
        if (actual instanceof ActionResult.Moves(var moves)) {
            for (var move : moves) {
                codec.findFailure(move.sent())
                        .ifPresent(
                                failure -> recordMismatch(location, "the same message", failure));
            }
        }
    }

    private void recordMismatch(String location, String expected, String actual) {
        mismatchCount++;
        if (reportedDifferences.size() < MAX_REPORTED) {
            reportedDifferences.add(new Difference(location, expected, actual));
        }
    }

    private boolean sameResult(ActionResult expected, ActionResult actual) {
        if (expected instanceof ActionResult.Moves(var expectedMoves)
                && actual instanceof ActionResult.Moves(var actualMoves)) {
            return expectedMoves.size() == actualMoves.size()
                    && sameMoves(expectedMoves, actualMoves);
        }
        // No move at all means that the action is not enabled.
        var isDisabled = expected instanceof ActionResult.Moves(var moves) && moves.isEmpty();
        return isDisabled ? actual instanceof ActionResult.Skipped : expected.equals(actual);
    }

    /// Returns whether both lists contain the same moves, in any order.
    private boolean sameMoves(
            List<ActionResult.Move> expectedMoves, List<ActionResult.Move> actualMoves) {
        var unmatchedMoves = new ArrayList<>(actualMoves);
        for (var move : expectedMoves) {
            var match = unmatchedMoves.stream().filter(each -> sameMove(move, each)).findFirst();
            if (match.isEmpty()) {
                return false;
            }
            unmatchedMoves.remove(match.get());
        }
        return true;
    }

    private boolean sameMove(ActionResult.Move expected, ActionResult.Move actual) {
        return expected.state().equals(actual.state())
                && (expected.sent().equals(actual.sent())
                        || !instance.setup().network().ordered()
                                && countOccurrences(expected.sent())
                                        .equals(countOccurrences(actual.sent())));
    }

    private static Map<Object, Integer> countOccurrences(List<?> packets) {
        var counts = new HashMap<Object, Integer>();
        packets.forEach(packet -> counts.merge(packet, 1, Integer::sum));
        return counts;
    }

    /// @deprecated Use [#evaluationCount].
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public long cells() {
        return evaluationCount();
    }

    /// @deprecated Use [#initialStateCount].
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public long starts() {
        return initialStateCount();
    }

    /// @deprecated Use [#mismatchCount].
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public long differing() {
        return mismatchCount();
    }

    /// @deprecated Use [#reportedDifferences].
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public List<Difference> shown() {
        return reportedDifferences();
    }
}

package dev.ironwright.grader;

import com.google.common.collect.EvictingQueue;

import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.grading.Trial;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Labels;
import dev.ironwright.protocols.model.StepRunner;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.ValueText;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A trial of a rule check that keeps its latest events for the feedback.
final class RecordedTrial implements Trial {

    private static final int MAX_SHOWN_EVENTS = 6;

    /// Matches ten or more equal list elements in a row.
    private static final Pattern ELEMENT_RUN =
            Pattern.compile("(?<=[\\[ ])(\\w++)(?:, \\1(?=[,\\]])){9,}+");

    private final Function<Record, Instance> instanceForBounds;
    private final RandomGenerator random;

    /// The events are formatted only if the trial fails.
    private final Queue<Supplier<List<String>>> latestEvents =
            EvictingQueue.create(MAX_SHOWN_EVENTS);

    /// The evaluation that has not returned yet. Another thread reads it after a timeout.
    private volatile Supplier<List<String>> pendingEvaluation = List::of;

    private Instance instance;
    private int eventCount;
    private boolean hasSubmittedResult;

    /// Ends a trial whose requirement, which is the message, is not met.
    static final class RequirementException extends RuntimeException {
        private static final long serialVersionUID = 1;

        RequirementException(String requirement) {
            super(requirement, null, false, false);
        }
    }

    /// An action with the packets that it receives or reads.
    private record ActionCall(
            BoundAction action, Object input, List<? extends Packet<?>> packets) {}

    private record Transition<S>(ActionCall call, Step<S> step) {}

    /// @param instanceForBounds instantiates a model that has only the submitted actions
    RecordedTrial(
            Instance defaultInstance,
            Function<Record, Instance> instanceForBounds,
            RandomGenerator random) {
        this.instance = defaultInstance;
        this.instanceForBounds = instanceForBounds;
        this.random = random;
    }

    @Override
    public void useBounds(Record bounds) {
        instance = instanceForBounds.apply(bounds);
    }

    @Override
    public List<HostId> hosts(Class<?> stateClass) {
        return instance.local(0).hosts(stateClass);
    }

    @Override
    public int between(int min, int max) {
        return (int) random.nextLong(min, max + 1L);
    }

    @Override
    public <T> List<T> shuffled(List<T> elements) {
        var shuffledElements = new ArrayList<>(elements);
        Collections.shuffle(shuffledElements, random);
        return shuffledElements;
    }

    @Override
    public <S> Step<S> step(HostId host, S state, List<? extends Packet<?>> inbox) {
        int hostIndex = instance.indexOf(host);
        if (hostIndex < 0) {
            throw new IllegalArgumentException("there is no host " + host + " within the bounds");
        }
        var local = instance.local(hostIndex);
        var transitions = new ArrayList<Transition<S>>();
        for (var action : instance.actions()) {
            if (!action.type().state().isInstance(state)) {
                continue;
            }
            for (var call : possibleCalls(action, host, inbox)) {
                pendingEvaluation = () -> describeInput(host, state, call);
                var outcome = StepRunner.evaluate(action.action(), state, call.input(), local);
                for (var move : movesOf(outcome)) {
                    transitions.add(new Transition<>(call, toStep(host, move)));
                }
            }
        }
        pendingEvaluation = List::of;
        if (transitions.isEmpty()) {
            return new Step<>(state, List.of());
        }
        var transition = pick(transitions);
        hasSubmittedResult = true;
        if (!transition.step().equals(new Step<>(state, List.of()))) {
            addEvent(() -> describeTransition(host, state, transition));
        }
        return transition.step();
    }

    @Override
    public <R> R call(String methodName, List<?> arguments, Supplier<R> invocation) {
        Supplier<String> callText =
                () ->
                        arguments.stream()
                                .map(ValueText::of)
                                .collect(Collectors.joining(", ", methodName + "(", ")"));
        pendingEvaluation = () -> List.of(callText.get());
        var result = Objects.requireNonNull(invocation.get(), "the method returned null");
        pendingEvaluation = List::of;
        hasSubmittedResult = true;
        addEvent(() -> List.of(callText.get(), labelledLine("returns", result)));
        return result;
    }

    @Override
    public void note(String event) {
        addEvent(() -> List.of(event));
    }

    @Override
    public void require(boolean condition, String requirement) {
        if (!condition) {
            throw new RequirementException(requirement);
        }
    }

    /// Returns true if a submitted action was enabled, or a submitted method returned.
    boolean hasSubmittedResult() {
        return hasSubmittedResult;
    }

    int eventCount() {
        return eventCount;
    }

    /// Returns the input of the submitted code that is running or has thrown, if any. Thread-safe.
    List<String> describePendingEvaluation() {
        return pendingEvaluation.get();
    }

    /// Returns the bounds and the latest events, with their inputs and results.
    List<String> describe() {
        var lines = new ArrayList<String>();
        var bounds = instance.bounds();
        lines.add("Generated input, with " + ValueText.formatAsCall(bounds));
        if (eventCount > latestEvents.size()) {
            long omittedCount = (long) eventCount - latestEvents.size();
            lines.add(
                    "(%s omitted)".formatted(TextFormat.formatCount(omittedCount, "earlier step")));
        }
        latestEvents.forEach(event -> lines.addAll(event.get()));
        lines.addAll(describePendingEvaluation());
        return lines;
    }

    /// Abbreviates long runs in lists, as in `[1, 2 (500 times), 3]`.
    static String abbreviateRuns(String line) {
        return ELEMENT_RUN
                .matcher(line)
                .replaceAll(run -> {
                    int separatorLength = ", ".length();
                    int elementCount =
                            (run.end() - run.start() + separatorLength)
                                    / (run.group(1).length() + separatorLength);
                    return "$1 (" + elementCount + " times)";
                });
    }

    private void addEvent(Supplier<List<String>> description) {
        latestEvents.add(description);
        eventCount++;
    }

    private static List<ActionCall> possibleCalls(
            BoundAction action, HostId host, List<? extends Packet<?>> inbox) {
        var messageType = action.type().message().orElse(Void.class);
        var packets =
                inbox.stream().filter(packet -> messageType.isInstance(packet.message())).toList();
        return switch (action.action()) {
            case HostAction<?> _ when inbox.isEmpty() ->
                    List.of(new ActionCall(action, host, List.of()));
            case Receive<?, ?> _ ->
                    packets.stream()
                            .map(packet -> new ActionCall(action, packet, List.of(packet)))
                            .toList();
            case ReadInbox<?, ?> reader when inbox.isEmpty() || !packets.isEmpty() -> {
                var selectedInbox = selectInbox(reader, host, packets);
                yield List.of(new ActionCall(action, selectedInbox, selectedInbox.packets()));
            }
            default -> List.of();
        };
    }

    /// Builds the host's inbox in the same way as the model checker. The inbox holds the
    /// packets that `reader` accepts, without duplicates and sorted by sender.
    @SuppressWarnings("unchecked") // The caller has selected the packets of the reader's type.
    private static <M extends Message> Inbox<M> selectInbox(
            ReadInbox<?, M> reader, HostId host, List<? extends Packet<?>> packets) {
        return new Inbox<>(
                host,
                packets.stream()
                        .map(packet -> (Packet<M>) packet)
                        .filter(packet -> reader.reads(packet.message()))
                        .distinct()
                        .sorted(Comparator.comparing(Packet::source))
                        .toList());
    }

    private static List<? extends Outcome.Move<?>> movesOf(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Skip<?> _, Outcome.Stay<?> _ -> List.of();
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?> choice -> choice.moves();
        };
    }

    @SuppressWarnings("unchecked") // The action's state type is that of the given state.
    private static <S> Step<S> toStep(HostId host, Outcome.Move<?> move) {
        return new Step<>(
                (S) Objects.requireNonNull(move.next(), "the next state is null"),
                move.sent().stream()
                        .<Packet<?>>map(send -> new Packet<>(host, send.to(), send.message()))
                        .toList());
    }

    private List<String> describeInput(HostId host, Object state, ActionCall call) {
        var lines = new ArrayList<String>();
        lines.add(
                host + ": " + new Labels(instance.bounds().getClass()).of(call.action().action()));
        lines.add(labelledLine("state", state));
        call.packets().forEach(packet -> lines.add(labelledLine("receives", packet)));
        return lines;
    }

    private List<String> describeTransition(HostId host, Object state, Transition<?> transition) {
        var lines = new ArrayList<>(describeInput(host, state, transition.call()));
        lines.add(labelledLine("next", transition.step().next()));
        transition.step().sent().forEach(packet -> lines.add(labelledLine("sends", packet)));
        return lines;
    }

    private static String labelledLine(String label, Object value) {
        return "  %-9s %s".formatted(label, ValueText.of(value));
    }
}

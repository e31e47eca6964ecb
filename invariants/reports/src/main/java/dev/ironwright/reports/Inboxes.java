package dev.ironwright.reports;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.StepRunner;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Determines the messages that a step has read, which a trace does not record for inboxes.
public final class Inboxes {
    /// Reducing an inbox takes quadratic time, so a larger one is reported whole.
    private static final int MAX_REDUCED_PACKETS = 200;

    private Inboxes() {}

    /// Returns the packets that a [ReadInbox] step needed, such as its quorum: a part of the inbox
    /// that gives the same outcome, found by omitting one packet at a time. Returns none for any
    /// other step. Runs model code.
    ///
    /// @param isAvailable whether a packet of the state has reached its destination
    public static List<Packet<?>> packetsUsed(
            Instance instance, GlobalState before, Step step, Predicate<Packet<?>> isAvailable) {
        if (!(step instanceof Step.Taken taken && taken.action() instanceof ReadInbox)) {
            return List.of();
        }
        var inbox =
                before.network().stream()
                        .filter(it -> it.destination().equals(taken.host()))
                        .filter(it -> actionReadsMessage(instance, taken.action(), it.message()))
                        .toList();
        var outcome = evaluate(instance, before, taken, inbox);
        if (outcome.isEmpty() || inbox.size() > MAX_REDUCED_PACKETS) {
            return Values.filter(inbox, isAvailable);
        }
        var available = Values.filter(inbox, isAvailable);
        var used = evaluate(instance, before, taken, available).equals(outcome) ? available : inbox;
        for (var packet : used.reversed()) {
            var others = Values.filter(used, it -> !it.equals(packet));
            if (evaluate(instance, before, taken, others).equals(outcome)) {
                used = others;
            }
        }
        return used;
    }

    /// Returns the packet that a step received, or those that it needed from its inbox. Runs model code.
    public static List<Packet<?>> packetsRead(Instance instance, GlobalState before, Step step) {
        return step instanceof Step.Taken taken && taken.received().isPresent()
                ? List.of(taken.received().get())
                : packetsUsed(instance, before, step, _ -> true);
    }

    /// Returns the outcome of a step with another inbox, or empty if it is disabled or fails.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Optional<Outcome<?>> evaluate(
            Instance instance, GlobalState before, Step.Taken step, List<Packet<?>> packets) {
        int host = instance.indexOf(step.host());
        var type = instance.model().action(step.action().getClass().getSimpleName()).orElseThrow();
        var action =
                type.hasSharedComponent()
                        ? type.withShared(step.action(), before.shared().orElseThrow())
                        : step.action();
        try {
            var outcome =
                    StepRunner.evaluate(
                            action,
                            before.hosts().get(host).state(),
                            new Inbox(step.host(), packets),
                            instance.local(host));
            return outcome instanceof Outcome.Skip ? Optional.empty() : Optional.of(outcome);
        } catch (RuntimeException | AssertionError | StackOverflowError _) {
            return Optional.empty();
        }
    }

    /// Returns true if the action reads an inbox that includes this message.
    @SuppressWarnings({"unchecked", "rawtypes"})
    public static boolean actionReadsMessage(Instance instance, Action<?> action, Message message) {
        return action instanceof ReadInbox inboxReader
                && instance.model()
                        .action(action.getClass().getSimpleName())
                        .flatMap(ActionType::message)
                        .filter(messageType -> messageType.isInstance(message))
                        .isPresent()
                && inboxReader.reads(message);
    }
}

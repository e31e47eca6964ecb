package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.environment.ActionTicks;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.explorer.steps.StepErrors;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.UsualCause;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Creates an [InboxReader] for each combination of a [ReadInbox] action and a host that can
/// execute it.
public final class InboxActions {

    private final Tables transitionTables;
    private final int clockTick;
    private final List<HostInboxAction> inboxActions = new ArrayList<>();

    /// An inbox-reading action bound to one host, with its cached transitions.
    ///
    /// @param readerIndex its index among all such bindings
    record HostInboxAction(
            int readerIndex,
            int actionIndex,
            int hostIndex,
            InboxReader reader,
            RowMap transitionRows) {}

    /// @param clockTick the clock value that the actions read, or [ActionTicks#ANY_TICK]
    InboxActions(Tables transitionTables, int clockTick) {
        this.transitionTables = transitionTables;
        this.clockTick = clockTick;
        for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
            addReaders(hostIndex);
        }
    }

    HostInboxAction[] toArray() {
        return inboxActions.toArray(HostInboxAction[]::new);
    }

    private void addReaders(int hostIndex) {
        var instance = transitionTables.instance();
        for (int i = 0; i < instance.actions().size(); i++) {
            var boundAction = instance.actions().get(i);
            if (boundAction.action() instanceof ReadInbox<?, ?> inboxAction
                    && ActionTicks.requiredTickOf(boundAction) == clockTick
                    && appliesTo(boundAction, instance, hostIndex)) {
                int readerIndex = inboxActions.size();
                var messageFilter = messageFilterOf(boundAction, inboxAction);
                var messageType = boundAction.type().message().orElseThrow();
                var reader =
                        new InboxReader(
                                transitionTables,
                                hostIndex,
                                messageType,
                                messageFilter,
                                transitionTables.journal().recorderForTick(clockTick),
                                readerIndex);
                inboxActions.add(
                        new HostInboxAction(readerIndex, i, hostIndex, reader, new RowMap()));
            }
        }
    }

    /// Returns true if the action applies to this host's role.
    public static boolean appliesTo(BoundAction action, Instance instance, int hostIndex) {
        return action.type().state().isAssignableFrom(instance.role(hostIndex).state());
    }

    @SuppressWarnings("unchecked")
    private <M extends Message> Predicate<Message> messageFilterOf(
            BoundAction boundAction, ReadInbox<?, M> inboxAction) {
        var messageType = boundAction.type().message().orElseThrow();
        if (boundAction.type().hasSharedComponent()) {
            // The filter may read the shared variables, so selectReadPackets applies it.
            return messageType::isInstance;
        }
        return message -> {
            if (!messageType.isInstance(message)) {
                return false;
            }
            synchronized (transitionTables) {
                return invokeFilter(
                        transitionTables.invoker(),
                        inboxAction.getClass(),
                        () -> inboxAction.reads((M) message));
            }
        };
    }

    /// Returns the input of an action whose shared component is set: a packet unchanged, and of
    /// an inbox only the packets that [ReadInbox#reads] selects.
    @SuppressWarnings({"unchecked", "rawtypes"})
    public static Object selectReadPackets(
            ModelInvoker invoker, Action<?> action, Object unfilteredInput) {
        if (!(action instanceof ReadInbox inboxAction
                && unfilteredInput instanceof Inbox<?> inbox)) {
            return unfilteredInput;
        }
        var readPackets =
                inbox.stream()
                        .filter(packet ->
                                invokeFilter(
                                        invoker,
                                        action.getClass(),
                                        () -> inboxAction.reads(packet.message())))
                        .toList();
        return new Inbox(inbox.host(), readPackets);
    }

    private static boolean invokeFilter(
            ModelInvoker invoker, Class<?> actionClass, Supplier<Boolean> filterCall) {
        return invoker.invoke(
                actionClass,
                "reads",
                filterCall,
                exception ->
                        new Mistake(
                                Mistake.Kind.STEP_THREW,
                                Mistake.Site.of(actionClass, "reads"),
                                "the inbox filter threw %s in the action %s%s"
                                        .formatted(
                                                exception.getClass().getSimpleName(),
                                                actionClass.getSimpleName(),
                                                StepErrors.messageSuffix(exception)),
                                UsualCause.of(
                                        exception,
                                        "Make `reads` handle every message of its type.")));
    }
}

package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.environment.Ticks;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.explorer.steps.StepMistakes;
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

    private final Tables tables;
    private final int tick;
    private final List<InboxAction> inboxActions = new ArrayList<>();

    /// An inbox-reading action bound to one host, with its cached transitions.
    ///
    /// @param index its index among all such bindings
    record InboxAction(int index, int action, int host, InboxReader reader, RowMap rows) {}

    /// @param tick the clock value that the actions read, or [Ticks#ANY]
    InboxActions(Tables tables, int tick) {
        this.tables = tables;
        this.tick = tick;
        for (int host = 0; host < tables.hosts(); host++) {
            addReaders(host);
        }
    }

    InboxAction[] all() {
        return inboxActions.toArray(InboxAction[]::new);
    }

    private void addReaders(int host) {
        var instance = tables.instance();
        for (int i = 0; i < instance.actions().size(); i++) {
            var bound = instance.actions().get(i);
            if (bound.action() instanceof ReadInbox<?, ?> inboxAction
                    && Ticks.of(bound) == tick
                    && appliesTo(bound, instance, host)) {
                int index = inboxActions.size();
                var reads = filter(bound, inboxAction);
                var type = bound.type().message().orElseThrow();
                var reader =
                        new InboxReader(
                                tables, host, type, reads, tables.journal().at(tick), index);
                inboxActions.add(new InboxAction(index, i, host, reader, new RowMap()));
            }
        }
    }

    /// Returns true if the action applies to this host's role.
    public static boolean appliesTo(BoundAction action, Instance instance, int host) {
        return action.type().state().isAssignableFrom(instance.role(host).state());
    }

    @SuppressWarnings("unchecked")
    private <M extends Message> Predicate<Message> filter(
            BoundAction bound, ReadInbox<?, M> inboxAction) {
        var type = bound.type().message().orElseThrow();
        return message ->
                type.isInstance(message)
                        && reads(inboxAction.getClass(), () -> inboxAction.reads((M) message));
    }

    private boolean reads(Class<?> action, Supplier<Boolean> filter) {
        return tables.invoke(
                action,
                "reads",
                filter,
                thrown ->
                        new Mistake(
                                Mistake.Kind.STEP_THREW,
                                Mistake.Site.of(action, "reads"),
                                "the inbox filter threw %s in the action %s%s"
                                        .formatted(
                                                thrown.getClass().getSimpleName(),
                                                action.getSimpleName(),
                                                StepMistakes.detail(thrown)),
                                UsualCause.of(
                                        thrown, "Make `reads` handle every message of its type.")));
    }
}

package dev.ironwright.explorer.direct;

import com.google.common.base.Equivalence;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.DirectMoves;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.explorer.steps.StepMistakes;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Outcome.Move;
import dev.ironwright.protocols.Packet;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Evaluates actions on the values of a state and converts their outcomes to [DirectMoves],
/// without caching them. Each worker has its own instance, and locks the tables only to intern a
/// new message or a new value of a slot that is not direct.
public final class DirectSteps {

    /// The number of initial evaluations of each action that are all checked for purity.
    private static final int ALWAYS_CHECKED = 256;

    /// After those, one evaluation in this many is checked. It is prime, so that the sample does
    /// not follow the order of the hosts.
    private static final int CHECKED_ONE_IN = 251;

    private final Tables tables;
    private final ModelInvoker invoker;
    private final DirectValues values;
    private final ActionCounts[] counts;

    private final boolean consumes;
    private final @Nullable Ghost<?> ghost;
    private final Map<Equivalence.Wrapper<Packet<?>>, Sending> sendingsByPacket = new HashMap<>();
    private final StateEquivalence equivalence;
    private final DirectMoves.Builder moves = new DirectMoves.Builder();

    // The input of the step that is being evaluated.
    private int[] state = {};
    private int host;
    private int otherSlot;
    private @Nullable Channel channel;
    private int message;

    /// A packet as a channel and the id of a bundle with only its message.
    private record Sending(Channel channel, int bundle) {}

    /// Thrown for an outcome that the tables reject, and for which they have the error message.
    public static final class MalformedOutcomeException extends RuntimeException {
        private static final long serialVersionUID = 1;

        MalformedOutcomeException() {
            super(null, null, false, false);
        }
    }

    /// @param counts the counters of each action of the instance
    public DirectSteps(Tables tables, DirectValues values, List<ActionCounts> counts) {
        this.tables = tables;
        this.values = values;
        this.counts = counts.toArray(ActionCounts[]::new);
        invoker = tables.invoker();

        consumes = tables.instance().setup().network().consumes();
        ghost = tables.instance().setup().ghost().orElse(null);
        equivalence = StateEquivalence.of(tables.instance().model());
    }

    /// Returns the moves that [#evaluate] has collected since the last call.
    public DirectMoves.Builder moves() {
        return moves;
    }

    /// Evaluates the actions of a source, and collects their transitions in the order of its row.
    ///
    /// @param actingHost the index of the acting host, or -1
    /// @throws dev.ironwright.protocols.model.MistakeException if an action fails
    /// @throws dev.ironwright.explorer.ids.PlainHash.NotPlainException if a value for a
    ///   direct slot is not plain
    /// @throws MalformedOutcomeException if an outcome is not valid for its action
    public void evaluate(StepInput input, int actingHost, int[] from) {
        state = from;
        host = actingHost;
        otherSlot = -1;
        channel = null;
        var ownState = valueOf(ownSlot());
        Object extraInput;
        if (input instanceof StepInput.Other otherInput) {
            otherSlot = otherInput.slot();
            extraInput = otherSlot < tables.hosts() ? at(otherSlot) : valueOf(otherSlot);
        } else if (input instanceof StepInput.Delivery delivery) {
            deliver(delivery, ownState);
            return;
        } else if (input instanceof StepInput.Inbox inbox) {
            extraInput = inbox.inboxes().value(inbox.inboxes().inbox(from));
        } else if (input instanceof StepInput.AllHosts allHostsInput) {
            extraInput =
                    new Hosts<>(IntStream.of(allHostsInput.hosts()).mapToObj(this::at).toList());
        } else {
            extraInput = ownState;
        }
        for (int action : input.actions()) {
            step(counts[action], ownState, extraInput);
        }
    }

    private void deliver(StepInput.Delivery delivery, Object ownState) {
        var from = delivery.channel();
        channel = from;
        for (int messageId : from.deliverable(state[from.slot()])) {
            message = messageId;
            var packet = from.packet(messageId);
            for (int action : delivery.actions()) {
                if (counts[action]
                        .action()
                        .type()
                        .message()
                        .orElseThrow()
                        .isInstance(packet.message())) {
                    step(counts[action], ownState, packet);
                }
            }
        }
    }

    private int ownSlot() {
        return host < 0 ? tables.sharedSlot() : host;
    }

    private Object valueOf(int slot) {
        return values.value(slot, state[slot]);
    }

    private At<Object> at(int slot) {
        return new At<>(tables.hostId(slot), valueOf(slot));
    }

    private void step(ActionCounts actionCounts, Object ownState, Object extraInput) {
        var action = actionCounts.action().action();
        var localContext = tables.local(Math.max(0, host));
        var unconstrainedOutcome = invoker.invoke(action, ownState, extraInput, localContext);
        long evaluations = actionCounts.countEvaluation();
        if (evaluations <= ALWAYS_CHECKED || evaluations % CHECKED_ONE_IN == 0) {
            checkPurity(action, ownState, extraInput, localContext, unconstrainedOutcome);
        }
        var outcome =
                invoker.applyStepConstraints(
                        action, ownState, extraInput, localContext, unconstrainedOutcome);
        if (outcome instanceof Outcome.Skip<?> skip) {
            actionCounts.countSkip(skip.reason());
        } else if (outcome instanceof Move<?> move) {
            add(actionCounts, move, extraInput);
        } else if (outcome instanceof Outcome.OneOf<?> choice) {
            if (choice.moves().isEmpty()) {
                actionCounts.countSkip(StepMistakes.NO_OUTCOMES);
            }
            for (var move : choice.moves()) {
                add(actionCounts, move, extraInput);
            }
        } else {
            actionCounts.countStay();
            add(actionCounts, Outcome.to(ownState), extraInput);
        }
    }

    private void checkPurity(
            Action<?> action,
            Object ownState,
            Object extraInput,
            Local localContext,
            Outcome<?> unconstrainedOutcome) {
        boolean changesNothing =
                values.isUnchanged(ownSlot(), state[ownSlot()])
                        && (otherSlot < 0 || values.isUnchanged(otherSlot, state[otherSlot]))
                        && (channel == null || channel.messages().unchanged(message));
        if (!changesNothing) {
            throw StepMistakes.modifiedInput(invoker.site(action, ownState, localContext));
        }
        var repeatedOutcome = invoker.invoke(action, ownState, extraInput, localContext);
        if (!repeatedOutcome.equals(unconstrainedOutcome)) {
            throw StepMistakes.unstable(
                    invoker.site(action, ownState, localContext),
                    unconstrainedOutcome,
                    repeatedOutcome);
        }
    }

    private void add(ActionCounts actionCounts, Move<?> move, Object extraInput) {
        actionCounts.countTransition();
        moves.begin(actionCounts.type());
        values.write(state, ownSlot(), move.next(), moves);
        if (move.shared().isPresent()) {
            writeOther(move.shared().get());
        }
        var from = channel;
        if (from != null && consumes) {
            write(from, tables.taking(from, state[from.slot()], message));
        }
        if (!move.sent().isEmpty()) {
            move.sent().forEach(this::send);
        }
        if (ghost != null && host >= 0) {
            observe(ghost, actionCounts.action().action(), move, extraInput);
        }
    }

    private void writeOther(Object writtenValue) {
        if (otherSlot < 0
                || otherSlot < tables.hosts()
                        && !tables.instance().role(otherSlot).state().isInstance(writtenValue)) {
            throw new MalformedOutcomeException();
        }
        values.write(state, otherSlot, writtenValue, moves);
    }

    private Packet<?> packet(Outcome.Send send) {
        return new Packet<>(tables.hostId(host), send.to(), send.message());
    }

    private void send(Outcome.Send send) {
        if (host < 0) {
            throw new MalformedOutcomeException();
        }
        var sending =
                sendingsByPacket.computeIfAbsent(
                        equivalence.wrap(packet(send)), _ -> sending(send));
        var to = sending.channel;
        write(to, tables.sending(to, moves.current(state, to.slot()), sending.bundle));
    }

    private Sending sending(Outcome.Send send) {
        int destination = tables.instance().indexOf(send.to());
        if (destination < 0) {
            throw new MalformedOutcomeException();
        }
        synchronized (tables) {
            var to = tables.channel(host, destination);
            return new Sending(to, to.bundle(Collections.singletonList(send.message())));
        }
    }

    private void write(Channel to, int content) {
        int before = moves.current(state, to.slot());
        if (content != before) {
            moves.rewrite(to.slot(), content, to.change(before, content));
        }
    }

    private void observe(Ghost<?> first, Action<?> action, Move<?> move, Object extraInput) {
        var received =
                Optional.<Packet<?>>ofNullable(extraInput instanceof Packet<?> it ? it : null);
        var sentPackets = move.sent().stream().<Packet<?>>map(this::packet).toList();
        var step = new Step.Taken(tables.hostId(host), action, received, sentPackets);
        if (invoker.sees(first, step)) {
            int slot = tables.ghostSlot();
            values.write(state, slot, invoker.observe((Ghost<?>) valueOf(slot), step), moves);
        }
    }
}

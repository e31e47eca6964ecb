package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.FastValueHasher;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.steps.StepErrors;
import dev.ironwright.explorer.steps.StepSeries;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.StepRunner;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists the steps of hosts without building rows, for walks in which most host states are new. A
/// disabled action costs one call, and the next state of a step is interned only if it is taken.
///
/// Messages get the same ids as with rows, so the steps of all states keep their order. Not
/// thread-safe.
public final class DeferredSteps {
    private static final Transition[] NONE = {};

    /// One in this many evaluations is repeated, to detect actions that are not pure functions.
    private static final int EVALUATIONS_PER_REPEAT = 61;

    /// One outcome of an action in one host state.
    public static final class Transition {
        private final Event event;
        private final int host;
        private final ImmutableIntArray sends;
        private Object next;
        private int nextId = -1;
        private @Nullable Channel consumedFrom;
        private int message;
        private boolean mayChangeState;

        private Transition(Event event, int host, Object next, ImmutableIntArray sends) {
            this.event = event;
            this.host = host;
            this.next = next;
            this.sends = sends;
        }

        public Event event() {
            return event;
        }

        /// Returns the equivalent of being among the moving transitions of a row.
        public boolean mayChangeState() {
            return mayChangeState;
        }
    }

    /// The steps of one [RowSource] in one state of its host.
    public final class Evaluator {
        private final int host;
        private final int stateId;
        private final Object state;
        private final int[] actions;
        private final StepSeries series;

        private Evaluator(RowSource source, int stateId) {
            this.stateId = stateId;
            host = source.host();
            state = tables.state(host, stateId);
            actions = Objects.requireNonNull(source.input()).actions();
            series = StepSeries.start(tables.invoker(), state, tables.local(host));
        }

        /// Evaluates the actions that read only the host's state.
        public Transition[] ownSteps() {
            var result = NONE;
            for (int action : actions) {
                result = addSteps(result, action, state);
            }
            return result;
        }

        /// Evaluates the actions that receive a message.
        public Transition[] deliveries(Channel channel, int message) {
            var packet = channel.packet(message);
            var result = NONE;
            for (int action : actions) {
                if (messageTypes[action].isInstance(packet.message())) {
                    result = addSteps(result, action, packet);
                }
            }
            for (int i = 0; consumes && i < result.length; i++) {
                result[i].consumedFrom = channel;
                result[i].message = message;
                result[i].mayChangeState = true;
            }
            return result;
        }

        private Transition[] addSteps(Transition[] earlier, int index, Object input) {
            var action = boundActions[index].action();
            var answer = series.invoke(action, input);
            if (++evaluations == EVALUATIONS_PER_REPEAT) {
                evaluations = 0;
                verify(action, input, answer);
            }
            return answer instanceof Outcome.Skip
                    ? earlier
                    : addMoves(earlier, index, input, answer);
        }

        private void verify(Action<?> action, Object input, Outcome<?> answer) {
            var repeated = series.invoke(action, input);
            if (!repeated.equals(answer)) {
                throw StepErrors.nondeterministicStepError(
                        tables.invoker().site(action, state, tables.local(host)), answer, repeated);
            }
        }

        private Transition[] addMoves(
                Transition[] earlier, int index, Object input, Outcome<?> answer) {
            var action = boundActions[index];
            var outcome =
                    tables.invoker()
                            .applyStepConstraints(
                                    action.action(), state, input, tables.local(host), answer);
            var moves = StepRunner.movesOf(outcome, state);
            var result = Arrays.copyOf(earlier, earlier.length + moves.size());
            var received = input instanceof Packet<?> packet ? packet : null;
            synchronized (tables) {
                for (int i = 0; i < moves.size(); i++) {
                    var move = moves.get(i);
                    if (move.shared().isPresent()) {
                        throw StepEvaluation.forbiddenWriteError(action);
                    }
                    var step = cells.stepOf(host, action, received, move);
                    var event =
                            new Event(
                                    cells.nextEventId(),
                                    cells.typeIndexOf(index),
                                    step,
                                    Optional.of(state),
                                    tables.ghostTable().observedResult(move));
                    var transition =
                            new Transition(event, host, move.next(), sendsOf(host, action, move));
                    boolean staysInState = tables.equivalence().equivalent(state, move.next());
                    transition.nextId = staysInState ? stateId : -1;
                    transition.mayChangeState =
                            !staysInState || !move.sent().isEmpty() || tables.hasGhost();
                    result[earlier.length + i] = transition;
                }
            }
            return result;
        }
    }

    private final Tables tables;
    private final ActionResultCache cells;
    private final BoundAction[] boundActions;
    private final Class<?>[] messageTypes;
    private final boolean consumes;
    private final FastValueHasher hasher;
    private final Map<Long, ImmutableIntArray> sendsByHash = new HashMap<>();
    private int evaluations;

    public DeferredSteps(Tables tables) {
        this.tables = tables;
        cells = tables.actionResultCache();
        boundActions = tables.instance().actions().toArray(BoundAction[]::new);
        messageTypes =
                Stream.of(boundActions)
                        .map(it ->
                                it.type().message().isPresent()
                                        ? it.type().message().get()
                                        : Void.class)
                        .toArray(Class<?>[]::new);
        consumes = tables.instance().setup().network().consumes();
        hasher = new FastValueHasher(tables.equivalence());
    }

    /// Returns true if the steps of a source read nothing but a host's state and a packet.
    public boolean supports(RowSource source) {
        return source.host() >= 0
                && (source.input() instanceof StepInput.OwnStateOnly
                        || (source.input() instanceof StepInput.PacketDelivery
                                && !tables.rowTable().receiverKeys().readsShared(source.host())));
    }

    /// Returns an evaluator, which replaces the current thread's previous one.
    public Evaluator evaluatorOf(RowSource source, int stateId) {
        assert supports(source);
        return new Evaluator(source, stateId);
    }

    private ImmutableIntArray sendsOf(int host, BoundAction action, Outcome.Move<?> move) {
        if (move.sent().isEmpty()) {
            return ImmutableIntArray.of();
        }
        long hash = host;
        try {
            for (var send : move.sent()) {
                hash =
                        StableHash.sequence(
                                StableHash.sequence(hash, tables.instance().indexOf(send.to())),
                                hasher.of(send.message()));
            }
        } catch (FastValueHasher.UnhashableValueException _) {
            return cells.encodeSends(host, action, move);
        }
        return sendsByHash.computeIfAbsent(hash, _ -> cells.encodeSends(host, action, move));
    }

    /// Fills in the state after a transition.
    public void apply(int[] state, Transition transition, Arrival successor) {
        if (transition.nextId < 0) {
            synchronized (tables) {
                transition.nextId = tables.states(transition.host).id(transition.next, hasher);
            }
            // The interned value may be an older copy.
            transition.next = tables.state(transition.host, transition.nextId);
        }
        successor.resetTo(state, tables.slots());
        successor.write(transition.host, transition.nextId);
        var source = transition.consumedFrom;
        if (source != null) {
            successor.write(
                    source.slot(), tables.taking(source, state[source.slot()], transition.message));
        }
        for (int i = 0; i < transition.sends.length(); i += 2) {
            int slot = transition.sends.get(i);
            var channel = tables.channelAt(slot);
            if (!tables.isClosed(channel, state)) {
                successor.write(
                        slot,
                        tables.sending(
                                channel, successor.state()[slot], transition.sends.get(i + 1)));
            }
        }
        if (tables.hasGhost()) {
            int slot = tables.ghostSlot();
            successor.write(slot, tables.ghostAfter(state[slot], transition.event));
        }
    }
}

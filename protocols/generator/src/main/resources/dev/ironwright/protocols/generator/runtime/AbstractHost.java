import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.StateChange;
import dev.ironwright.runtime.StateMachines;
import dev.ironwright.runtime.StateText;
import dev.ironwright.runtime.StepListener;
import dev.ironwright.runtime.StepListener.Letter;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Base class that adapts a generated host to the server runtime. It dispatches packets to
/// receive actions and polls all other actions.
///
/// @param <M> the message type
/// @param <S> the record that holds the persistent state
public abstract class AbstractHost<M extends Message, S extends Record> implements Host {

    /// The minimum interval between retransmissions, in milliseconds.
    private static final long PAUSE = 100;

    /// The epoch of the tick clock: the start of 2026, in Unix milliseconds.
    private static final long FIRST_TICK = 1_767_225_600_000L;

    private static final long TICK = 100;

    private static final int CACHED_MESSAGES = 1024;
    private static final int MAX_CACHED_LENGTH = 1 << 13;

    /// Buffers the packets that actions send.
    protected final Outbox out;

    /// Resolves nondeterministic choices.
    protected final SeededChoice choice;

    /// Recently skipped messages by the identity of their bytes, so that retries need no decoding.
    private final LinkedHashMap<byte[], M> skipped = new LinkedHashMap<>();

    private final HostId self;
    private long now;

    /// Retransmissions are suppressed until this time.
    private long quietUntil;

    /// The state after the most recent action.
    private S last;

    private int sent;
    private long seed;
    private boolean moved;
    private boolean repeated;

    /// For each action that has a timer, whether the timer has expired in this round.
    private Map<String, Boolean> timers = Map.of();

    private Consumer<String> actionListener = _ -> {};

    /// Notified of every step, unless null.
    private StepListener listener;

    /// The packet being delivered, or null.
    private Letter received;

    /// Creates a host in its initial state.
    protected AbstractHost(HostId self) {
        this.self = self;
        this.out = new Outbox(self);
        this.choice = new SeededChoice(self.toString().hashCode());
    }

    /// Restores a host from a snapshot.
    protected AbstractHost(HostId self, ByteReader from) throws MalformedMessageException {
        this.self = self;
        this.out = new Outbox(self);
        this.choice = new SeededChoice(from.int64());
        this.quietUntil = from.int64();
    }

    /// Offers a message to each matching action until one accepts it.
    protected abstract boolean receive(HostId source, M message);

    /// The bounds of the protocol.
    protected abstract Object bounds();

    /// Calls every action that needs no packet and [is due][#isDue], for all parameter values,
    /// and passes each result to [#tried].
    protected abstract void tryAll();

    /// Returns the current persistent state.
    protected abstract S saved();

    protected abstract void write(ByteWriter to, S saved);

    protected abstract M decode(byte[] message) throws MalformedMessageException;

    protected abstract byte[] encode(Message message);

    @Override
    public final Reception receive(HostName source, byte[] message, long at) {
        now = at;
        M decoded = skipped.get(message);
        try {
            decoded = decoded == null ? decode(message) : decoded;
        } catch (MalformedMessageException _) {
            return Reception.MALFORMED;
        }
        var reception = deliver(source, decoded, at);
        if (reception == Reception.SKIPPED && message.length <= MAX_CACHED_LENGTH) {
            skipped.put(message, decoded);
            if (skipped.size() > CACHED_MESSAGES) {
                skipped.pollFirstEntry();
            }
        }
        return reception;
    }

    private Reception deliver(HostName source, M decoded, long at) {
        if (listener == null) {
            return reception(receive(new HostId(source.role(), source.index()), decoded));
        }
        last = saved();
        sent = out.size();
        received = new Letter(source, decoded);
        var isTaken = receive(new HostId(source.role(), source.index()), decoded);
        if (isTaken && received != null) {
            listener.kept(at, received);
        }
        received = null;
        return reception(isTaken);
    }

    private static Reception reception(boolean isTaken) {
        return isTaken ? Reception.TAKEN : Reception.SKIPPED;
    }

    @Override
    public final void watch(StepListener watching) {
        listener = watching;
        listener.begins(bounds(), saved());
    }

    @Override
    public final void reportActionsTo(Consumer<String> actionListener) {
        this.actionListener = actionListener;
    }

    @Override
    public final boolean act(long at) {
        return act(at, Map.of());
    }

    @Override
    public final boolean act(long at, Map<String, Boolean> isExpired) {
        timers = isExpired;
        now = at;
        moved = false;
        repeated = false;
        last = saved();
        sent = out.size();
        seed = choice.seed();
        tryAll();
        if (repeated) {
            quietUntil = now + PAUSE;
        }
        return moved;
    }

    /// Returns false if the action must wait for its timer.
    protected final boolean isDue(String action) {
        return timers.isEmpty() || timers.getOrDefault(action, true);
    }

    /// Handles the result of a polled action. An action that sends without changing the state
    /// is a retransmission, and is rate-limited unless it has a timer.
    ///
    /// @param parameters the action's parameters in declaration order, without the bounds
    protected final void tried(String action, Step step, Object... parameters) {
        if (step.wasTaken()) {
            var next = saved();
            var changes = StateChange.isBetween(last, next);
            var hasTimer = timers.containsKey(action);
            if (changes || out.size() > sent && (hasTimer || now >= quietUntil)) {
                actionListener.accept(action);
                tell(action, parameters, next);
                last = next;
                moved = true;
                repeated |= !changes && !hasTimer;
            } else {
                out.cut(sent);
                choice.seed(seed);
            }
        }
        sent = out.size();
        seed = choice.seed();
    }

    /// Handles the result of a receive action, and returns true if it consumed the packet.
    protected final boolean took(String action, Step step, Object... parameters) {
        if (!step.wasTaken()) {
            return false;
        }
        actionListener.accept(action);
        if (listener != null) {
            tell(action, parameters, saved());
            received = null;
        }
        return true;
    }

    private void tell(String action, Object[] parameters, S next) {
        if (listener != null) {
            var letters = out.since(sent).stream().map(AbstractHost::letter).toList();
            listener.took(
                    new StepListener.TakenStep(
                            now, action, List.of(parameters), received, letters, last, next));
        }
    }

    private static Letter letter(Packet<Message> packet) {
        return new Letter(name(packet.destination()), packet.message());
    }

    private static HostName name(HostId host) {
        return new HostName(host.role(), host.index());
    }

    /// True when an action takes a packet with one of these parameters.
    protected static <T> boolean any(Iterable<T> parameters, Predicate<T> action) {
        for (var parameter : parameters) {
            if (action.test(parameter)) {
                return true;
            }
        }
        return false;
    }

    protected final <T extends Message> Packet<T> packet(HostId source, T message) {
        return new Packet<>(source, self, message);
    }

    /// Returns the host's time in Unix milliseconds.
    protected final long now() {
        return now;
    }

    /// Returns the host's time in tenths of a second since the start of 2026.
    protected final int ticks() {
        return Math.clamp((now - FIRST_TICK) / TICK, 0, Integer.MAX_VALUE);
    }

    @Override
    public final List<Sent> drain() {
        var packets = out.drain();
        var sent = new ArrayList<Sent>(packets.size());
        for (int i = 0; i < packets.size(); i++) {
            var packet = packets.get(i);
            var to = name(packet.destination());
            var isSame = i > 0 && packets.get(i - 1).message() == packet.message();
            sent.add(new Sent(to, isSame ? sent.get(i - 1).message() : encode(packet.message())));
        }
        return sent;
    }

    @Override
    public final Supplier<byte[]> state() {
        return state(saved());
    }

    /// Encodes this host as if it had the given state.
    protected final Supplier<byte[]> state(S saved) {
        long seed = choice.seed();
        long quiet = quietUntil;
        return () -> {
            var to = new ByteWriter();
            to.int64(seed);
            to.int64(quiet);
            write(to, saved);
            return to.bytes();
        };
    }

    @Override
    public final Map<String, String> fields() {
        return StateText.fields(saved());
    }

    @Override
    public final Optional<String> stateMachine() {
        return StateMachines.saved(saved());
    }
}

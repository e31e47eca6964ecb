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
import java.util.function.Predicate;
import java.util.function.Supplier;

/// A host as the runtime drives it: packets go to the actions that receive them, and all other
/// actions get their turns.
///
/// @param <M> the messages
/// @param <S> what the host remembers, as a value
public abstract class AbstractHost<M extends Message, S extends Record> implements Host {

    /// An action that would only say the same again waits for so long, in milliseconds.
    private static final long PAUSE = 100;

    /// Ticks of clocks are counted from here, the beginning of 2026, and are so long.
    private static final long FIRST_TICK = 1_767_225_600_000L;

    private static final long TICK = 100;

    private static final int CACHED_MESSAGES = 1024;
    private static final int MAX_CACHED_LENGTH = 1 << 13;

    /// What happens in the host's actions is sent from here.
    protected final Outbox out;

    /// Decides what the protocol leaves open.
    protected final SeededChoice choice;

    /// Recently skipped messages by the identity of their bytes, so that retries need no decoding.
    private final LinkedHashMap<byte[], M> skipped = new LinkedHashMap<>();

    private final HostId self;
    private long now;

    /// Until then nothing is said again.
    private long quietUntil;

    /// While actions have their turns: the state and the number of packets after the last of them.
    private S last;

    private int sent;
    private long seed;
    private boolean moved;
    private boolean repeated;

    /// Told of every step; null while nobody listens.
    private StepListener listener;

    /// The packet that is being received, when one is.
    private Letter received;

    /// A host that starts.
    protected AbstractHost(HostId self) {
        this.self = self;
        this.out = new Outbox(self);
        this.choice = new SeededChoice(self.toString().hashCode());
    }

    /// A host that goes on.
    protected AbstractHost(HostId self, ByteReader from) throws MalformedMessageException {
        this.self = self;
        this.out = new Outbox(self);
        this.choice = new SeededChoice(from.int64());
        this.quietUntil = from.int64();
    }

    /// Gives a message to the actions that receive it, until one takes it.
    protected abstract boolean receive(HostId source, M message);

    /// The bounds of the protocol.
    protected abstract Object bounds();

    /// Gives every action that needs no packet to [#tried], with all of its parameters.
    protected abstract void tryAll();

    /// What the host remembers now.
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
    public final boolean act(long at) {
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

    /// Takes what became of an action that had its turn. One that changes nothing, and only repeats
    /// what it sent, does so now and then.
    ///
    /// @param parameters in the order of the model, without the bounds
    protected final void tried(String action, Step step, Object... parameters) {
        if (step.wasTaken()) {
            var next = saved();
            var changes = StateChange.isBetween(last, next);
            if (changes || out.size() > sent && now >= quietUntil) {
                tell(action, parameters, next);
                last = next;
                moved = true;
                repeated |= !changes;
            } else {
                out.cut(sent);
                choice.seed(seed);
            }
        }
        sent = out.size();
        seed = choice.seed();
    }

    /// Takes what became of an action that was given a packet.
    ///
    /// @return true when it took the packet
    protected final boolean took(String action, Step step, Object... parameters) {
        if (step.wasTaken() && listener != null) {
            tell(action, parameters, saved());
            received = null;
        }
        return step.wasTaken();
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

    /// What the clock shows, in milliseconds since 1970.
    protected final long now() {
        return now;
    }

    /// What the clock shows, in tenths of a second since the beginning of 2026.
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

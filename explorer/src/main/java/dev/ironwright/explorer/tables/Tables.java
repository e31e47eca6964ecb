package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.environment.Environments;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Channels;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.rows.PacketBits;
import dev.ironwright.explorer.rows.PacketNumbers;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.RowUse;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.explorer.steps.NoHost;
import dev.ironwright.explorer.tables.Journal.EntryKind;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The transition tables of a model: they encode states as vectors of interned value ids, and
/// cache the transitions for each combination of action inputs as a [Row].
///
/// A state is an `int[]` of [#width] *slots*: one per host, one each for the shared and ghost
/// variables (0 if absent), one for the environment if there are faults or clocks, and one per
/// channel in order of first use. An empty or unused channel has id 0.
///
/// Cache hits take no lock. Missing entries are computed while synchronized on this object.
public final class Tables implements SlotValues {

    private final Instance instance;
    private final List<GlobalState> starts;
    private final Optional<Trace> leadIn;
    private final Optimizations optimizations;
    private final int hosts;
    private final Local[] locals;
    private final List<Interner> states;
    private final Interner shared;

    /// The values of each host, and of the shared and ghost variables.
    private final Interner[] bySlot;

    private final HostId[] hostIds;
    private final Cells stepCache;
    private final ModelInvoker invoker;
    private final Ghosts ghosts;
    private final Journal journal = new Journal(this);
    private final AllRows rows;
    private final @Nullable Environments environments;
    private final int firstChannel;
    private final Channels channels;
    private final PacketBits packetBits;
    private final Transitions transitions;
    private final StepsPastLastTick stepsPastLastTick = new StepsPastLastTick(this);

    public Tables(Instance instance) {
        this(instance, List.of());
    }

    /// Creates tables for a search from the given states instead of the initial states.
    public Tables(Instance instance, List<GlobalState> starts) {
        this(instance, starts, Optional.empty(), Optimizations.ON, Transitions::new);
    }

    public Tables(Instance instance, Optimizations mode) {
        this(instance, List.of(), Optional.empty(), mode, Transitions::new);
    }

    /// Creates tables for a search that continues from the end of a trace.
    public static Tables after(Instance instance, Trace execution) {
        return after(instance, execution, Optimizations.ON);
    }

    public static Tables after(Instance instance, Trace execution, Optimizations mode) {
        var last = List.of(execution.last());
        return new Tables(instance, last, Optional.of(execution), mode, Transitions::new);
    }

    /// @param transitions creates the object that computes successors and fingerprints
    Tables(
            Instance instance,
            List<GlobalState> starts,
            Optional<Trace> leadIn,
            Optimizations optimizations,
            BiFunction<Tables, Ghosts, Transitions> transitions) {
        this.instance = instance;
        this.starts = List.copyOf(starts);
        this.leadIn = leadIn;
        this.optimizations = optimizations;
        hosts = instance.hosts().size();
        locals =
                IntStream.range(0, Math.max(1, hosts))
                        .mapToObj(host -> hosts == 0 ? new NoHost(instance) : instance.local(host))
                        .toArray(Local[]::new);
        hostIds = instance.hosts().toArray(HostId[]::new);
        var equivalence = StateEquivalence.of(instance.model());
        shared = new Interner("shared", equivalence);
        states =
                instance.hosts().stream()
                        .map(host -> new Interner(host.toString(), equivalence))
                        .toList();
        invoker = new ModelInvoker(instance);
        ghosts = new Ghosts(this, invoker, instance.setup().ghost(), journal);
        bySlot =
                Stream.concat(states.stream(), Stream.of(shared, ghosts.values()))
                        .toArray(Interner[]::new);
        stepCache = new Cells(this, invoker);
        environments = instance.setup().faults().happen() ? new Environments(instance) : null;
        firstChannel = hosts + (environments == null ? 2 : 3);
        channels =
                new Channels(instance, firstChannel, optimizations.isEager(), this::receives, this);
        packetBits = new PacketBits(channels, firstChannel);
        rows = new AllRows(this, stepCache, optimizations.threshold(RowList.MANY, 4));
        this.transitions = transitions.apply(this, ghosts);
    }

    private boolean receives(int host, Message message) {
        return rows.receives(host, message);
    }

    /// Returns the trace from whose end the search starts, if any.
    public Optional<Trace> leadIn() {
        return leadIn;
    }

    /// Returns true if the search does not start from the model's initial states.
    public boolean beginsElsewhere() {
        return !starts.isEmpty();
    }

    /// Returns the journal of id assignments.
    public Journal journal() {
        return journal;
    }

    /// Replays a saved journal, restoring the id of every value.
    ///
    /// @throws dev.ironwright.explorer.CheckpointException if the model's results have changed
    public void replayJournal(ImmutableLongArray savedJournal) {
        synchronized (this) {
            new JournalReplay(this, rows, ghosts, transitions).replay(savedJournal);
        }
    }

    /// @deprecated use [#replayJournal]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public void retell(ImmutableLongArray savedJournal) {
        replayJournal(savedJournal);
    }

    public Optimizations optimizations() {
        return optimizations;
    }

    public Instance instance() {
        return instance;
    }

    /// Returns the context that the actions of a host receive.
    public Local local(int host) {
        return locals[host];
    }

    /// Returns the id of the host with this index.
    public HostId hostId(int host) {
        return hostIds[host];
    }

    /// Returns the length of a state vector, with room for all possible channels.
    public int width() {
        return firstChannel + hosts * hosts;
    }

    /// Returns the number of slots in use. All later slots hold 0.
    public int slots() {
        return firstChannel + channels.all().length;
    }

    public int hosts() {
        return hosts;
    }

    public int sharedSlot() {
        return hosts;
    }

    public int ghostSlot() {
        return hosts + 1;
    }

    /// Returns the slot of the environment. Valid only if [#hasEnvironment] is true.
    public int environmentSlot() {
        return hosts + 2;
    }

    /// Returns the slot of the first channel. All later slots are channels too.
    public int firstChannelSlot() {
        return firstChannel;
    }

    /// Returns true if the model has faults or clocks.
    public boolean hasEnvironment() {
        return environments != null;
    }

    /// Returns the environment with the given id.
    public Environment environment(int id) {
        return environments == null ? Environments.calm(instance) : environments.value(id);
    }

    public Environments environments() {
        return Objects.requireNonNull(environments);
    }

    /// Returns the channels created so far.
    public Channel[] channels() {
        return channels.all();
    }

    /// Returns the number of distinct pairs of channel and message type used so far. Caches
    /// keyed by these pairs use it as a version number.
    public int kinds() {
        return channels.kinds();
    }

    /// Returns the channel of a slot.
    public Channel channelAt(int slot) {
        return channels.all()[slot - firstChannel];
    }

    public Channel channel(int from, int to) {
        return channels.between(from, to);
    }

    public Interner states(int host) {
        return states.get(host);
    }

    public Interner ghostValues() {
        return ghosts.values();
    }

    public Interner sharedValues() {
        return shared;
    }

    /// Returns the host state with the given id.
    public Object state(int host, int id) {
        return states.get(host).value(id);
    }

    /// Returns the shared variables with the given id.
    public Object shared(int id) {
        return shared.value(id);
    }

    /// Returns the ghost variables with the given id.
    public Object ghost(int id) {
        return ghosts.value(id);
    }

    @Override
    public Object value(int slot, int id) {
        return slot <= ghostSlot() ? values(slot).value(id) : environment(id);
    }

    /// Returns the values of a host, or of the shared or ghost variables.
    public Interner values(int slot) {
        return bySlot[slot];
    }

    public PacketBits packetBits() {
        return packetBits;
    }

    /// Converts a state in place if it is in bit form.
    public void toIds(int[] state) {
        if (packetBits.isBits(state)) {
            packetBits.toIds(state);
        }
    }

    public PacketNumbers packetNumbers() {
        return channels.numbers();
    }

    /// Returns the object through which all model code is called.
    public ModelInvoker invoker() {
        return invoker;
    }

    public int ghostId(Object value) {
        synchronized (this) {
            return ghosts.id(value);
        }
    }

    /// Returns the id of the ghost variables after an event.
    public int ghostAfter(int ghost, Event event) {
        return ghosts.after(ghost, event);
    }

    public boolean hasShared() {
        return !instance.setup().shared().isEmpty();
    }

    public boolean hasGhost() {
        return instance.setup().ghost().isPresent();
    }

    /// Returns the number of cached action evaluations, which may lag behind concurrent
    /// updates.
    public int cells() {
        return stepCache.size();
    }

    /// Returns the number of rows.
    public int rowCount() {
        synchronized (this) {
            return rows.size();
        }
    }

    /// Returns the coverage that each use of a row contributes.
    public RowUse useOfRow(int id) {
        synchronized (this) {
            return rows.use(id);
        }
    }

    Cells cellTable() {
        return stepCache;
    }

    public AllRows rowTable() {
        return rows;
    }

    Ghosts ghosts() {
        return ghosts;
    }

    /// Returns every action evaluation as model values.
    public List<Cell> cellValues() {
        synchronized (this) {
            rows.restoreEvicted();
            return stepCache.all();
        }
    }

    /// Repeats the latest action evaluations.
    ///
    /// @throws MistakeException if a result differs
    public void verify() {
        synchronized (this) {
            stepCache.verify();
        }
    }

    /// Runs model code other than an action, such as a claim, subject to the timeout of
    /// [#hanging].
    ///
    /// @param toMistake converts an exception into a model error
    public <T> T invoke(
            Class<?> type,
            String method,
            Supplier<T> code,
            Function<Throwable, Mistake> toMistake) {
        synchronized (this) {
            return invoker.invoke(type, method, code, toMistake);
        }
    }

    /// @deprecated use [#invoke]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public <T> T ask(
            Class<?> type,
            String method,
            Supplier<T> code,
            Function<Throwable, Mistake> toMistake) {
        return invoke(type, method, code, toMistake);
    }

    /// Converts an exception into a model error, if model code appears in its stack trace.
    public Optional<Mistake> stray(Throwable thrown) {
        return invoker.stray(thrown);
    }

    /// Returns an error if the current call into model code has exceeded the given time.
    public Optional<Mistake> hanging(long nanos) {
        return invoker.hanging(nanos);
    }

    /// Returns the text of the `skip` reason with the given id.
    public String reason(int id) {
        synchronized (this) {
            return stepCache.reason(id);
        }
    }

    /// Returns an upper bound on the number of rows of a state, to size the array for
    /// [#rowsOf].
    public int rowsAtMost() {
        return rows.maxRows();
    }

    /// Fills `into` with the rows of a state, in a deterministic order.
    ///
    /// @return the number of rows
    /// @throws MistakeException if an action fails
    public int rowsOf(int[] state, Row[] into) {
        return rows.of(state, into);
    }

    /// Returns the sources of the rows of [#rowsOf] for the current channels, in the same
    /// order.
    public List<RowSource> rowSources() {
        synchronized (this) {
            return rows.sources();
        }
    }

    /// Returns true if a state is blocked only by the clock bound, so that a later tick would
    /// enable an action.
    ///
    /// @param state a state without enabled actions
    public boolean waitsForClocks(int[] state) {
        return stepsPastLastTick.enablesStep(state);
    }

    /// Returns the fingerprint delta of applying a transition to a state.
    public long change(int[] state, Row row, int transition) {
        return transitions.change(state, row, transition);
    }

    /// Returns the part of the fingerprint delta that depends on slots outside the row's
    /// inputs.
    public long changeBeyond(int[] state, Row row, int transition) {
        return transitions.changeBeyond(state, row, transition);
    }

    /// Fills in the state after a transition.
    public void apply(int[] state, Row row, int transition, Arrival after) {
        transitions.apply(state, row, transition, after);
    }

    /// Fills in the state after a move.
    public void apply(int[] state, Moves moves, int move, Arrival after) {
        transitions.apply(state, moves, move, after);
    }

    /// Returns a channel's content after a bundle of messages is sent.
    public int sending(Channel channel, int content, int bundle) {
        return transitions.sending(channel, content, bundle);
    }

    /// Returns a channel's content after a deliverable message is received.
    public int taking(Channel channel, int content, int message) {
        return transitions.taking(channel, content, message);
    }

    /// Returns the fingerprint of a state: the sum modulo 2^64 of one hash (*word*) for each
    /// slot and id.
    public long fingerprint(int[] state) {
        return transitions.fingerprint(state);
    }

    /// Returns the initial states in a deterministic order, including duplicates.
    public List<int[]> initial() {
        return initial(() -> true);
    }

    /// Like [#initial()], but can be stopped.
    ///
    /// @throws LimitReachedException if `shouldContinue` returns false
    public List<int[]> initial(BooleanSupplier shouldContinue) {
        synchronized (this) {
            var values = new Values(this);
            var initialStates =
                    starts.isEmpty()
                            ? new InitialStates(this, shouldContinue).all()
                            : starts.stream().map(values::idsOf).toList();
            long initialStatesHash = initialStates.size();
            for (var state : initialStates) {
                initialStatesHash = StableHash.sequence(initialStatesHash, fingerprint(state));
            }
            journal.record(EntryKind.INITIAL, 0, 0, 0, initialStatesHash);
            return initialStates;
        }
    }
}

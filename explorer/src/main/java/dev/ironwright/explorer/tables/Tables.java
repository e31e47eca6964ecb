package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.SearchShortcut;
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
import dev.ironwright.explorer.steps.HostlessContext;
import dev.ironwright.explorer.steps.ModelInvoker;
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
/// The tables keep these rules:
///
/// 1. **An id is permanent.** It is never reused or given another value, and only rows are ever
///    evicted. A stored state therefore keeps its meaning, and a cache hit needs no lock.
/// 2. **The layout only grows.** A new channel takes the next slot, in which all earlier states
///    have the id 0. That id adds nothing to a fingerprint, so their vectors and fingerprints
///    stay valid.
/// 3. **A fingerprint is a sum** of one word for each slot, which depends on the value and not
///    on its id. A transition thus changes it by an amount that needs no successor vector.
/// 4. **Ids are assigned in one order,** while synchronized on this object. On a miss, the model
///    is called before that lock is taken. Replaying the [Journal] of that order on new tables
///    reproduces every id.
/// 5. **A row depends only on its inputs.** That needs pure actions, so [#verify] repeats their
///    evaluations.

public final class Tables implements SlotValues {

    private final Instance instance;
    private final List<GlobalState> startStates;
    private final Optional<Trace> prefixTrace;
    private final Optimizations optimizations;
    private final StateEquivalence equivalence;
    private final int hostCount;
    private final Local[] hostContexts;
    private final List<Interner> hostStateInterners;
    private final Interner sharedInterner;

    /// The values of each host, and of the shared and ghost variables.
    private final Interner[] internersBySlot;

    private final HostId[] hostIds;
    private final ActionResultCache actionResultCache;
    private final ModelInvoker invoker;
    private final GhostVariableTable ghostTable;
    private final Journal journal = new Journal(this);
    private final AllRows rowTables;
    private final @Nullable Environments environments;
    private final boolean breaksConnections;
    private final int firstChannelSlot;
    private final Channels channels;
    private final PacketBits packetBits;
    private final TransitionApplier transitionApplier;
    private final ClockBoundCheck clockBoundCheck = new ClockBoundCheck(this);

    public Tables(Instance instance) {
        this(instance, List.of());
    }

    /// Creates tables for a search from the given states instead of the initial states.
    public Tables(Instance instance, List<GlobalState> startStates) {
        this(instance, startStates, Optional.empty(), Optimizations.ON, TransitionApplier::new);
    }

    public Tables(Instance instance, Optimizations optimizations) {
        this(instance, List.of(), Optional.empty(), optimizations, TransitionApplier::new);
    }

    /// Creates tables for a search that continues from the end of a trace.
    public static Tables after(Instance instance, Trace prefixTrace) {
        return after(instance, prefixTrace, Optimizations.ON);
    }

    public static Tables after(Instance instance, Trace prefixTrace, Optimizations optimizations) {
        var startStates = List.of(prefixTrace.last());
        return new Tables(
                instance,
                startStates,
                Optional.of(prefixTrace),
                optimizations,
                TransitionApplier::new);
    }

    /// @param applierFactory creates the object that computes successors and fingerprints
    Tables(
            Instance instance,
            List<GlobalState> startStates,
            Optional<Trace> prefixTrace,
            Optimizations requested,
            BiFunction<Tables, GhostVariableTable, TransitionApplier> applierFactory) {
        this.instance = instance;
        this.startStates = List.copyOf(startStates);
        this.prefixTrace = prefixTrace;
        optimizations =
                requested.enabled() && !SearchShortcut.CACHES.supports(instance)
                        ? Optimizations.UNCACHED
                        : requested;
        hostCount = instance.hosts().size();
        hostContexts =
                IntStream.range(0, Math.max(1, hostCount))
                        .mapToObj(hostIndex ->
                                hostCount == 0
                                        ? new HostlessContext(instance)
                                        : instance.local(hostIndex))
                        .toArray(Local[]::new);
        hostIds = instance.hosts().toArray(HostId[]::new);
        equivalence =
                optimizations == Optimizations.OFF
                        ? StateEquivalence.withoutAnalysis(instance.model())
                        : StateEquivalence.of(instance.model());
        sharedInterner = new Interner("shared", equivalence);
        hostStateInterners =
                instance.hosts().stream()
                        .map(hostIndex -> new Interner(hostIndex.toString(), equivalence))
                        .toList();
        invoker = new ModelInvoker(instance);
        ghostTable = new GhostVariableTable(this, invoker, instance.setup().ghost(), journal);
        internersBySlot =
                Stream.concat(
                                hostStateInterners.stream(),
                                Stream.of(sharedInterner, ghostTable.interner()))
                        .toArray(Interner[]::new);
        actionResultCache = new ActionResultCache(this, invoker);
        environments = instance.setup().faults().happen() ? new Environments(instance) : null;
        breaksConnections = instance.setup().breaksConnections();
        firstChannelSlot = hostCount + (environments == null ? 2 : 3);
        channels =
                new Channels(
                        instance,
                        firstChannelSlot,
                        optimizations.isEager(),
                        this::canReceive,
                        equivalence,
                        this);
        packetBits = new PacketBits(channels, firstChannelSlot);
        rowTables =
                new AllRows(
                        this,
                        actionResultCache,
                        optimizations.threshold(TransitionRowStore.DEFAULT_EVICTION_INTERVAL, 4));
        this.transitionApplier = applierFactory.apply(this, ghostTable);
    }

    private boolean canReceive(int hostIndex, Message message) {
        return rowTables.canReceive(hostIndex, message);
    }

    /// Returns the trace from whose end the search starts, if any.
    public Optional<Trace> leadIn() {
        return prefixTrace;
    }

    /// Returns true if the search does not start from the model's initial states.
    public boolean beginsElsewhere() {
        return !startStates.isEmpty();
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
            // The journal has no values, only the computations that numbered them. A row that
            // exists already would have taken ids that the saved states use for other values.
            assert rowTables.rowCount() == 0 : "a journal can be replayed only on unused tables";
            new JournalReplay(this, rowTables, ghostTable, transitionApplier).replay(savedJournal);
        }
    }

    /// Returns the equivalence that decides which values share an id.
    public StateEquivalence equivalence() {
        return equivalence;
    }

    public Optimizations optimizations() {
        return optimizations;
    }

    public Instance instance() {
        return instance;
    }

    /// Returns the context that the actions of a host receive.
    public Local local(int hostIndex) {
        return hostContexts[hostIndex];
    }

    /// Returns the id of the host with this index.
    public HostId hostId(int hostIndex) {
        return hostIds[hostIndex];
    }

    /// Returns the length of a state vector, with room for all possible channels.
    public int width() {
        return firstChannelSlot + hostCount * hostCount;
    }

    /// Returns the number of slots in use. All later slots hold 0.
    public int slots() {
        return firstChannelSlot + channels.all().length;
    }

    public int hosts() {
        return hostCount;
    }

    public int sharedSlot() {
        return hostCount;
    }

    public int ghostSlot() {
        return hostCount + 1;
    }

    /// Returns the slot of the environment. Valid only if [#hasEnvironment] is true.
    public int environmentSlot() {
        return hostCount + 2;
    }

    /// Returns the slot of the first channel. All later slots are channels too.
    public int firstChannelSlot() {
        return firstChannelSlot;
    }

    /// Returns true if the model has faults or clocks.
    public boolean hasEnvironment() {
        return environments != null;
    }

    /// Returns the environment with the given id.
    public Environment environment(int environmentId) {
        return environments == null
                ? Environments.calm(instance)
                : environments.value(environmentId);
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
        return channels.all()[slot - firstChannelSlot];
    }

    public Channel channel(int senderIndex, int receiverIndex) {
        var channel = channels.between(senderIndex, receiverIndex);
        assert fitsEarlierStates(channel);
        return channel;
    }

    /// States that were stored before a channel existed are not rewritten, so they must already
    /// have a slot for it, and the right fingerprint.
    private boolean fitsEarlierStates(Channel channel) {
        return channel.slot() < width()
                && channelAt(channel.slot()) == channel
                && channel.word(0) == 0;
    }

    public Interner states(int hostIndex) {
        return hostStateInterners.get(hostIndex);
    }

    public Interner ghostValues() {
        return ghostTable.interner();
    }

    public Interner sharedValues() {
        return sharedInterner;
    }

    /// Returns the host state with the given id.
    public Object state(int hostIndex, int valueId) {
        return hostStateInterners.get(hostIndex).value(valueId);
    }

    /// Returns the shared variables with the given id.
    public Object shared(int valueId) {
        return sharedInterner.value(valueId);
    }

    /// Returns the ghost variables with the given id.
    public Object ghost(int valueId) {
        return ghostTable.value(valueId);
    }

    @Override
    public Object value(int slot, int valueId) {
        return slot <= ghostSlot() ? values(slot).value(valueId) : environment(valueId);
    }

    /// Returns the values of a host, or of the shared or ghost variables.
    public Interner values(int slot) {
        return internersBySlot[slot];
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

    public int ghostId(Object ghostValue) {
        synchronized (this) {
            return ghostTable.intern(ghostValue);
        }
    }

    /// Returns the id of the ghost variables after an event.
    public int ghostAfter(int ghostId, Event event) {
        return ghostTable.ghostIdAfter(ghostId, event);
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
        return actionResultCache.resultCount();
    }

    /// Returns the number of rows.
    public int rowCount() {
        synchronized (this) {
            return rowTables.rowCount();
        }
    }

    /// Returns the coverage that each use of a row contributes.
    public RowUse useOfRow(int transitionRowId) {
        synchronized (this) {
            return rowTables.coverageOfRow(transitionRowId);
        }
    }

    ActionResultCache actionResultCache() {
        return actionResultCache;
    }

    public AllRows rowTable() {
        return rowTables;
    }

    GhostVariableTable ghostTable() {
        return ghostTable;
    }

    /// Returns every action evaluation as model values.
    public List<Cell> cellValues() {
        synchronized (this) {
            rowTables.restoreEvictedRows();
            return actionResultCache.allResults();
        }
    }

    /// Repeats the latest action evaluations.
    ///
    /// @throws MistakeException if a result differs
    public void verify() {
        synchronized (this) {
            actionResultCache.verifyDeterminism();
        }
    }

    /// Runs model code other than an action, such as a claim, subject to the timeout of
    /// [#hanging].
    ///
    /// @param toModelError converts an exception into a model error
    public <T> T invoke(
            Class<?> invokedClass,
            String methodName,
            Supplier<T> modelCall,
            Function<Throwable, Mistake> toModelError) {
        synchronized (this) {
            return invoker.invoke(invokedClass, methodName, modelCall, toModelError);
        }
    }

    /// Converts an exception into a model error, if model code appears in its stack trace.
    public Optional<Mistake> stray(Throwable exception) {
        return invoker.stray(exception);
    }

    /// Returns an error if the current call into model code has exceeded the given time.
    public Optional<Mistake> hanging(long timeoutNanos) {
        return invoker.hanging(timeoutNanos);
    }

    /// Returns the text of the `skip` reason with the given id.
    public String reason(int reasonId) {
        synchronized (this) {
            return actionResultCache.skipReason(reasonId);
        }
    }

    /// Returns an upper bound on the number of rows of a state, to size the array for
    /// [#rowsOf].
    public int rowsAtMost() {
        return rowTables.maxRowsPerState();
    }

    /// Fills `rowBuffer` with the rows of a state, in a deterministic order.
    ///
    /// @return the number of rows
    /// @throws MistakeException if an action fails
    public int rowsOf(int[] state, Row[] rowBuffer) {
        return rowTables.lookUpRows(state, rowBuffer);
    }

    /// Returns the sources of the rows of [#rowsOf] for the current channels, in the same
    /// order.
    public List<RowSource> rowSources() {
        synchronized (this) {
            return rowTables.rowSources();
        }
    }

    /// Returns true if a state is blocked only by the clock bound, so that a later tick would
    /// enable an action.
    ///
    /// @param state a state without enabled actions
    public boolean waitsForClocks(int[] state) {
        return clockBoundCheck.isBlockedByClockBound(state);
    }

    /// Returns the fingerprint delta of applying a transition to a state.
    public long change(int[] state, Row transitionRow, int transitionIndex) {
        return transitionApplier.fingerprintDelta(state, transitionRow, transitionIndex);
    }

    /// Returns the part of the fingerprint delta that depends on slots outside the row's
    /// inputs.
    public long changeBeyond(int[] state, Row transitionRow, int transitionIndex) {
        return transitionApplier.deltaOutsideInputs(state, transitionRow, transitionIndex);
    }

    /// Fills in the state after a transition.
    public void apply(int[] state, Row transitionRow, int transitionIndex, Arrival successor) {
        transitionApplier.apply(state, transitionRow, transitionIndex, successor);
    }

    /// Fills in the state after a move.
    public void apply(int[] state, Moves transitions, int transitionIndex, Arrival successor) {
        transitionApplier.apply(state, transitions, transitionIndex, successor);
    }

    /// Returns true if a channel discards the packets sent in a state, because it belongs to a connection
    /// whose receiver is down.
    public boolean isClosed(Channel channel, int[] state) {
        return breaksConnections && isClosed(channel, state[environmentSlot()]);
    }

    boolean isClosed(Channel channel, int environmentId) {
        return breaksConnections && !environments().at(environmentId).isUp(channel.to());
    }

    /// Returns the content of a channel that is not [closed][#isClosed] after a bundle is sent.
    public int sending(Channel channel, int channelContentId, int messageBatchId) {
        return transitionApplier.contentIdAfterSend(channel, channelContentId, messageBatchId);
    }

    /// Returns a channel's content after a deliverable message is received.
    public int taking(Channel channel, int channelContentId, int messageId) {
        return transitionApplier.contentIdAfterReceive(channel, channelContentId, messageId);
    }

    /// Returns the fingerprint of a state: the sum modulo 2^64 of one hash (*word*) for each
    /// slot and id.
    public long fingerprint(int[] state) {
        return transitionApplier.fingerprint(state);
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
            var stateCodec = new StateVectorCodec(this);
            var initialStates =
                    startStates.isEmpty()
                            ? new InitialStates(this, shouldContinue).enumerateAll()
                            : startStates.stream().map(stateCodec::encode).toList();
            long initialStatesHash = initialStates.size();
            for (var state : initialStates) {
                // Successors are copies with a few writes, so they inherit this form.
                assert isWellFormed(state);

                initialStatesHash = StableHash.sequence(initialStatesHash, fingerprint(state));
            }
            journal.record(EntryKind.INITIAL, 0, 0, 0, initialStatesHash);
            return initialStates;
        }
    }

    /// Returns true if a vector has the full width, assigned ids for its hosts, and 0 in the slots
    /// that future channels will take.
    private boolean isWellFormed(int[] state) {
        return state.length == width()
                && IntStream.range(0, hostCount).allMatch(host -> state[host] < states(host).size())
                && IntStream.range(slots(), width()).allMatch(slot -> state[slot] == 0);
    }
}

package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.Host.Reception;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.InitialChoice;
import dev.ironwright.runtime.RequestFailedException;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.session.RequestFailure;
import dev.ironwright.runtime.internal.session.SessionEnvelope;
import dev.ironwright.runtime.internal.session.SessionHost;
import dev.ironwright.runtime.internal.status.ServerLog;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A host and the runtime state that must survive a restart: deferred packets, unacknowledged
/// messages and sequence numbers. Each update is journaled, and [JournalReplayer] reapplies it
/// during recovery.
///
/// It keeps these rules:
///
/// 1. **Every change has a record.** The method that makes a change appends its record, and a
///    replay calls the same method. A packet or action that takes no step changes nothing.
///    Only the observations of [SpareMonitor] are in snapshots alone.
/// 2. **Output is derived, not recorded.** A replay produces the same messages with the same
///    sequence numbers, so a step may depend only on the state, its input and the host's time.
///    Each frame ends with a count and a digest of the output, which the replay checks.
/// 3. **Time never goes back.** Only the offset of the time that steps read can; see [ClockGuard].
/// 4. **Sequence numbers never go back** within one incarnation of a peer, and an acknowledged
///    number keeps its message. Each message is therefore delivered at most once, in order.
/// 5. **A peer's incarnation is learned once.** Only an admission changes it afterwards.
public final class DurableHost {

    private static final byte[] RESET = new byte[0];

    private final HostSetup setup;
    private final List<Peer> allPeers = new ArrayList<>();
    private final Map<HostName, Peer> peersByName = new HashMap<>();
    private final Peer selfPeer;
    private final JournalBuffer journalBuffer = new JournalBuffer();
    private List<Host.Sent> clientReplies = new ArrayList<>();
    private long oversizedMessageCount;

    /// Whether the last packet that the host was offered was a request that failed.
    private boolean hasRequestFailed;

    private Timers timers = new Timers(List.of(), 0);
    private Consumer<String> stepListener = _ -> {};
    private Consumer<HostName> ignoredResetListener = _ -> {};

    /// Whether running the host's actions might let it accept a packet that it just skipped.
    private boolean mayHaveEnabledActions;

    final DeferredPackets deferredPackets = new DeferredPackets();
    final RequestLine line = new RequestLine(this);
    public final Halt halt = new Halt();
    public final UpgradeGate upgradeGate = new UpgradeGate();
    public final ReplayDigests digests = new ReplayDigests();
    public final MachineMonitor machines = new MachineMonitor(this);
    public final SpareMonitor spare = new SpareMonitor(this);
    public final Succession succession = new Succession(this);
    public final ClusterTime time;
    public final ClusterFormation formation = new ClusterFormation(this);
    public Host host;
    public long timeMillis;
    public long sentMessageCount;

    /// The checksum of the last journal frame that recovery replayed, or -1.
    public long lastReplayedChecksum = -1;

    public UpgradeBaseline upgradeBaseline = UpgradeBaseline.NONE;

    /// The host's [progress][UpgradeBaseline#progressOf] when its code last changed, if that is known.
    String progressAtUpgrade = "";

    /// Whether the operator disabled the checks of this start.
    boolean wasForced;

    boolean wasUpgradeUndone;

    /// Why the state could not be saved at the last attempt. Any thread may set it.
    public volatile Optional<String> snapshotProblem = Optional.empty();

    /// Describes the changes of types that recovery converted.
    public List<String> convertedTypes = List.of();

    /// Creates a host in its initial state.
    public DurableHost(HostSetup setup) {
        this.setup = setup;
        time = new ClusterTime(this);
        for (var hostName : setup.hosts()) {
            allPeers.add(new Peer(hostName, allPeers.size()));
            peersByName.put(hostName, allPeers.getLast());
        }
        selfPeer = allPeers.get(setup.hosts().indexOf(setup.self()));
        host = setup.start();
        routeOutput();
        digests.takeOutputDigest();
    }

    /// Starts over with the parameters of a journal, before that journal is replayed.
    void reset(HostSetup previousSetup) {
        allPeers.forEach(peer -> peer.outbox.restore(1, List.of()));
        clientReplies.clear();
        sentMessageCount = 0;
        host = previousSetup.start();
        routeOutput();
        digests.takeOutputDigest();
    }

    /// Gives a server that has taken no step an initial state that the model's `where` conditions
    /// allow together with those of its peers. Earlier journals begin in variant 0.
    public void chooseInitialState() throws IOException {
        if (formation.isWaiting()) {
            InitialChoice.variantOf(setup).ifPresent(variant -> startInVariant(variant, setup));
        }
    }

    void startInVariant(int variant, HostSetup journalSetup) {
        journalBuffer
                .appendRecord(JournalRecordType.INITIAL_CHOICE, timeMillis)
                .putVarLong(variant);
        InitialChoice.withVariant(variant, () -> reset(journalSetup));
    }

    /// Replaces a host that has taken no step with one that continues another cluster.
    ///
    /// @param state the encoding of the new host
    void startInState(Host newHost, byte[] state) {
        journalBuffer.appendRecord(JournalRecordType.ADOPTED, timeMillis).putBytes(state);
        host = newHost;
        host.reportActionsTo(stepListener);
        // Otherwise each would encode the state once to find that it is too large, while clients
        // wait.
        digests.expectStateSize(state.length);
        machines.expectStateSize(state.length);
    }

    public HostSetup setup() {
        return setup;
    }

    /// Returns the handler that restores this host from its journal.
    public Journal.Replay journalReplayer() {
        return journalReplayer(PeerMachines.NO_PEERS);
    }

    /// Returns the handler for a server whose peers may be running.
    public Journal.Replay journalReplayer(PeerMachines peerMachines) {
        return new JournalReplayer(this, setup, peerMachines);
    }

    /// Returns all servers, including this one, in configuration order.
    public List<Peer> peers() {
        return allPeers;
    }

    public @Nullable Peer peer(HostName hostName) {
        return peersByName.get(hostName);
    }

    public Peer selfPeer() {
        return selfPeer;
    }

    public void advanceClock(long millis) {
        assert millis >= 0 : "the journal stores only forward steps of time";
        timeMillis += millis;
    }

    /// Delivers a new packet, deferring it if no action accepts it. A request that fails is
    /// answered, and is then discarded like a malformed one.
    public Reception receive(HostName source, byte[] message) {
        var peer = peersByName.get(source);
        var reception = tryDeliver(source, message);
        switch (reception) {
            case TAKEN -> appendRecord(JournalRecordType.CONSUMED, peer, source).putBytes(message);
            case SKIPPED -> {
                appendRecord(JournalRecordType.DEFERRED, peer, source).putBytes(message);
                deferredPackets.add(source, message, timeMillis);
                if (peer == null) {
                    line.onDeferred(deferredPackets.get(deferredPackets.size() - 1));
                }
            }
            case MALFORMED -> {
                if (peer != null) {
                    appendRecord(JournalRecordType.MALFORMED, peer);
                }
            }
        }
        if (peer != null) {
            peer.lastReceivedSequence++;
            peer.incoming = Peer.Incoming.OPEN;
        } else if (reception != Reception.SKIPPED) {
            line.onServed(source);
        }
        return reception;
    }

    /// Returns whether a message between servers stands for a reset connection. No codec writes an
    /// empty message, so a reset needs no tag, and the messages of a model need not include one.
    static boolean isReset(byte[] message) {
        return message.length == 0;
    }

    /// Returns whether the host has an action for resets.
    public boolean receivesResets() {
        return setup.code().connectionReset(setup.self().role()).isPresent();
    }

    /// Reports the peer of each reset that a host without an action for them passes over.
    public void onIgnoredReset(Consumer<HostName> listener) {
        ignoredResetListener = listener;
    }

    /// Resets a connection without waiting for the peer. Its further messages may continue a step,
    /// or precede packets that the host has since sent, so they are lost up to its own reset.
    void resetAlone(Peer peer) {
        sendReset(peer);
        abandonStream(peer);
        receiveReset(peer);
        peer.needsHandshake = true;
    }

    void abandonStream(Peer peer) {
        appendRecord(JournalRecordType.STREAM_ABANDONED, peer);
        peer.incoming = Peer.Incoming.ABANDONED;
    }

    /// Delivers a reset after the peer's messages so far.
    void receiveReset(Peer peer) {
        var reception = tryDeliver(peer.name, RESET);
        assert reception != Reception.MALFORMED : "the host cannot decode its own reset";
        appendRecord(JournalRecordType.RESET_RECEIVED, peer);
        if (reception == Reception.SKIPPED) {
            deferredPackets.add(peer.name, RESET, timeMillis);
        }
        if (peer.incoming == Peer.Incoming.REPLACED) {
            peer.incoming = Peer.Incoming.OPEN;
        }
        routeOutput();
    }

    /// Queues a reset after the messages to the peer so far.
    void sendReset(Peer peer) {
        routeOutput(); // A replay has queued the output of all earlier steps by now.
        appendRecord(JournalRecordType.RESET_SENT, peer);
        peer.outbox.add(RESET);
    }

    /// Drops the deferred packets of a peer, and returns their count.
    int dropDeferredFrom(Peer peer) {
        int countBefore = deferredPackets.size();
        for (int deferredIndex = countBefore - 1; deferredIndex >= 0; deferredIndex--) {
            if (deferredPackets.get(deferredIndex).source.equals(peer.name)) {
                dropDeferred(deferredIndex);
            }
        }
        return countBefore - deferredPackets.size();
    }

    private Reception tryDeliver(HostName source, byte[] message) {
        // A session orders its own messages, and its acknowledgements must not wait behind them.
        boolean isSessionFrame =
                host instanceof SessionHost
                        && !setup.code().toleratesDuplicates()
                        && SessionEnvelope.parseHeader(message) != null;
        if (setup.code().ordered() && !isSessionFrame && deferredPackets.hasPacketFrom(source)) {
            return Reception.SKIPPED;
        }
        mayHaveEnabledActions |= line.serveBefore(source, message.length);
        var reception = offer(source, message);
        if (reception == Reception.SKIPPED
                && mayHaveEnabledActions
                && runActionRound(withoutFaults(timers.noneExpired()))) {
            // A host that handles one request at a time may now be ready for the next.
            var _ = line.serveBefore(source, message.length);
            reception = offer(source, message);
        }
        mayHaveEnabledActions |= reception == Reception.TAKEN;
        if (reception == Reception.TAKEN && peer(source) != null) {
            line.onProgress();
        }
        return reception;
    }

    private Reception offer(HostName source, byte[] message) {
        hasRequestFailed = false;
        var packet = message;
        if (isReset(message) && setup.code().resetsConnections() && peer(source) != null) {
            var reset = setup.code().connectionReset(setup.self().role());
            if (reset.isEmpty()) {
                ignoredResetListener.accept(source);
                return Reception.TAKEN;
            }
            packet = reset.get();
        }
        try {
            var reception = host.receive(source, packet, time.beginStep());
            spare.checkStep();
            return reception;
        } catch (RequestFailedException e) {
            assert peer(source) == null : "only a client's packet is a request";
            var failure = RequestFailure.encode(message, String.valueOf(e.getMessage()));
            clientReplies.add(new Host.Sent(source, failure));
            hasRequestFailed = true;
            return Reception.MALFORMED;
        }
    }

    /// Tries an action that the application triggers; see [Host#call].
    public Optional<String> call(byte[] action) {
        var skipReason = host.call(action, time.beginStep());
        spare.checkStep();
        if (skipReason.isEmpty()) {
            journalBuffer.appendRecord(JournalRecordType.CALLED, timeMillis).putBytes(action);
            mayHaveEnabledActions = true;
            routeOutput();
        }
        return skipReason;
    }

    /// Returns the counter for the packet whose delivery has just returned `MALFORMED`.
    public Count discardReason() {
        return hasRequestFailed ? Count.REQUESTS_FAILED : Count.MALFORMED;
    }

    /// Delivers the next self-addressed message.
    Reception receiveFromSelf() {
        var message = selfPeer.outbox.get(selfPeer.outbox.firstSequence());
        var reception = tryDeliver(selfPeer.name, message);
        switch (reception) {
            case TAKEN -> journalBuffer.appendRecord(JournalRecordType.SELF_CONSUMED, timeMillis);
            case SKIPPED -> {
                journalBuffer.appendRecord(JournalRecordType.SELF_DEFERRED, timeMillis);
                deferredPackets.add(selfPeer.name, message, timeMillis);
            }
            case MALFORMED -> appendRecord(JournalRecordType.MALFORMED, selfPeer);
        }
        selfPeer.outbox.removeBefore(selfPeer.outbox.firstSequence() + 1);
        return reception;
    }

    /// Redelivers a deferred packet.
    Reception retryDeferred(int deferredIndex) {
        var packet = deferredPackets.get(deferredIndex);
        var reception = offer(packet.source, packet.message);
        switch (reception) {
            case TAKEN -> {
                journalBuffer
                        .appendRecord(JournalRecordType.RETRIED, timeMillis)
                        .putVarLong(deferredIndex);
                line.onRemoved(deferredPackets.remove(deferredIndex), true);
            }
            case SKIPPED -> deferredPackets.postponeRetry(packet, timeMillis);
            case MALFORMED -> dropDeferred(deferredIndex);
        }
        return reception;
    }

    /// Drops a deferred packet.
    void dropDeferred(int deferredIndex) {
        journalBuffer
                .appendRecord(JournalRecordType.DEFERRED_DROPPED, timeMillis)
                .putVarLong(deferredIndex);
        line.onRemoved(deferredPackets.remove(deferredIndex), false);
    }

    /// Starts the timers. Call it after recovery, which takes their expiries from the journal.
    ///
    /// @param actionListener receives the action of each step
    public void startTimers(Timers newTimers, Consumer<String> actionListener) {
        timers = newTimers;
        stepListener =
                actionListener
                        .andThen(newTimers::onStep)
                        .andThen(time::onStep)
                        .andThen(halt::onStep);
        host.reportActionsTo(stepListener);
        line.open();
    }

    /// Runs one round of the actions that need no packet and do not wait for a timer. Returns
    /// true if another round may take a step.
    boolean runActionRound() {
        var isExpired = timers.poll(timeMillis);
        return runActionRound(withoutFaults(isExpired)) || isExpired.containsValue(true);
    }

    /// Adds a timer that never expires for each fault action. The journal records the result.
    private Map<String, Boolean> withoutFaults(Map<String, Boolean> isExpired) {
        return without(setup.code().faultActions(), isExpired);
    }

    private static Map<String, Boolean> without(
            Collection<String> actions, Map<String, Boolean> isExpired) {
        if (actions.isEmpty()) {
            return isExpired;
        }
        var allTimers = new LinkedHashMap<>(isExpired);
        actions.forEach(action -> allTimers.put(action, false));
        return allTimers;
    }

    boolean runActionRound(Map<String, Boolean> timerStates) {
        if (succession.successor().isPresent()) {
            return false; // The next round could execute the entry after the seal.
        }
        halt.beginRound();
        boolean tookStep =
                host.act(time.beginStep(), without(halt.suspendedActions(), timerStates));
        halt.endRound();
        // A replay must also omit an action that this round has suspended.
        var isExpired = without(halt.suspendedActions(), timerStates);
        spare.checkStep();
        if (tookStep && isExpired.isEmpty()) {
            journalBuffer.addActionRound(timeMillis);
        } else if (tookStep) {
            journalBuffer.addTimedRound(timeMillis, isExpired);
        }
        mayHaveEnabledActions = tookStep;
        if (tookStep) {
            line.onProgress();
        }
        return tookStep;
    }

    /// Keeps the next delivery from running other actions implicitly.
    void suppressImplicitActions() {
        mayHaveEnabledActions = false;
    }

    /// Moves the host's output to the peer and client queues. Returns true if there was any.
    public boolean routeOutput() {
        var messages = host.drain();
        digests.addToOutputDigest(messages, peersByName.keySet());
        for (var message : messages) {
            var peer = peersByName.get(message.to());
            if (message.message().length > ReliablePeerLink.MAX_MESSAGE_BYTES) {
                oversizedMessageCount++;
            } else if (peer == null) {
                clientReplies.add(message);
            } else {
                peer.outbox.add(machines.bytesToQueue(message));
                sentMessageCount++;
            }
        }
        return !messages.isEmpty();
    }

    /// Returns the messages that [#takeReplies] would return.
    public List<Host.Sent> pendingReplies() {
        return clientReplies;
    }

    /// Removes and returns the pending messages to clients.
    public List<Host.Sent> takeReplies() {
        var takenReplies = clientReplies;
        clientReplies = new ArrayList<>();
        return takenReplies;
    }

    /// Returns and resets the count of messages dropped for their size.
    public long takeOversizedCount() {
        long droppedCount = oversizedMessageCount;
        oversizedMessageCount = 0;
        return droppedCount;
    }

    /// Records a peer's incarnation when it first becomes known, or the [ClusterFormation]'s mark.
    void recordIncarnation(Peer peer, long incarnation) {
        // Overwriting it would hide that the peer has lost its data.
        assert peer == selfPeer || peer.incarnation == 0
                : "the incarnation of " + peer.name + " is already known";
        appendRecord(JournalRecordType.INCARNATION_LEARNED, peer).putLong(incarnation);
        peer.incarnation = incarnation;
    }

    /// Replaces a peer with a new incarnation and resets its sequence numbers.
    void admitIncarnation(Peer peer, long incarnation) {
        appendRecord(JournalRecordType.ADMITTED, peer).putLong(incarnation);
        if (setup.code().resetsConnections()) {
            routeOutput(); // As in a replay, the output of earlier steps belongs to the old stream.
            // The rest of the old stream would reach the new incarnation without its beginning.
            peer.outbox.removeBefore(peer.outbox.endSequence());
            peer.outbox.add(RESET);
            peer.incoming = Peer.Incoming.REPLACED;
        }
        peer.resetForIncarnation(incarnation);
    }

    /// Discards the messages up to this number, which the peer has persisted.
    void acknowledge(Peer peer, long sequenceNumber) {
        assert sequenceNumber >= peer.lastAckedSequence : "acknowledgements are cumulative";
        appendRecord(JournalRecordType.ACKNOWLEDGED, peer).putVarLong(sequenceNumber);
        peer.lastAckedSequence = sequenceNumber;
        peer.outbox.removeBefore(sequenceNumber + 1);
    }

    /// Replaces the unsent messages from this number on with the newest one.
    void replaceUnsentWithNewest(Peer peer, long sequenceNumber) {
        assert sequenceNumber > peer.lastAckedSequence : "the peer has stored this message";
        appendRecord(JournalRecordType.SUPERSEDED, peer).putVarLong(sequenceNumber);
        peer.outbox.replaceTailWithNewest(sequenceNumber);
    }

    /// Drops the messages below this number.
    void dropQueuedBefore(Peer peer, long sequenceNumber) {
        appendRecord(JournalRecordType.LOST, peer).putVarLong(sequenceNumber);
        peer.outbox.removeBefore(sequenceNumber);
    }

    /// Skips the peer's messages below this number, which it has dropped.
    void skipIncomingTo(Peer peer, long sequenceNumber) {
        assert sequenceNumber > peer.lastReceivedSequence : "a message would be delivered twice";
        appendRecord(JournalRecordType.SKIPPED_TO, peer).putVarLong(sequenceNumber);
        peer.lastReceivedSequence = sequenceNumber - 1;
    }

    private ByteWriter appendRecord(JournalRecordType recordType, Peer peer) {
        return journalBuffer.appendRecord(recordType, timeMillis).putVarLong(peer.serverIndex + 1L);
    }

    private ByteWriter appendRecord(
            JournalRecordType recordType, @Nullable Peer peer, HostName source) {
        return peer == null
                ? journalBuffer.appendRecord(recordType, timeMillis).put(0).putHostName(source)
                : appendRecord(recordType, peer);
    }

    public JournalBuffer journalBuffer() {
        return journalBuffer;
    }

    /// Captures a snapshot, which the supplier may encode later on another thread.
    public Supplier<byte[]> captureSnapshot() {
        return HostSnapshot.capture(this)::encode;
    }

    /// Reports what the operator has made this start do.
    public void reportRecovery(Consumer<String> reports) {
        if (wasUpgradeUndone) {
            ServerLog.info(reports, "returned to its data from before the last upgrade");
        }
        upgradeGate.problem().ifPresent(reports);
        if (wasForced) {
            reports.accept(
                    "this start was forced with force-recovery, so the code and the data were not"
                        + " checked. Run status to compare this server's state with its peers'.");
        }
    }

    /// Returns whether undoing the last upgrade would lose nothing.
    public boolean isUnchangedSinceUpgrade() throws IOException {
        return !progressAtUpgrade.isEmpty()
                && progressAtUpgrade.equals(UpgradeBaseline.progressOf(host));
    }

    /// Returns whether other code could start only if the directory is marked as halted.
    public boolean hasUnexecutedVote() {
        return UpgradeBaseline.hasUnexecutedVote(host);
    }

    /// Drops the packets that wait to be sent or delivered, as a network may.
    void dropWaitingPackets() {
        assert setup.code().toleratesLoss();
        allPeers.forEach(peer -> peer.outbox.removeBefore(peer.outbox.endSequence()));
        while (deferredPackets.size() > 0) {
            deferredPackets.remove(deferredPackets.size() - 1);
        }
    }

    /// Admits only this incarnation of a peer, and discards the packets from and to its
    /// predecessor.
    public void fencePeer(Peer peer, long incarnation) {
        var _ = dropDeferredFrom(peer);
        if (setup.code().toleratesLoss()) {
            dropQueuedBefore(peer, peer.outbox.endSequence());
        }
        admitIncarnation(peer, incarnation);
    }
}

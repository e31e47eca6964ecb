package dev.ironwright.runtime;

import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.disk.NoJournal;
import dev.ironwright.runtime.internal.host.ActionFailures;
import dev.ironwright.runtime.internal.host.Backpressure;
import dev.ironwright.runtime.internal.host.ClockGuard;
import dev.ironwright.runtime.internal.host.ClusterFormation;
import dev.ironwright.runtime.internal.host.DurableHost;
import dev.ironwright.runtime.internal.host.FrameQueue;
import dev.ironwright.runtime.internal.host.Halt;
import dev.ironwright.runtime.internal.host.Handshake;
import dev.ironwright.runtime.internal.host.HeldFrames;
import dev.ironwright.runtime.internal.host.HostActionRunner;
import dev.ironwright.runtime.internal.host.LeadershipTransfer;
import dev.ironwright.runtime.internal.host.ReliablePeerLink;
import dev.ironwright.runtime.internal.host.ReplicaComparison;
import dev.ironwright.runtime.internal.host.RequestBatching;
import dev.ironwright.runtime.internal.host.Restoration;
import dev.ironwright.runtime.internal.host.RetryFilter;
import dev.ironwright.runtime.internal.host.SessionExpiry;
import dev.ironwright.runtime.internal.host.Snapshots;
import dev.ironwright.runtime.internal.host.Succession;
import dev.ironwright.runtime.internal.host.Timers;
import dev.ironwright.runtime.internal.io.HeapLimits;
import dev.ironwright.runtime.internal.net.Successor;
import dev.ironwright.runtime.internal.session.RequestFailure;
import dev.ironwright.runtime.internal.session.SessionHost;
import dev.ironwright.runtime.internal.session.WaitingRequests;
import dev.ironwright.runtime.internal.status.ServerLog;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A server's main loop: delivers packets, runs actions, journals the changes, and sends the
/// output once they are durable. Changes made during a disk write are batched into the next one
/// (group commit).
///
/// The loop has no thread or clock of its own. An event loop or simulator passes it frames and
/// calls [#turn], both after input and when the last returned delay expires. It is not
/// thread-safe.
///
/// The loop keeps these rules, and asserts them where it does:
///
/// 1. **Durable before sent.** A frame leaves only once every record that precedes it is durable.
/// 2. **One write at a time.** Writes therefore become durable in the order of their records.
/// 3. **A snapshot replaces exactly the records written before it.** It starts when the records
///    of its state are durable, and before any newer record is written.
/// 4. **A fatal error is final.** The loop then takes no step, and writes and sends nothing.
public final class HostLoop implements Transport.Listener, Closeable {

    /// The interval between idle turns, in milliseconds.
    private static final long TICK_MILLIS = 10;

    /// Covers what a protocol and its session add to a request.
    private static final int REQUEST_HEADER_BYTES = 1 << 10;

    /// Stands for the end of a connection in the queue of frames, so that it follows the last one.
    private static final byte[] END_OF_CONNECTION = new byte[0];

    private final DurableHost host;
    private final LoopOptions options;
    private final Journal journal;
    private final JournalWriter journalWriter;
    private final Transport transport;
    private final Counters counters;
    private final boolean toleratesLoss;
    private final HostActionRunner hostTurn;
    private final ActionFailures failures;
    private final Map<HostName, ReliablePeerLink> linksByPeer = new HashMap<>();
    private final List<ReliablePeerLink> peerLinks = new ArrayList<>();
    private final FrameQueue serverFrameQueue;
    private final FrameQueue clientFrameQueue;
    private final HeldFrames heldFrames = new HeldFrames();
    private final RequestBatching requestBatching = new RequestBatching();
    private long pendingReplyBytes;

    /// The snapshot to start when the current write completes.
    private @Nullable Supplier<byte[]> pendingSnapshot;

    private final ClockGuard clock;
    private final RetryFilter retryFilter;
    private final SessionExpiry sessionExpiry;
    private final ReplicaComparison comparison;
    private final LeadershipTransfer leadershipTransfer;
    private Optional<StepListener> stepListener = Optional.empty();

    /// The cluster that a seal names, once that seal is durable.
    private Optional<Successor> successor = Optional.empty();

    private boolean isSealed;

    private final WaitingRequests waitingRequests = new WaitingRequests();

    private Application application = _ -> false;

    /// A simulation keeps these, so that it does not depend on the heap.
    private HeapLimits limits = new HeapLimits(Long.MAX_VALUE);

    private boolean isClosed;
    private final Backpressure backpressure;
    private @Nullable HostStoppedException fatalError;

    /// The part of an [EmbeddedNode] that runs on the host's thread.
    interface Application {

        /// Called in each turn, after the host's steps. Returns true if it took further steps.
        ///
        /// @param isPaused whether the host must take no step
        boolean onTurn(boolean isPaused);
    }

    private HostLoop(
            HostSetup setup,
            DurableHost host,
            LoopOptions options,
            Journal journal,
            Transport transport,
            Counters counters) {
        this.host = host;
        this.options = options;
        this.journal = journal;
        this.transport = transport;
        this.counters = counters;
        journalWriter = new JournalWriter(host, journal, transport, counters);
        toleratesLoss = setup.code().toleratesLoss();
        clock = new ClockGuard(host, options.reports());

        retryFilter = new RetryFilter(this::hasUnsentReply);
        sessionExpiry = new SessionExpiry(host, transport);
        hostTurn = new HostActionRunner(host, setup.code(), options, counters);
        comparison = new ReplicaComparison(host, options.reports());
        hostTurn.betweenRounds(comparison::afterSteps);
        leadershipTransfer = new LeadershipTransfer(host);
        failures = new ActionFailures(host, counters, options.reports());
        host.host.supervise(failures);
        host.machines.start(options.reports());
        startTimers(Map.of());
        for (var peer : host.peers()) {
            if (peer != host.selfPeer()) {
                var handshake = new Handshake(host, peer, journal.incarnation(), options);
                comparison.addPeer(peer.name, handshake);
                peerLinks.add(
                        new ReliablePeerLink(
                                host,
                                peer,
                                handshake,
                                counters,
                                transport,
                                options.bytesPerPeer()));
                linksByPeer.put(peer.name, peerLinks.getLast());
            }
        }
        backpressure =
                new Backpressure(
                        peerLinks,
                        toleratesLoss || setup.code().resetsConnections(),
                        counters,
                        options.reports());
        serverFrameQueue =
                new FrameQueue(
                        Integer.MAX_VALUE,
                        2 * ReliablePeerLink.WINDOW_BYTES * setup.hosts().size());
        clientFrameQueue = new FrameQueue(options.clientPackets(), options.bytesPerPeer());
    }

    /// Creates a loop and recovers its host from the journal. On failure, the caller must close
    /// the journal and the transport.
    ///
    /// @throws IOException if the journal is unreadable or incompatible with the code
    public static HostLoop open(
            HostSetup setup,
            LoopOptions options,
            Journal journal,
            Transport transport,
            Counters counters)
            throws IOException {
        var _ = setup.code().codeDigest(); // Cached now, so that no handshake waits for it.
        var host = new DurableHost(setup);
        if (options.hasPredecessor()) {
            host.formation.expectPredecessor();
        }
        journal.replay(host.journalReplayer(options.peerMachines()));
        host.chooseInitialState();
        host.reportRecovery(options.reports());
        if (journal instanceof NoJournal) {
            // Without a directory, this start cannot be told from a restart that has forgotten
            // leases.
            ClockGuard.leaseMillis(setup)
                    .map(Restoration.NONE::withWait)
                    .ifPresent(host.time::update);
        }
        return new HostLoop(setup, host, options, journal, transport, counters);
    }

    /// Limits requests and unwritten records to what a heap can hold.
    void limitTo(HeapLimits heapLimits) {
        limits = heapLimits;
    }

    /// Starts the timers, with these durations in place of the defaults.
    void startTimers(Map<String, Duration> durations) {
        var timers =
                host.setup().code().timers().stream()
                        .map(timer -> timer.configuredBy(durations))
                        .toList();
        long seed = journal.incarnation() + host.timeMillis + host.peers().indexOf(host.selfPeer());
        host.startTimers(new Timers(timers, seed), hostTurn::onStep);
    }

    @Override
    public void connected(HostName peer) {
        var peerLink = linksByPeer.get(peer);
        if (peerLink != null) {
            heldFrames.dropFramesTo(peer);
            peerLink.onConnected();
        }
    }

    @Override
    public void disconnected(HostName peer) {
        var peerLink = linksByPeer.get(peer);
        if (peerLink != null
                && host.setup().code().resetsConnections()
                && !serverFrameQueue.offer(peer, END_OF_CONNECTION)) {
            peerLink.onDisconnected();
        }
    }

    @Override
    public void received(HostName sender, byte[] frame) {
        if (host.peer(sender) == null
                && frame.length > limits.requestBytes() + REQUEST_HEADER_BYTES) {
            var reason =
                    "the request exceeds %s; split it into smaller requests"
                            .formatted(limits.describeRequestLimit());
            host.pendingReplies().add(new Host.Sent(sender, RequestFailure.encode(frame, reason)));
            counters.add(Count.REQUESTS_FAILED);
        } else if (host.peer(sender) == null) {
            waitingRequests.onRequest(sender, frame, host.timeMillis);
            if (comparison.problem().isPresent() || !clientFrameQueue.offer(sender, frame)) {
                counters.add(Count.CLIENT_PACKETS_DROPPED);
            }
        } else if (!comparison.receive(sender, frame)
                && !leadershipTransfer.receive(frame, isAccepted(sender))
                && !serverFrameQueue.offer(sender, frame)) {
            counters.add(Count.PEER_FRAMES_DROPPED);
        }
    }

    private boolean isAccepted(HostName peer) {
        var link = linksByPeer.get(peer);
        return link != null && link.isHandshakeComplete();
    }

    /// Runs one iteration of the loop.
    ///
    /// @param nowMillis the system time in Unix milliseconds; the host's time stays monotonic if it
    ///   jumps. Read it after passing the frames, so that no step is dated before its input
    /// @return the milliseconds until the next turn is due without input; 0 if work remains
    /// @throws HostStoppedException on a fatal error, and on every later call
    public long turn(long nowMillis) {
        if (fatalError != null) {
            throw fatalError;
        }
        try {
            return runTurn(nowMillis);
        } catch (Halt.Signal e) {
            fatalError = stopBeforeStep(e);
        } catch (HostStoppedException e) {
            fatalError = e;
        } catch (IOException e) {
            fatalError = new HostStoppedException(describeWriteFailure(e), e);
        } catch (RuntimeException | Error e) {
            // The step may be half done, so close() must not write a snapshot.
            fatalError = new HostStoppedException("a protocol action threw " + e, e);
        }
        throw fatalError;
    }

    /// Writes the snapshot at once, because an application may exit as soon as its node fails.
    private HostStoppedException stopBeforeStep(Halt.Signal signal) {
        try {
            host.routeOutput();
            close();
            return signal.toFatalError();
        } catch (IOException | RuntimeException | Error e) {
            var error = signal.toFatalError();
            error.addSuppressed(e);
            return error;
        }
    }

    /// The journal and the snapshots report every failure as an [IOException], even a full heap.
    private static String describeWriteFailure(IOException failure) {
        boolean isOutOfMemory =
                Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(OutOfMemoryError.class::isInstance);
        var remedy =
                isOutOfMemory
                        ? "out of memory; raise the heap limit (-Xmx)"
                        : "cannot write to the data directory; check the disk";
        return remedy + " and restart the server: " + failure.getMessage();
    }

    private long runTurn(long nowMillis) throws IOException {
        assert fatalError == null : "a stopped host may have a half-done step";
        counters.add(Count.TURNS);
        if (clock.advance(nowMillis)) {
            // Peers have accepted this server with its previous epoch.
            peerLinks.forEach(link -> connected(link.peer().name));
        }
        finishWriteIfDone();
        host.halt.stopIfDue(host.timeMillis);
        failures.onTurn();
        // The host stalls while too many records and replies wait for a write in progress.
        if (journalWriter.isWriting()
                && host.journalBuffer().sizeBytes() + pendingReplyBytes > limits.requestBytes()) {
            return TICK_MILLIS;
        }
        comparison.onTurn();
        meetPeers();
        boolean isSuspended =
                !clock.allowsSteps() || !host.formation.allowsSteps() || comparison.isOutvoted();
        boolean hasMoreWork = !isSuspended && deliverAndAct();
        host.machines.stopIfMissing();
        reportSealWhenDurable();
        hasMoreWork |=
                application.onTurn(isPaused() || isSuspended || comparison.problem().isPresent());
        reportOversizedMessages();
        backpressure.limitBacklogs();
        if (!journalWriter.isWriting()) {
            journalAndSendOutput();
        }
        if (!journalWriter.isWriting() && journal.wantsSnapshot()) {
            // The state includes the buffered records, so they are written first. In the journal
            // after the snapshot, a replay would apply them a second time.
            pendingSnapshot = Snapshots.capture(host, options.reports());
            journalWriter.start();
            assert host.journalBuffer().isEmpty() : "these records would follow their snapshot";
            finishWriteIfDone();
        }
        if (isSuspended) {
            return TICK_MILLIS;
        }
        if (hasMoreWork || !serverFrameQueue.isEmpty()) {
            return 0;
        }
        return isPaused() || clientFrameQueue.isEmpty()
                ? TICK_MILLIS
                : requestBatching.remainingDelayMillis(clientFrameQueue.size(), host.timeMillis);
    }

    /// The seal may rest on this server's own vote, so nobody learns of it before that is durable.
    private void reportSealWhenDurable() {
        var named = isSealed ? Optional.<Successor>empty() : host.succession.successor();
        if (named.isPresent()) {
            isSealed = true;
            whenDurable(() -> {
                successor = named;
                ServerLog.info(options.reports(), "the service has moved to " + named.get());
            });
        }
    }

    /// Returns whether the host keeps its links, but runs no action and accepts no request.
    private boolean isPaused() {
        return backpressure.isPaused() || host.upgradeGate.isWaiting();
    }

    /// Continues the handshakes of a server that may take no step until it has met its cluster.
    private void meetPeers() {
        while (!host.formation.allowsSteps() && !serverFrameQueue.isEmpty()) {
            var _ = deliverServerFrame(false);
        }
        host.formation.markIfWaiting();
        host.formation.logLongWait(options.reports());
    }

    /// Delivers received packets to the host, and runs its enabled actions. Returns true if
    /// the host has more work to do.
    private boolean deliverAndAct() {
        long sentCountBefore = host.sentMessageCount;
        int replyCountBefore = host.pendingReplies().size();
        boolean didDeliverServerFrames = deliverServerFrames();
        if (isPaused()) {
            host.routeOutput();
            return false;
        }
        sessionExpiry.expireDisconnected(clientFrameQueue);
        leadershipTransfer.suspectIfDue();
        boolean didDeliverRequests =
                requestBatching.remainingDelayMillis(clientFrameQueue.size(), host.timeMillis) == 0
                        && deliverClientPackets();
        boolean hasMoreWork = hostTurn.runUntilIdle(didDeliverServerFrames || didDeliverRequests);
        var replies = host.pendingReplies();
        for (var reply : replies.subList(replyCountBefore, replies.size())) {
            pendingReplyBytes += reply.message().length;
            retryFilter.onReply(reply.to(), reply.message().length);
            waitingRequests.onReply(reply.message(), host.timeMillis);
        }
        host.machines.onTurn(replies.size() > replyCountBefore);
        requestBatching.onTurnEnded(
                didDeliverRequests && host.sentMessageCount > sentCountBefore,
                replies.size() > replyCountBefore,
                host.timeMillis);
        return hasMoreWork;
    }

    private boolean deliverServerFrames() {
        int deliveredCount = 0;
        while (deliveredCount < options.packetsPerTurn() && !serverFrameQueue.isEmpty()) {
            deliveredCount += deliverServerFrame(true);
        }
        counters.add(Count.PEER_PACKETS, deliveredCount);
        boolean hasDelivered = deliveredCount > 0;
        for (var peerLink : peerLinks) {
            hasDelivered |= !isPaused() && peerLink.deliverDueReset();
        }
        return hasDelivered;
    }

    /// Processes the next frame from a peer, and returns the number of messages delivered.
    @SuppressWarnings("ReferenceEquality") // An empty frame from a peer is malformed.
    private int deliverServerFrame(boolean allowsSteps) {
        var frame = serverFrameQueue.remove();
        var peerLink = linksByPeer.get(frame.source());
        if (peerLink == null) {
            return 0;
        }
        if (frame.bytes() == END_OF_CONNECTION) {
            peerLink.onDisconnected();
            return 0;
        }
        try {
            return peerLink.receive(
                    frame.bytes(),
                    allowsSteps
                            && backpressure.acceptsMessagesFrom(peerLink)
                            && !host.upgradeGate.isWaiting());
        } catch (IOException e) {
            counters.add(Count.MALFORMED);
            options.reports()
                    .accept(
                            "%s sent a malformed frame: %s"
                                    .formatted(frame.source(), e.getMessage()));
            return 0;
        }
    }

    private boolean deliverClientPackets() {
        int deliveredCount = 0;
        for (;
                deliveredCount < options.packetsPerTurn() && !clientFrameQueue.isEmpty();
                deliveredCount++) {
            var frame = clientFrameQueue.remove();
            if (!retryFilter.admits(frame.source(), frame.bytes(), host.timeMillis)) {
                counters.add(Count.CLIENT_PACKETS_DROPPED);
            } else if (host.receive(frame.source(), frame.bytes()) == Host.Reception.MALFORMED) {
                counters.add(host.discardReason());
            }
        }
        counters.add(Count.CLIENT_PACKETS, deliveredCount);
        return deliveredCount > 0;
    }

    private boolean hasUnsentReply(HostName client) {
        return transport.hasQueuedReply(client)
                || heldFrames.hasFrameTo(client)
                || host.pendingReplies().stream().anyMatch(reply -> reply.to().equals(client));
    }

    private void reportOversizedMessages() {
        long oversizedCount = host.takeOversizedCount();
        if (oversizedCount == 0) {
            return;
        }
        var message =
                "cannot send a message that exceeds the limit of %s bytes"
                        .formatted(ReliablePeerLink.MAX_MESSAGE_BYTES);
        if (!toleratesLoss) {
            throw new HostStoppedException(message + ", and the protocol does not tolerate loss");
        }
        counters.add(Count.LOST, oversizedCount);
        options.reports().accept(message);
    }

    private void journalAndSendOutput() throws IOException {
        assert !journalWriter.isWriting() : "a write in progress would not cover this output";
        assert heldFrames.isEmpty() : "the frames of the last write were not sent";
        assert pendingSnapshot == null : "the snapshot would replace records that it lacks";
        var replies = host.takeReplies();
        pendingReplyBytes = 0;
        replies.removeIf(
                reply -> !transport.isAwaitedBy(reply.to())); // Asked again, it answers again.
        if (comparison.problem().isPresent()) {
            replies.clear(); // They may stem from a wrong state.
        }
        boolean hasOutput = !replies.isEmpty() || comparison.hasFramesDue();
        for (var peerLink : peerLinks) {
            hasOutput |= peerLink.hasFramesDue();
        }
        if (!hasOutput) {
            if (journalWriter.isWriteDue()) {
                journalWriter.start();
            }
            return;
        }
        // A frame tells its recipient that a step happened or that a message is stored. It is
        // therefore held until the write that starts here is durable; otherwise a crash could
        // undo an acknowledged step.
        journalWriter.start();
        for (var reply : replies) {
            heldFrames.add(reply.to(), reply.message());
        }
        counters.add(Count.SENT_TO_CLIENTS, replies.size());
        for (var peerLink : peerLinks) {
            peerLink.sendDueFrames(heldFrames::add);
        }
        comparison.sendDueFrames(heldFrames::add);
        assert host.journalBuffer().isEmpty() : "a held frame may depend on an unwritten record";
        finishWriteIfDone();
    }

    /// If no journal write is still in progress, sends the outgoing messages that were held
    /// back until the journal was durable. Then starts writing the pending snapshot, if any.
    private void finishWriteIfDone() throws IOException {
        if (!journalWriter.tryFinish()) {
            return;
        }
        // Records that were buffered during the write are newer than every held frame.
        heldFrames.sendAll(transport);
        if (pendingSnapshot != null) {
            journal.snapshot(pendingSnapshot);
            pendingSnapshot = null;
            counters.add(Count.SNAPSHOTS);
        }
    }

    /// Returns the host, for inspection between turns.
    public Host host() {
        return host.host instanceof SessionHost sessionHost ? sessionHost.innerHost() : host.host;
    }

    /// Reports the host's steps, and the delivery numbers of client packets, to a listener.
    public void watch(StepListener listener) {
        if (listener instanceof StepLog log) {
            journalWriter.attach(log);
            if (host.setup().code().resetsConnections() && !host.receivesResets()) {
                log.announceResets();
                host.onIgnoredReset(peer -> log.keptReset(host.timeMillis, peer));
            }
        }
        stepListener = Optional.of(listener);
        host.host.watch(listener);
    }

    /// Returns the cluster to which the service has moved, once the seal is durable.
    /// For internal use; this member is not public API.
    public Optional<Successor> successor() {
        return successor;
    }

    /// Starts this server from the sealed state of its predecessor; see [Succession#adopt].
    /// For internal use; this member is not public API.
    public void adopt(Successor cluster, Succession.Inheritance inheritance) throws IOException {
        host.succession.adopt(cluster, journal.incarnation(), inheritance);
        host.host.supervise(failures);
        stepListener.ifPresent(host.host::watch);
        whenDurable(() -> ServerLog.info(options.reports(), "has taken over from its predecessor"));
    }

    /// Asks the followers to elect another leader. Returns false if this server cannot resign.
    /// For internal use; this member is not public API.
    public boolean resign() {
        var frame = leadershipTransfer.resignation();
        if (frame.isPresent()) {
            linksByPeer.keySet().stream()
                    .sorted()
                    .forEach(peer -> transport.send(peer, frame.get()));
            transport.flush();
        }
        return frame.isPresent();
    }

    /// Writes the journal whenever the step log waits for it. A simulation does not, so that
    /// logging leaves the execution of a seed unchanged.
    void logPromptly() {
        journalWriter.logPromptly();
    }

    /// Returns the host's monotonic time in milliseconds.
    public long time() {
        return host.timeMillis;
    }

    /// Returns true if peers have persisted and acknowledged every queued message.
    public boolean isAcknowledged() {
        for (var peerLink : peerLinks) {
            if (!peerLink.peer().outbox.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /// Returns whether and why this server waits for its cluster.
    /// For internal use; this member is not public API.
    public ClusterFormation formation() {
        return host.formation;
    }

    /// Durably switches to a new incarnation of a peer.
    ///
    /// @throws IOException if there is no such peer
    void fencePeer(HostName peer, long incarnation) throws IOException {
        var peerLink = linksByPeer.get(peer);
        if (peerLink == null) {
            throw new IOException(peer + " is not a peer");
        }
        try {
            // A pending snapshot must start before anything newer is written.
            journalWriter.await();
            finishWriteIfDone();
            assert pendingSnapshot == null && heldFrames.isEmpty();
            peerLink.switchToIncarnation(incarnation);
            journalWriter.flush();
        } catch (IOException | UncheckedIOException e) {
            fatalError =
                    new HostStoppedException("the journal cannot be written: " + e.getMessage(), e);
            throw fatalError;
        }
    }

    List<ReliablePeerLink> peerLinks() {
        return peerLinks;
    }

    void attach(Application newApplication) {
        application = newApplication;
    }

    /// Runs a task on this thread once all steps so far are durable.
    void whenDurable(Runnable task) {
        journalWriter.whenDurable(task);
    }

    ClockGuard clock() {
        return clock;
    }

    ReplicaComparison comparison() {
        return comparison;
    }

    /// Returns why the host serves no requests, if it can tell that without its peers' probes.
    Optional<String> hostProblem() {
        return host.formation
                .problem()
                .or(() -> successor.map(_ -> "moved"))
                .or(comparison::problem)
                .or(clock::problem)
                .or(failures::problem)
                .or(host.upgradeGate::problem);
    }

    /// Returns a problem if clients have repeated their requests in vain.
    Optional<String> requestProblem() {
        return waitingRequests.problem(host.timeMillis);
    }

    /// Returns whether the host takes no steps, so that its peers must not count on it.
    boolean isSuspended() {
        return isSealed
                || clock.problem().isPresent()
                || comparison.isOutvoted()
                || !host.formation.allowsSteps();
    }

    /// Returns why the state could not be stored or recovered, if that is known.
    Optional<String> storageProblem() {
        return journal.problem()
                .or(() -> host.snapshotProblem.map("snapshots fail, because "::concat));
    }

    long incarnation() {
        return journal.incarnation();
    }

    DurableHost durableHost() {
        return host;
    }

    boolean isWritingJournal() {
        return journalWriter.isWriting();
    }

    /// Writes a snapshot, so that the next start replays nothing, and closes the journal.
    @Override
    public void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try (journal) {
            if (fatalError == null) {
                host.formation.markIfWaiting();
                journalWriter.flush();
                assert host.journalBuffer().isEmpty() : "these records would not be durable";
                journal.snapshot(Snapshots.capture(host, options.reports()));
                if (host.isUnchangedSinceUpgrade()) {
                    journal.allowUndo();
                }
                if (failures.problem().isPresent() && host.hasUnexecutedVote()) {
                    journal.markHalted();
                }
            }
        }
    }
}

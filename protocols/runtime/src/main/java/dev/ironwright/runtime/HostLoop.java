package dev.ironwright.runtime;

import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.disk.NoJournal;
import dev.ironwright.runtime.internal.host.DurableHost;
import dev.ironwright.runtime.internal.host.FrameQueue;
import dev.ironwright.runtime.internal.host.Handshake;
import dev.ironwright.runtime.internal.host.HeldFrames;
import dev.ironwright.runtime.internal.host.HostClock;
import dev.ironwright.runtime.internal.host.HostTurn;
import dev.ironwright.runtime.internal.host.Link;
import dev.ironwright.runtime.internal.host.RequestBatching;
import dev.ironwright.runtime.internal.host.RetransmissionTimeout;
import dev.ironwright.runtime.internal.host.SessionExpiry;
import dev.ironwright.runtime.internal.host.Snapshots;
import dev.ironwright.runtime.internal.session.SessionHost;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// A server's main loop: delivers packets, runs actions, journals the changes, and sends the
/// output once they are durable. Changes made during a disk write are batched into the next one
/// (group commit).
///
/// The loop has no thread or clock of its own. An event loop or simulator passes it frames and
/// calls [#turn], both after input and when the last returned delay expires. It is not
/// thread-safe.
public final class HostLoop implements Transport.Listener, Closeable {

    /// The interval between idle turns, in milliseconds.
    private static final long TICK_MILLIS = 10;

    /// Buffered journal records are written at this size even if no output depends on them.
    private static final int FLUSH_THRESHOLD_BYTES = 1 << 20;

    /// The host stalls when this many bytes are buffered behind a write in progress.
    private static final int MAX_UNWRITTEN_BYTES = 1 << 24;

    private final DurableHost host;
    private final LoopOptions options;
    private final Journal journal;
    private final Transport transport;
    private final Counters counters;
    private final boolean toleratesLoss;
    private final HostTurn hostTurn;
    private final Map<HostName, Link> links = new HashMap<>();
    private final List<Link> allLinks = new ArrayList<>();
    private final FrameQueue fromServers;
    private final FrameQueue fromClients;
    private final HeldFrames heldFrames = new HeldFrames();
    private final RequestBatching batching = new RequestBatching();
    private @Nullable CompletableFuture<?> pendingWrite;
    private long writeStartNanos;

    /// The snapshot to start when the current write completes.
    private @Nullable Supplier<byte[]> snapshot;

    private final HostClock clock = new HostClock();
    private final SessionExpiry sessions;

    private boolean paused;
    private @Nullable HostStoppedException fatalError;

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
        toleratesLoss = setup.code().toleratesLoss();

        sessions = new SessionExpiry(host, transport);
        hostTurn = new HostTurn(host, setup.code(), options, counters);
        for (var peer : host.peers()) {
            if (peer != host.self()) {
                var handshake = new Handshake(host, peer, journal.incarnation(), options);
                var timeout = new RetransmissionTimeout(transport.losesFrames());
                allLinks.add(
                        new Link(host, peer, handshake, counters, timeout, options.bytesPerPeer()));
                links.put(peer.name, allLinks.getLast());
            }
        }
        fromServers =
                new FrameQueue(Integer.MAX_VALUE, 2 * Link.WINDOW_BYTES * setup.hosts().size());
        fromClients = new FrameQueue(options.clientPackets(), options.bytesPerPeer());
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
        journal.replay(host.replay());
        return new HostLoop(setup, host, options, journal, transport, counters);
    }

    @Override
    public void connected(HostName peer) {
        var link = links.get(peer);
        if (link != null) {
            heldFrames.drop(peer);
            link.connected();
        }
    }

    @Override
    public void received(HostName source, byte[] frame) {
        if (host.peer(source) == null) {
            if (!fromClients.offer(source, frame)) {
                counters.add(Count.CLIENT_PACKETS_DROPPED);
            }
        } else if (!fromServers.offer(source, frame)) {
            counters.add(Count.PEER_FRAMES_DROPPED);
        }
    }

    /// Runs one iteration of the loop.
    ///
    /// @param now the system time in Unix milliseconds; the host's time stays monotonic if it
    ///   jumps
    /// @return the milliseconds until the next turn is due without input; 0 if work remains
    /// @throws HostStoppedException on a fatal error, and on every later call
    public long turn(long now) {
        if (fatalError != null) {
            throw fatalError;
        }
        try {
            return run(now);
        } catch (HostStoppedException e) {
            fatalError = e;
        } catch (IOException e) {
            fatalError =
                    new HostStoppedException(
                            "cannot write to the data directory; check the disk and restart the"
                                    + " server: "
                                    + e.getMessage(),
                            e);
        } catch (RuntimeException | Error e) {
            // The step may be half done, so close() must not write a snapshot.
            fatalError = new HostStoppedException("a protocol action threw " + e, e);
        }
        throw fatalError;
    }

    private long run(long now) throws IOException {
        counters.add(Count.TURNS);
        host.advance(clock.elapsed(host.time, now));
        finishWriting();
        if (pendingWrite != null && host.log().size() > MAX_UNWRITTEN_BYTES) {
            return TICK_MILLIS;
        }
        boolean hasMoreWork = step();
        reportOversized();
        limitBacklogs();
        if (pendingWrite == null) {
            send();
        }
        if (pendingWrite == null && journal.wantsSnapshot()) {
            snapshot = Snapshots.capture(host, options.reports());
            write();
            finishWriting();
        }
        if (hasMoreWork || !fromServers.isEmpty()) {
            return 0;
        }
        return paused || fromClients.isEmpty()
                ? TICK_MILLIS
                : batching.delay(fromClients.size(), host.time);
    }

    /// Delivers packets and runs actions. Returns true if the host has more to do.
    private boolean step() {
        long sentBefore = host.sent;
        int repliesBefore = host.pendingReplies();
        boolean deliveredServerFrames = deliverServerFrames();
        if (paused) {
            host.drain();
            return false;
        }
        sessions.sweep(fromClients);
        boolean deliveredRequests =
                batching.delay(fromClients.size(), host.time) == 0 && deliverClientPackets();
        boolean hasMoreWork = hostTurn.runUntilIdle(deliveredServerFrames || deliveredRequests);
        batching.turnEnded(
                deliveredRequests && host.sent > sentBefore,
                host.pendingReplies() > repliesBefore,
                host.time);
        return hasMoreWork;
    }

    private boolean deliverServerFrames() {
        int deliveredCount = 0;
        while (deliveredCount < options.packetsPerTurn() && !fromServers.isEmpty()) {
            var frame = fromServers.remove();
            var link = links.get(frame.source());
            try {
                if (link != null) {
                    deliveredCount += link.receive(frame.bytes(), acceptsFrom(link));
                }
            } catch (IOException e) {
                counters.add(Count.MALFORMED);
                options.reports()
                        .accept(
                                "%s sent a malformed frame: %s"
                                        .formatted(frame.source(), e.getMessage()));
            }
        }
        counters.add(Count.PEER_PACKETS, deliveredCount);
        return deliveredCount > 0;
    }

    private boolean deliverClientPackets() {
        int deliveredCount = 0;
        for (;
                deliveredCount < options.packetsPerTurn() && !fromClients.isEmpty();
                deliveredCount++) {
            var frame = fromClients.remove();
            if (host.receive(frame.source(), frame.bytes()) == Host.Reception.MALFORMED) {
                counters.add(Count.MALFORMED);
            }
        }
        counters.add(Count.CLIENT_PACKETS, deliveredCount);
        return deliveredCount > 0;
    }

    private void reportOversized() {
        long count = host.takeOversized();
        if (count == 0) {
            return;
        }
        var message =
                "cannot send a message that exceeds the limit of %d bytes"
                        .formatted(Link.MAX_MESSAGE_BYTES);
        if (!toleratesLoss) {
            throw new HostStoppedException(message + ", and the protocol does not tolerate loss");
        }
        counters.add(Count.LOST, count);
        options.reports().accept(message);
    }

    /// Handles peers whose send queue is full. Drops queued messages if the protocol tolerates
    /// loss, and pauses this host otherwise.
    private void limitBacklogs() {
        boolean wasPaused = paused;
        paused = false;
        for (var link : allLinks) {
            if (toleratesLoss) {
                long dropped = link.backlog().trim();
                if (dropped > 0) {
                    counters.add(Count.LOST, dropped);
                }
            } else if (link.backlog().exceeds(1)) {
                paused = true;
                if (!wasPaused) {
                    counters.add(Count.PAUSES);
                    options.reports()
                            .accept(
                                    "paused: the queue for %s is full, and the protocol does not tolerate loss. Start that server to resume."
                                            .formatted(link.peer().name));
                }
            }
        }
    }

    /// Returns whether to accept messages from a peer. A host that is paused by a full send
    /// queue rejects them only if some queue exceeds twice its limit and the queue for this
    /// peer is not full.
    private boolean acceptsFrom(Link senderLink) {
        return !paused
                || senderLink.backlog().exceeds(1)
                || allLinks.stream().noneMatch(link -> link.backlog().exceeds(2));
    }

    private void send() throws IOException {
        var replies = host.takeReplies();
        replies.removeIf(
                reply -> !transport.isAwaitedBy(reply.to())); // Asked again, it answers again.
        boolean hasOutput = !replies.isEmpty();
        for (var link : allLinks) {
            hasOutput |= link.wantsToSend();
        }
        if (!hasOutput) {
            if (host.log().size() > FLUSH_THRESHOLD_BYTES) {
                write();
            }
            return;
        }
        write();
        for (var reply : replies) {
            heldFrames.add(reply.to(), reply.message());
        }
        counters.add(Count.SENT_TO_CLIENTS, replies.size());
        for (var link : allLinks) {
            link.send(heldFrames::add);
        }
        finishWriting();
    }

    /// Starts writing all buffered records to the journal, with one fsync.
    private void write() {
        if (host.log().isEmpty()) {
            return;
        }
        writeStartNanos = System.nanoTime();
        if (!(journal instanceof NoJournal)) {
            host.digests.append(host.log(), host.host);
        }
        var changes = host.log().take(host.sent);
        counters.add(Count.JOURNAL_BYTES, changes.remaining());
        counters.add(Count.SYNCS);
        var writeFuture = journal.write(changes);
        pendingWrite = writeFuture;
        if (!writeFuture.isDone()) {
            var _ = writeFuture.whenComplete((_, _) -> transport.wake());
        }
    }

    /// Does nothing while a journal write is in progress. Otherwise sends the frames that were
    /// waiting for that write, and starts writing the pending snapshot, if any.
    private void finishWriting() throws IOException {
        var writeFuture = pendingWrite;
        if (writeFuture != null) {
            if (!writeFuture.isDone()) {
                return;
            }
            awaitWriting();
        }
        heldFrames.release(transport);
        if (snapshot != null) {
            journal.snapshot(snapshot);
            snapshot = null;
            counters.add(Count.SNAPSHOTS);
        }
    }

    private void awaitWriting() throws IOException {
        if (pendingWrite != null) {
            try {
                var _ = pendingWrite.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
            }
            pendingWrite = null;
            counters.recordSync(System.nanoTime() - writeStartNanos);
        }
    }

    /// Writes all buffered records to the journal, and blocks until they are durable.
    private void writeAll() throws IOException {
        awaitWriting();
        write();
        awaitWriting();
    }

    /// Returns the host, for inspection between turns.
    public Host host() {
        return host.host instanceof SessionHost wrapper ? wrapper.inner() : host.host;
    }

    /// Reports the host's steps, and the delivery numbers of client packets, to a listener.
    public void watch(StepListener listener) {
        host.host.watch(listener);
    }

    /// Returns the host's monotonic time in milliseconds.
    public long time() {
        return host.time;
    }

    /// Returns true if peers have persisted and acknowledged every queued message.
    public boolean isAcknowledged() {
        for (var link : allLinks) {
            if (!link.peer().outbox.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /// Durably switches to a new incarnation of a peer.
    ///
    /// @throws IOException if there is no such peer
    void fence(HostName peer, long incarnation) throws IOException {
        var link = links.get(peer);
        if (link == null) {
            throw new IOException(peer + " is not a peer");
        }
        try {
            // A pending snapshot must start before anything newer is written.
            awaitWriting();
            finishWriting();
            link.fence(incarnation);
            writeAll();
        } catch (IOException e) {
            fatalError =
                    new HostStoppedException("the journal cannot be written: " + e.getMessage(), e);
            throw fatalError;
        }
    }

    List<Link> links() {
        return allLinks;
    }

    long incarnation() {
        return journal.incarnation();
    }

    DurableHost durable() {
        return host;
    }

    boolean isWriting() {
        return pendingWrite != null;
    }

    /// Writes a snapshot, so that the next start replays nothing, and closes the journal.
    @Override
    public void close() throws IOException {
        try (journal) {
            if (fatalError == null) {
                writeAll();
                journal.snapshot(Snapshots.capture(host, options.reports()));
            }
        }
    }
}

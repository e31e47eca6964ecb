package dev.ironwright.runtime;

import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.disk.NoJournal;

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

/// Runs a host: takes what has come, lets it act, writes down what has changed, and only then sends.
/// It goes on with what comes while the disk is busy; that is written together when the disk has time.
///
/// It has no thread and no clock. Whoever drives it, such as an event loop or a simulation, hands it
/// frames and calls [#turn] after some have come, and when the time is up that the last turn named.
/// All methods belong to one thread.
public final class HostLoop implements Transport.Listener, Closeable {

    /// Milliseconds between turns while nothing comes.
    private static final long TICK = 10;

    /// Changes that nothing waits for are written once there are so many bytes.
    private static final int UNWRITTEN_BYTES = 1 << 20;

    /// The host waits for its disk when so many bytes of changes do.
    private static final int MOST_UNWRITTEN_BYTES = 1 << 24;

    private final DurableHost host;
    private final LoopOptions options;
    private final Journal journal;
    private final Transport transport;
    private final Counters counters;
    private final boolean toleratesLoss;
    private final HostTurn settling;
    private final Map<HostName, Link> links = new HashMap<>();
    private final List<Link> allLinks = new ArrayList<>();
    private final Inbox fromServers;
    private final Inbox fromClients;
    private final HeldFrames held = new HeldFrames();
    private final RequestBatching batching = new RequestBatching();
    private @Nullable CompletableFuture<?> writing;
    private long writingSince;

    /// The state with all changes that are being written, when it is to take their place.
    private @Nullable Supplier<byte[]> snapshot;

    private final HostClock clock = new HostClock();
    private final SessionExpiry sessions;

    private boolean paused;
    private @Nullable HostStoppedException stopped;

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
        settling = new HostTurn(host, setup.code(), options, counters);
        for (var peer : host.peers()) {
            if (peer != host.self()) {
                var handshake = new Handshake(host, peer, journal.incarnation(), options);
                var timeout = new RetransmissionTimeout(transport.losesFrames());
                allLinks.add(
                        new Link(host, peer, handshake, counters, timeout, options.bytesPerPeer()));
                links.put(peer.name, allLinks.getLast());
            }
        }
        fromServers = new Inbox(Integer.MAX_VALUE, 2 * Link.WINDOW_BYTES * setup.hosts().size());
        fromClients = new Inbox(options.clientPackets(), options.bytesPerPeer());
    }

    /// Starts a host, or makes it again what its journal says. The loop closes neither journal nor
    /// transport when this fails.
    ///
    /// @throws IOException when the journal cannot be read, or was written by another program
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
            held.drop(peer);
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

    /// Does what there is to do.
    ///
    /// @param now the system's clock, in milliseconds since 1970; it may jump, the host's time does not
    ///     go back
    /// @return milliseconds until the next turn is needed, though nothing comes; 0 when there is more
    ///     to do
    /// @throws HostStoppedException when the host cannot go on; then no turn will do anything
    public long turn(long now) {
        if (stopped != null) {
            throw stopped;
        }
        try {
            return run(now);
        } catch (HostStoppedException e) {
            stopped = e;
        } catch (IOException e) {
            stopped = new HostStoppedException("the host's folder cannot be written: " + e, e);
        } catch (RuntimeException | Error e) {
            // The step may be half done, so close() must not write a snapshot.
            stopped = new HostStoppedException("a step of the host failed: " + e, e);
        }
        throw stopped;
    }

    private long run(long now) throws IOException {
        counters.add(Count.TURNS);
        host.advance(clock.elapsed(host.time, now));
        finishWriting();
        if (writing != null && host.log().size() > MOST_UNWRITTEN_BYTES) {
            return TICK;
        }
        boolean unsettled = step();
        refuseOversized();
        limitBacklogs();
        if (writing == null) {
            send();
        }
        if (writing == null && journal.wantsSnapshot()) {
            snapshot = Snapshots.capture(host, options.reports());
            write();
            finishWriting();
        }
        if (unsettled || !fromServers.isEmpty()) {
            return 0;
        }
        return paused || fromClients.isEmpty()
                ? TICK
                : batching.delay(fromClients.size(), host.time);
    }

    /// Delivers packets and runs actions. Returns true if the host has more to do.
    private boolean step() {
        long sent = host.sent;
        int replies = host.pendingReplies();
        boolean changed = takeFromServers();
        if (paused) {
            host.drain();
            return false;
        }
        sessions.sweep(fromClients);
        boolean requested = batching.delay(fromClients.size(), host.time) == 0 && takeFromClients();
        boolean unsettled = settling.settle(changed || requested);
        batching.turnEnded(
                requested && host.sent > sent, host.pendingReplies() > replies, host.time);
        return unsettled;
    }

    private boolean takeFromServers() {
        int taken = 0;
        while (taken < options.packetsPerTurn() && !fromServers.isEmpty()) {
            var frame = fromServers.remove();
            var link = links.get(frame.source());
            try {
                if (link != null) {
                    taken += link.receive(frame.bytes(), accepts(link));
                }
            } catch (IOException e) {
                counters.add(Count.MALFORMED);
                options.reports()
                        .accept("%s sent no frame: %s".formatted(frame.source(), e.getMessage()));
            }
        }
        counters.add(Count.PEER_PACKETS, taken);
        return taken > 0;
    }

    private boolean takeFromClients() {
        int taken = 0;
        for (; taken < options.packetsPerTurn() && !fromClients.isEmpty(); taken++) {
            var frame = fromClients.remove();
            if (host.receive(frame.source(), frame.bytes()) == Host.Reception.MALFORMED) {
                counters.add(Count.MALFORMED);
            }
        }
        counters.add(Count.CLIENT_PACKETS, taken);
        return taken > 0;
    }

    private void refuseOversized() {
        long count = host.takeOversized();
        if (count == 0) {
            return;
        }
        var what = "a message is too long to be sent: limit=%d".formatted(Link.MOST_BYTES);
        if (!toleratesLoss) {
            throw new HostStoppedException(what + ", and the protocol does not tolerate loss");
        }
        counters.add(Count.LOST, count);
        options.reports().accept(what);
    }

    /// Drops messages for a peer whose queue is full, or pauses if none may be lost.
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

    /// A paused host still receives from its peers, until that has doubled another peer's queue.
    private boolean accepts(Link from) {
        return !paused
                || from.backlog().exceeds(1)
                || allLinks.stream().noneMatch(link -> link.backlog().exceeds(2));
    }

    private void send() throws IOException {
        var replies = host.takeReplies();
        replies.removeIf(
                reply -> !transport.isAwaitedBy(reply.to())); // Asked again, it answers again.
        boolean sends = !replies.isEmpty();
        for (var link : allLinks) {
            sends |= link.wantsToSend();
        }
        if (!sends) {
            if (host.log().size() > UNWRITTEN_BYTES) {
                write();
            }
            return;
        }
        write();
        for (var reply : replies) {
            held.add(reply.to(), reply.message());
        }
        counters.add(Count.SENT_TO_CLIENTS, replies.size());
        for (var link : allLinks) {
            link.send(held::add);
        }
        finishWriting();
    }

    /// Begins to put all changes on disk, with one sync.
    private void write() {
        if (host.log().isEmpty()) {
            return;
        }
        writingSince = System.nanoTime();
        if (!(journal instanceof NoJournal)) {
            host.digests.append(host.log(), host.host);
        }
        var changes = host.log().take(host.sent);
        counters.add(Count.JOURNAL_BYTES, changes.remaining());
        counters.add(Count.SYNCS);
        var written = journal.write(changes);
        writing = written;
        if (!written.isDone()) {
            var _ = written.whenComplete((_, _) -> transport.wake());
        }
    }

    /// Sends what has waited for the disk, once all that it rests on is there.
    private void finishWriting() throws IOException {
        var written = writing;
        if (written != null) {
            if (!written.isDone()) {
                return;
            }
            awaitWriting();
        }
        held.release(transport);
        if (snapshot != null) {
            journal.snapshot(snapshot);
            snapshot = null;
            counters.add(Count.SNAPSHOTS);
        }
    }

    private void awaitWriting() throws IOException {
        if (writing != null) {
            try {
                var _ = writing.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
            }
            writing = null;
            counters.synced(System.nanoTime() - writingSince);
        }
    }

    /// Returns when everything is on disk.
    private void writeAll() throws IOException {
        awaitWriting();
        write();
        awaitWriting();
    }

    /// The host, to be looked at between turns.
    public Host host() {
        return host.host instanceof SessionHost wrapper ? wrapper.inner() : host.host;
    }

    /// Reports the host's steps, and the delivery numbers of client packets, to a listener.
    public void watch(StepListener listener) {
        host.host.watch(listener);
    }

    /// The host's time in milliseconds, which never goes back.
    public long time() {
        return host.time;
    }

    /// True when every message to another server has come there, and is on its disk.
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
            stopped =
                    new HostStoppedException("the journal cannot be written: " + e.getMessage(), e);
            throw stopped;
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

    /// True while the disk has not said that the last changes are there.
    boolean isWriting() {
        return writing != null;
    }

    /// Writes a snapshot, so that the next start replays nothing, and closes the journal.
    @Override
    public void close() throws IOException {
        try (journal) {
            if (stopped == null) {
                writeAll();
                journal.snapshot(Snapshots.capture(host, options.reports()));
            }
        }
    }
}

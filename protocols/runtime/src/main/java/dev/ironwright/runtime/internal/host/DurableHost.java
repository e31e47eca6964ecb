package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.Host.Reception;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.session.SessionEnvelope;
import dev.ironwright.runtime.internal.session.SessionHost;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// A host and the runtime state that must survive a restart: deferred packets, unacknowledged
/// messages and sequence numbers. Each update is journaled, and [JournalReplayer] reapplies it during
/// recovery.
public final class DurableHost {

    private final HostSetup setup;
    private final List<Peer> allPeers = new ArrayList<>();
    private final Map<HostName, Peer> peers = new HashMap<>();
    private final Peer self;
    private final ChangeLog log = new ChangeLog();
    private List<Host.Sent> replies = new ArrayList<>();
    private long oversizedCount;

    /// Whether running the host's actions might let it accept a packet that it just skipped.
    private boolean mayHaveWork;

    final DeferredPackets deferred = new DeferredPackets();
    public final ReplayDigests digests = new ReplayDigests();
    public Host host;
    public long time;
    public long sent;

    /// See [Upgrade#BASELINE]; empty if the code has never changed.
    public String baseline = "";

    /// Creates a host in its initial state.
    public DurableHost(HostSetup setup) {
        this.setup = setup;
        for (var name : setup.hosts()) {
            allPeers.add(new Peer(name, allPeers.size()));
            peers.put(name, allPeers.getLast());
        }
        self = allPeers.get(setup.hosts().indexOf(setup.self()));
        host = setup.start();
        drain();
        digests.takeOutput();
    }

    /// Starts over with the parameters of a journal, before that journal is replayed.
    void reset(HostSetup previous) {
        allPeers.forEach(peer -> peer.outbox.restore(1, List.of()));
        replies.clear();
        sent = 0;
        host = previous.start();
        drain();
        digests.takeOutput();
    }

    public HostSetup setup() {
        return setup;
    }

    /// Returns the handler that restores this host from its journal.
    public Journal.Replay replay() {
        return new JournalReplayer(this, setup);
    }

    /// Returns all servers, including this one, in configuration order.
    public List<Peer> peers() {
        return allPeers;
    }

    public @Nullable Peer peer(HostName name) {
        return peers.get(name);
    }

    public Peer self() {
        return self;
    }

    public void advance(long millis) {
        time += millis;
    }

    /// Delivers a new packet, deferring it if no action accepts it.
    public Reception receive(HostName source, byte[] message) {
        var peer = peers.get(source);
        var reception = offer(source, message);
        switch (reception) {
            case TAKEN -> append(JournalRecordType.CONSUMED, peer, source).putBytes(message);
            case SKIPPED -> {
                append(JournalRecordType.DEFERRED, peer, source).putBytes(message);
                deferred.add(source, message, time);
            }
            case MALFORMED -> {
                if (peer != null) {
                    append(JournalRecordType.MALFORMED, peer);
                }
            }
        }
        if (peer != null) {
            peer.received++;
        }
        return reception;
    }

    private Reception offer(HostName source, byte[] message) {
        // A session orders its own messages, and its acknowledgements must not wait behind them.
        boolean isSessionFrame =
                host instanceof SessionHost
                        && !setup.code().toleratesDuplicates()
                        && SessionEnvelope.of(message) != null;
        if (setup.code().ordered() && !isSessionFrame && deferred.containsFrom(source)) {
            return Reception.SKIPPED;
        }
        var reception = host.receive(source, message, time);
        if (reception == Reception.SKIPPED && mayHaveWork && act()) {
            // A host that handles one request at a time may now be ready for the next.
            reception = host.receive(source, message, time);
        }
        mayHaveWork |= reception == Reception.TAKEN;
        return reception;
    }

    /// Delivers the next self-addressed message.
    Reception receiveFromSelf() {
        var message = self.outbox.get(self.outbox.first());
        var reception = offer(self.name, message);
        switch (reception) {
            case TAKEN -> log.add(JournalRecordType.SELF_CONSUMED, time);
            case SKIPPED -> {
                log.add(JournalRecordType.SELF_DEFERRED, time);
                deferred.add(self.name, message, time);
            }
            case MALFORMED -> append(JournalRecordType.MALFORMED, self);
        }
        self.outbox.removeBefore(self.outbox.first() + 1);
        return reception;
    }

    /// Redelivers a deferred packet.
    Reception retry(int index) {
        var packet = deferred.get(index);
        var reception = host.receive(packet.source, packet.message, time);
        switch (reception) {
            case TAKEN -> {
                log.add(JournalRecordType.RETRIED, time).putNumber(index);
                deferred.remove(index);
            }
            case SKIPPED -> deferred.postpone(packet, time);
            case MALFORMED -> dropDeferred(index);
        }
        return reception;
    }

    /// Drops a deferred packet.
    void dropDeferred(int index) {
        log.add(JournalRecordType.DEFERRED_DROPPED, time).putNumber(index);
        deferred.remove(index);
    }

    /// Runs one round of the actions that need no packet.
    boolean act() {
        boolean tookStep = host.act(time);
        if (tookStep) {
            log.addActionRound(time);
        }
        mayHaveWork = tookStep;
        return tookStep;
    }

    /// Keeps the next delivery from running other actions implicitly.
    void suppressImplicitActions() {
        mayHaveWork = false;
    }

    /// Moves the host's output to the peer and client queues. Returns true if there was any.
    public boolean drain() {
        var messages = host.drain();
        for (var message : messages) {
            var peer = peers.get(message.to());
            digests.add(message, peer != null);
            if (message.message().length > Link.MAX_MESSAGE_BYTES) {
                oversizedCount++;
            } else if (peer == null) {
                replies.add(message);
            } else {
                peer.outbox.add(message.message());
                sent++;
            }
        }
        return !messages.isEmpty();
    }

    /// Returns the number of messages that [#takeReplies] would return.
    public int pendingReplies() {
        return replies.size();
    }

    /// Removes and returns the pending messages to clients.
    public List<Host.Sent> takeReplies() {
        var result = replies;
        replies = new ArrayList<>();
        return result;
    }

    /// Returns and resets the count of messages dropped for their size.
    public long takeOversized() {
        long result = oversizedCount;
        oversizedCount = 0;
        return result;
    }

    /// Records a peer's incarnation when it first becomes known.
    void learnIncarnation(Peer peer, long incarnation) {
        append(JournalRecordType.INCARNATION_LEARNED, peer).putLong(incarnation);
        peer.incarnation = incarnation;
    }

    /// Replaces a peer with a new incarnation and resets its sequence numbers.
    void admit(Peer peer, long incarnation) {
        append(JournalRecordType.ADMITTED, peer).putLong(incarnation);
        peer.replaceBy(incarnation);
    }

    /// Discards the messages up to this number, which the peer has persisted.
    void acknowledge(Peer peer, long number) {
        append(JournalRecordType.ACKNOWLEDGED, peer).putNumber(number);
        peer.acknowledged = number;
        peer.outbox.removeBefore(number + 1);
    }

    /// Replaces the unsent messages from this number on with the newest one.
    void supersede(Peer peer, long number) {
        append(JournalRecordType.SUPERSEDED, peer).putNumber(number);
        peer.outbox.supersede(number);
    }

    /// Drops the messages below this number.
    void dropQueuedBefore(Peer peer, long number) {
        append(JournalRecordType.LOST, peer).putNumber(number);
        peer.outbox.removeBefore(number);
    }

    /// Skips the peer's messages below this number, which it has dropped.
    void skipTo(Peer peer, long number) {
        append(JournalRecordType.SKIPPED_TO, peer).putNumber(number);
        peer.received = number - 1;
    }

    private ByteWriter append(JournalRecordType change, Peer peer) {
        return log.add(change, time).putNumber(peer.index + 1L);
    }

    private ByteWriter append(JournalRecordType change, @Nullable Peer peer, HostName source) {
        return peer == null ? log.add(change, time).put(0).putName(source) : append(change, peer);
    }

    public ChangeLog log() {
        return log;
    }

    /// Captures a snapshot, which the supplier may encode later on another thread.
    public Supplier<byte[]> state() {
        return HostState.of(this);
    }

    /// Admits only this incarnation of a peer, and discards the packets from and to its predecessor.
    public void fence(Peer peer, long incarnation) {
        for (int index = deferred.size() - 1; index >= 0; index--) {
            if (deferred.get(index).source.equals(peer.name)) {
                dropDeferred(index);
            }
        }
        if (setup.code().toleratesLoss()) {
            dropQueuedBefore(peer, peer.outbox.end());
        }
        admit(peer, incarnation);
    }
}

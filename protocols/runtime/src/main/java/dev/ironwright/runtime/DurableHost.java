package dev.ironwright.runtime;

import dev.ironwright.runtime.Host.Reception;
import dev.ironwright.runtime.disk.Journal;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// A host with all else that has to be the same after a restart: what waits, what was sent, numbers.
///
/// It changes only by its methods, each of which writes down what it changed. [Replaying] does the same
/// again.
final class DurableHost {

    private final HostSetup setup;
    private final List<Peer> all = new ArrayList<>();
    private final Map<HostName, Peer> peers = new HashMap<>();
    private final Peer self;
    private final ChangeLog log = new ChangeLog();
    private List<Host.Sent> replies = new ArrayList<>();
    private long oversized;

    /// True when the host may have something to do by itself, and makes room by it for packets.
    private boolean hasNews;

    final WaitingPackets waiting = new WaitingPackets();
    final ReplayDigests digests = new ReplayDigests();
    Host host;
    long time;
    long sent;

    /// See [Upgrade#BASELINE]; empty if the code has never changed.
    String baseline = "";

    /// A host that starts for the first time.
    DurableHost(HostSetup setup) {
        this.setup = setup;
        for (var name : setup.hosts()) {
            all.add(new Peer(name, all.size()));
            peers.put(name, all.getLast());
        }
        self = all.get(setup.hosts().indexOf(setup.self()));
        host = setup.start();
        drain();
        digests.takeOutput();
    }

    /// Starts over with the parameters of a journal, before that journal is replayed.
    void reset(HostSetup previous) {
        all.forEach(peer -> peer.outbox.restore(1, List.of()));
        replies.clear();
        sent = 0;
        host = previous.start();
        drain();
        digests.takeOutput();
    }

    HostSetup setup() {
        return setup;
    }

    /// What to do with all that a journal has kept.
    Journal.Replay replay() {
        return new Replaying(this, setup);
    }

    /// All servers, this one too, in the order of the configuration.
    List<Peer> peers() {
        return all;
    }

    @Nullable Peer peer(HostName name) {
        return peers.get(name);
    }

    Peer self() {
        return self;
    }

    /// Lets time go by. It never goes back.
    void advance(long millis) {
        time += millis;
    }

    /// Offers a packet that has just come.
    Reception receive(HostName source, byte[] message) {
        var peer = peers.get(source);
        var reception = offer(source, message);
        switch (reception) {
            case TAKEN -> note(Change.TAKEN, peer, source).putBytes(message);
            case SKIPPED -> {
                note(Change.KEPT, peer, source).putBytes(message);
                waiting.add(source, message, time);
            }
            case MALFORMED -> {
                if (peer != null) {
                    note(Change.PASSED_OVER, peer);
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
        if (setup.code().ordered() && !isSessionFrame && waiting.holds(source)) {
            return Reception.SKIPPED;
        }
        var reception = host.receive(source, message, time);
        if (reception == Reception.SKIPPED && hasNews && act()) {
            // A host that does one thing after the other has room for the next one now.
            reception = host.receive(source, message, time);
        }
        hasNews |= reception == Reception.TAKEN;
        return reception;
    }

    /// Offers the next message that the host has sent itself.
    Reception receiveOwn() {
        var message = self.outbox.get(self.outbox.first());
        var reception = offer(self.name, message);
        switch (reception) {
            case TAKEN -> log.add(Change.OWN_TAKEN, time);
            case SKIPPED -> {
                log.add(Change.OWN_KEPT, time);
                waiting.add(self.name, message, time);
            }
            case MALFORMED -> note(Change.PASSED_OVER, self);
        }
        self.outbox.removeBefore(self.outbox.first() + 1);
        return reception;
    }

    /// Offers a packet again that waits.
    Reception retry(int place) {
        var packet = waiting.get(place);
        var reception = host.receive(packet.source, packet.message, time);
        switch (reception) {
            case TAKEN -> {
                log.add(Change.RETRIED, time).putNumber(place);
                waiting.remove(place);
            }
            case SKIPPED -> waiting.postpone(packet, time);
            case MALFORMED -> forget(place);
        }
        return reception;
    }

    /// Gives up a packet that waits.
    void forget(int place) {
        log.add(Change.FORGOTTEN, time).putNumber(place);
        waiting.remove(place);
    }

    /// Gives each action that needs no packet a chance.
    boolean act() {
        boolean acted = host.act(time);
        if (acted) {
            log.addAct(time);
        }
        hasNews = acted;
        return acted;
    }

    /// Lets the host not act before it is told to.
    void expectNothing() {
        hasNews = false;
    }

    /// Puts what the host has sent where it belongs.
    ///
    /// @return true when there was something
    boolean drain() {
        var messages = host.drain();
        for (var message : messages) {
            var peer = peers.get(message.to());
            digests.add(message, peer != null);
            if (message.message().length > Link.MOST_BYTES) {
                oversized++;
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
    int pendingReplies() {
        return replies.size();
    }

    /// Takes out what was sent to clients since the last call.
    List<Host.Sent> takeReplies() {
        var taken = replies;
        replies = new ArrayList<>();
        return taken;
    }

    /// How many messages were too long to be sent since the last call.
    long takeOversized() {
        long taken = oversized;
        oversized = 0;
        return taken;
    }

    /// This server is who it says.
    void meet(Peer peer, long incarnation) {
        note(Change.MET, peer).putLong(incarnation);
        peer.incarnation = incarnation;
    }

    /// Another takes the place of a server, and knows nothing.
    void admit(Peer peer, long incarnation) {
        note(Change.ADMITTED, peer).putLong(incarnation);
        peer.replaceBy(incarnation);
    }

    /// A server has the messages up to this number on disk.
    void acknowledge(Peer peer, long number) {
        note(Change.ACKNOWLEDGED, peer).putNumber(number);
        peer.acknowledged = number;
        peer.outbox.removeBefore(number + 1);
    }

    /// Replaces the unsent messages from this number on with the newest one.
    void supersede(Peer peer, long number) {
        note(Change.SUPERSEDED, peer).putNumber(number);
        peer.outbox.supersede(number);
    }

    /// Drops the messages below this number.
    void lose(Peer peer, long number) {
        note(Change.LOST, peer).putNumber(number);
        peer.outbox.removeBefore(number);
    }

    /// The next message from this server has this number.
    void skipTo(Peer peer, long number) {
        note(Change.SKIPPED_TO, peer).putNumber(number);
        peer.received = number - 1;
    }

    private ByteWriter note(Change change, Peer peer) {
        return log.add(change, time).putNumber(peer.index + 1L);
    }

    private ByteWriter note(Change change, @Nullable Peer peer, HostName source) {
        return peer == null ? log.add(change, time).put(0).putName(source) : note(change, peer);
    }

    /// What has changed since it was last cleared.
    ChangeLog log() {
        return log;
    }

    /// All of it as it is now. The bytes may be asked for later and from another thread.
    Supplier<byte[]> state() {
        return HostState.of(this);
    }

    /// Admits only this incarnation of a peer, and discards the packets from and to its predecessor.
    void fence(Peer peer, long incarnation) {
        for (int place = waiting.size() - 1; place >= 0; place--) {
            if (waiting.get(place).source.equals(peer.name)) {
                forget(place);
            }
        }
        if (setup.code().toleratesLoss()) {
            lose(peer, peer.outbox.end());
        }
        admit(peer, incarnation);
    }
}

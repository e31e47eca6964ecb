package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host.Reception;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.internal.io.ByteReader;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/// Recovers a host by loading its snapshot and replaying its journal. Recovery fails if the
/// replay diverges from the recorded run.
final class JournalReplayer implements Journal.Replay {

    private final DurableHost durableHost;
    private HostSetup setup;
    private Upgrade upgrade;
    private Optional<ScopedValue<Boolean>> hashOrder = Optional.empty();

    JournalReplayer(DurableHost durableHost, HostSetup setup) {
        this.durableHost = durableHost;
        this.setup = setup;
        upgrade = new Upgrade(setup, Map.of(), Map.of(), false);
    }

    @Override
    public void begin(
            Map<String, String> storedProperties,
            Map<String, String> currentProperties,
            boolean forced)
            throws IOException {
        upgrade = new Upgrade(setup, storedProperties, currentProperties, forced);
        upgrade.check();
        hashOrder = upgrade.hashOrder();
        if (!storedProperties.equals(currentProperties)) {
            setup = upgrade.previous();
            inStoredOrder(() -> durableHost.reset(setup));
        }
    }

    @Override
    public Optional<Journal.Migration> finish() throws IOException {
        var properties = upgrade.properties(durableHost.host);
        durableHost.baseline = properties.getOrDefault(Upgrade.BASELINE, "");
        if (properties.equals(upgrade.stored()) && !upgrade.forced()) {
            return Optional.empty();
        }
        var state = Snapshots.verified(durableHost.state(), durableHost.setup());
        durableHost.host = durableHost.setup().restore(ReplayDigests.encode(durableHost.host));
        return Optional.of(new Journal.Migration(properties, state));
    }

    @Override
    public void snapshot(byte[] state) throws IOException {
        inStoredOrder(() -> HostState.read(state, durableHost, setup));
        durableHost.log().begin(durableHost.time);
    }

    @Override
    public void changes(ByteBuffer changes) throws IOException {
        upgrade.checkReplay();
        inStoredOrder(() -> replay(new ByteReader(changes)));
    }

    private interface Action {
        void run() throws IOException;
    }

    /// Runs the action with the iteration order of sets and maps that was in effect when the
    /// journal was written, so that replay gives the same results.
    private void inStoredOrder(Action action) throws IOException {
        if (hashOrder.isEmpty()) {
            action.run();
            return;
        }
        ScopedValue.where(hashOrder.get(), true)
                .call(() -> {
                    action.run();
                    return true;
                });
    }

    private void replay(ByteReader in) throws IOException {
        while (in.hasMore()) {
            apply(JournalRecordType.of(in.read()), in);
            // Actions must run only where the journal recorded them.
            durableHost.suppressImplicitActions();
            durableHost.drain();
        }
        durableHost.takeReplies();
        durableHost.digests.takeOutput();
        durableHost.log().begin(durableHost.time);
    }

    private void apply(JournalRecordType change, ByteReader in) throws IOException {
        switch (change) {
            case TIME -> durableHost.advance(in.readNumber());
            case CONSUMED -> expect(Reception.TAKEN, receive(in));
            case DEFERRED -> expect(Reception.SKIPPED, receive(in));
            case MALFORMED -> skipMalformed(peer(in));
            case SELF_CONSUMED -> expect(Reception.TAKEN, durableHost.receiveFromSelf());
            case SELF_DEFERRED -> expect(Reception.SKIPPED, durableHost.receiveFromSelf());
            case RETRIED -> expect(Reception.TAKEN, durableHost.retry(in.readInt()));
            case DEFERRED_DROPPED -> durableHost.dropDeferred(in.readInt());
            case ACTION_ROUNDS -> act(in.readNumber());
            case INCARNATION_LEARNED -> durableHost.learnIncarnation(peer(in), in.readLong());
            case ADMITTED -> durableHost.admit(peer(in), in.readLong());
            case ACKNOWLEDGED -> durableHost.acknowledge(peer(in), in.readNumber());
            case LOST -> durableHost.dropQueuedBefore(peer(in), in.readNumber());
            case SKIPPED_TO -> durableHost.skipTo(peer(in), in.readNumber());
            case OUTPUT_DIGEST ->
                    verify("output", in.readFixedInt(), durableHost.digests.takeOutput());
            case STATE_DIGEST ->
                    verify(
                            "state",
                            in.readFixedInt(),
                            ReplayDigests.unorderedHash(ReplayDigests.encode(durableHost.host)));
            case SUPERSEDED -> durableHost.supersede(peer(in), in.readNumber());
            case SENT -> expect(in.readNumber(), durableHost.sent);
        }
    }

    private Reception receive(ByteReader in) throws IOException {
        int server = in.readInt();
        return durableHost.receive(server == 0 ? in.readName() : peer(server).name, in.readBytes());
    }

    private void skipMalformed(Peer peer) {
        if (peer == durableHost.self()) {
            peer.outbox.removeBefore(peer.outbox.first() + 1);
        } else {
            peer.received++;
        }
    }

    private void act(long times) throws IOException {
        for (long i = 0; i < times; i++) {
            expect(true, durableHost.act());
        }
    }

    private Peer peer(ByteReader in) throws IOException {
        return peer(in.readInt());
    }

    private Peer peer(int server) throws IOException {
        if (server < 1 || server > setup.hosts().size()) {
            throw new IOException("the journal refers to the unknown server number " + server);
        }
        return durableHost.peers().get(server - 1);
    }

    private void verify(String subject, int storedDigest, int replayedDigest) throws IOException {
        if (storedDigest != replayedDigest && !upgrade.forced()) {
            throw new IOException(
                    "replaying the journal produced different %s than the original run. The code may depend on time, randomness or its environment. Restore that environment, or replace %s."
                            .formatted(subject, setup.self()));
        }
    }

    private static void expect(Object expected, Object actual) throws IOException {
        if (!expected.equals(actual)) {
            throw new IOException(
                    ("replaying the journal diverged from the original run: expected %s but got %s."
                                    + " Start the server with the code that wrote the journal.")
                            .formatted(expected, actual));
        }
    }
}

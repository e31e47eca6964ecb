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

    private final DurableHost durable;
    private HostSetup setup;
    private Upgrade upgrade;
    private Optional<ScopedValue<Boolean>> hashOrder = Optional.empty();

    JournalReplayer(DurableHost durable, HostSetup setup) {
        this.durable = durable;
        this.setup = setup;
        upgrade = new Upgrade(setup, Map.of(), Map.of(), false);
    }

    @Override
    public void begin(Map<String, String> stored, Map<String, String> wanted, boolean forced)
            throws IOException {
        upgrade = new Upgrade(setup, stored, wanted, forced);
        upgrade.check();
        hashOrder = upgrade.hashOrder();
        if (!stored.equals(wanted)) {
            setup = upgrade.previous();
            inStoredOrder(() -> durable.reset(setup));
        }
    }

    @Override
    public Optional<Journal.Migration> finish() throws IOException {
        var properties = upgrade.properties(durable.host);
        durable.baseline = properties.getOrDefault(Upgrade.BASELINE, "");
        if (properties.equals(upgrade.stored()) && !upgrade.forced()) {
            return Optional.empty();
        }
        var state = Snapshots.verified(durable.state(), durable.setup());
        durable.host = durable.setup().restore(ReplayDigests.encode(durable.host));
        return Optional.of(new Journal.Migration(properties, state));
    }

    @Override
    public void snapshot(byte[] state) throws IOException {
        inStoredOrder(() -> HostState.read(state, durable, setup));
        durable.log().begin(durable.time);
    }

    @Override
    public void changes(ByteBuffer changes) throws IOException {
        upgrade.checkReplay();
        inStoredOrder(() -> replay(new ByteReader(changes)));
    }

    private interface Action {
        void run() throws IOException;
    }

    /// Runs model code with the collection order under which the journal was written.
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
            durable.suppressImplicitActions();
            durable.drain();
        }
        durable.takeReplies();
        durable.digests.takeOutput();
        durable.log().begin(durable.time);
    }

    private void apply(JournalRecordType change, ByteReader in) throws IOException {
        switch (change) {
            case TIME -> durable.advance(in.readNumber());
            case CONSUMED -> expect(Reception.TAKEN, receive(in));
            case DEFERRED -> expect(Reception.SKIPPED, receive(in));
            case MALFORMED -> skipMalformed(peer(in));
            case SELF_CONSUMED -> expect(Reception.TAKEN, durable.receiveFromSelf());
            case SELF_DEFERRED -> expect(Reception.SKIPPED, durable.receiveFromSelf());
            case RETRIED -> expect(Reception.TAKEN, durable.retry(in.readInt()));
            case DEFERRED_DROPPED -> durable.dropDeferred(in.readInt());
            case ACTION_ROUNDS -> act(in.readNumber());
            case INCARNATION_LEARNED -> durable.learnIncarnation(peer(in), in.readLong());
            case ADMITTED -> durable.admit(peer(in), in.readLong());
            case ACKNOWLEDGED -> durable.acknowledge(peer(in), in.readNumber());
            case LOST -> durable.dropQueuedBefore(peer(in), in.readNumber());
            case SKIPPED_TO -> durable.skipTo(peer(in), in.readNumber());
            case OUTPUT_DIGEST -> verify("output", in.readFixedInt(), durable.digests.takeOutput());
            case STATE_DIGEST ->
                    verify(
                            "state",
                            in.readFixedInt(),
                            ReplayDigests.unorderedHash(ReplayDigests.encode(durable.host)));
            case SUPERSEDED -> durable.supersede(peer(in), in.readNumber());
            case SENT -> expect(in.readNumber(), durable.sent);
        }
    }

    private Reception receive(ByteReader in) throws IOException {
        int server = in.readInt();
        return durable.receive(server == 0 ? in.readName() : peer(server).name, in.readBytes());
    }

    private void skipMalformed(Peer peer) {
        if (peer == durable.self()) {
            peer.outbox.removeBefore(peer.outbox.first() + 1);
        } else {
            peer.received++;
        }
    }

    private void act(long times) throws IOException {
        for (long i = 0; i < times; i++) {
            expect(true, durable.act());
        }
    }

    private Peer peer(ByteReader in) throws IOException {
        return peer(in.readInt());
    }

    private Peer peer(int server) throws IOException {
        if (server < 1 || server > setup.hosts().size()) {
            throw new IOException("the journal refers to the unknown server number " + server);
        }
        return durable.peers().get(server - 1);
    }

    private void verify(String subject, int stored, int replayed) throws IOException {
        if (stored != replayed && !upgrade.forced()) {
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

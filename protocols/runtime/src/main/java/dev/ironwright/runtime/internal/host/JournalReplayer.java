package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host.Reception;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.LargeStack;
import dev.ironwright.runtime.internal.machine.MachineFormat;
import dev.ironwright.runtime.internal.schema.StoredSchema;
import dev.ironwright.runtime.internal.session.SessionHost;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Recovers a host by loading its snapshot and replaying its journal. Recovery fails if the
/// replay diverges from the recorded run.
final class JournalReplayer implements Journal.Replay {

    private final DurableHost durableHost;
    private HostSetup setup;
    private UpgradeCheck upgrade;
    private StoredSchema.Reading reading = StoredSchema.Reading.UNCHANGED;
    private Optional<ScopedValue<Boolean>> legacyHashOrderFlag = Optional.empty();

    private Optional<Journal.Migration> previous = Optional.empty();
    private boolean isClockReset;

    /// The properties as the directory has them. An upgrade entry may have replaced their machine.
    private Map<String, String> directoryProperties = Map.of();

    /// The claims about this host against which its converted state could not be checked.
    private List<String> uncheckedClaims = List.of();

    private boolean isHalted;

    private final PeerMachines peerMachines;

    JournalReplayer(DurableHost durableHost, HostSetup setup, PeerMachines peerMachines) {
        this.peerMachines = peerMachines;
        this.durableHost = durableHost;
        this.setup = setup;
        upgrade = new UpgradeCheck(setup, Map.of(), Map.of(), false);
    }

    @Override
    public void begin(
            Map<String, String> storedProperties,
            Map<String, String> currentProperties,
            boolean forced)
            throws IOException {
        directoryProperties = storedProperties;
        upgrade = new UpgradeCheck(setup, storedProperties, currentProperties, forced);
        upgrade.rejectUnsafeChanges();
        reading = upgrade.reading();
        legacyHashOrderFlag = upgrade.legacyHashOrderFlag();
        if (!storedProperties.equals(currentProperties)) {
            setup = upgrade.previousSetup();
            runWithStoredHashOrder(() -> durableHost.reset(setup));
        }
    }

    @Override
    public boolean isOwnCode(Map<String, String> properties) {
        return properties.equals(directoryProperties)
                ? !upgrade.hasCodeChanged()
                : upgrade.isOwnCode(properties);
    }

    @Override
    public void resetClock() {
        isClockReset = true;
    }

    @Override
    public void onHalted() {
        isHalted = true;
    }

    @Override
    public boolean isStillHalted() {
        return !upgrade.hasCodeChanged() && durableHost.hasUnexecutedVote();
    }

    @Override
    public void onUpgradeUndone() {
        durableHost.wasUpgradeUndone = true;
    }

    @Override
    public void beforeLastUpgrade(Journal.Migration directory) {
        previous = Optional.of(directory);
    }

    @Override
    public Optional<Journal.Migration> finish() throws IOException {
        requireKnownMachine();
        if (!durableHost.formation.isWaiting()) {
            upgrade.requireStoppedPeers(peerMachines);
        }
        durableHost.time.finishRecovery(upgrade, isClockReset);
        var stored = upgrade.storedProperties();
        var properties = upgrade.propertiesToStore(durableHost, previous, isHalted);
        durableHost.convertedTypes =
                Stream.concat(
                                reading.changes().stream(),
                                uncheckedClaims.stream()
                                        .map(name ->
                                                "the claim "
                                                        + name
                                                        + " needs the checker, so it was not"
                                                        + " checked"))
                        .toList();
        durableHost.upgradeBaseline = UpgradeBaseline.in(properties);
        durableHost.progressAtUpgrade = properties.getOrDefault(UpgradeCheck.PROGRESS_KEY, "");
        durableHost.wasForced = upgrade.isForced();
        durableHost.upgradeGate.awaitIfVotesAreUnknown(durableHost);
        awaitPeersIfHalted();
        // The first step may hang again, and other code can start only from a snapshot.
        boolean needsSnapshot = isHalted && durableHost.lastReplayedChecksum >= 0;
        if (properties.equals(directoryProperties)
                && !isClockReset
                && !upgrade.isForced()
                && !needsSnapshot) {
            return Optional.empty();
        }
        var format = MachineFormat.in(properties);
        if (upgrade.hasCodeChanged() && !format.equals(MachineFormat.in(stored))) {
            // A state transfer among them would be read without its migration.
            durableHost.dropWaitingPackets();
        }
        durableHost.formation.markIfWaiting();
        byte[] snapshotBytes;
        try {
            snapshotBytes = Snapshots.captureVerified(durableHost).encode();
        } catch (IOException e) {
            var described = new TreeMap<>(stored);
            format.addTo(described);
            if (described.equals(properties) && !upgrade.isForced()) {
                return Optional.empty(); // Storing the format can wait for a later start.
            }
            throw e;
        }
        durableHost.host =
                durableHost.setup().restore(ReplayDigests.encodeHostState(durableHost.host));
        return Optional.of(new Journal.Migration(properties, snapshotBytes));
    }

    private void awaitPeersIfHalted() throws IOException {
        if (durableHost.upgradeBaseline.isForced()
                || !UpgradeBaseline.isHaltedAt(durableHost.progressAtUpgrade, durableHost.host)) {
            return;
        }
        durableHost.upgradeGate.awaitHalted(
                durableHost.peers().stream().filter(it -> it != durableHost.selfPeer()).toList());
        if (upgrade.hasCodeChanged()) {
            // From queued votes, a peer that need not wait could learn the request, and execute it.
            durableHost.dropWaitingPackets();
        }
    }

    @Override
    public void snapshot(byte[] snapshotBytes) throws IOException {
        durableHost.formation.onDataRecovered();
        boolean isUnused =
                upgrade.hasCodeChanged()
                        && durableHost.formation.awaitedPredecessorIn(snapshotBytes);
        var converted =
                isUnused
                        ? withInitialState(snapshotBytes)
                        : new SnapshotConversion(setup, reading, upgrade.hasCodeChanged())
                                .apply(snapshotBytes);
        MachineFormat.Reader restore =
                () ->
                        runWithStoredHashOrder(
                                () -> HostSnapshot.restoreInto(converted, durableHost, setup));
        if (upgrade.hasCodeChanged() && !isUnused) {
            try {
                MachineFormat.in(upgrade.storedProperties()).whileReading(restore);
            } catch (IOException e) {
                requireKnownMachine();
                throw e;
            }
        } else {
            restore.read();
        }
        if (MachineMonitor.isUpgraded(durableHost.host)) {
            upgrade = upgrade.withOwnMachine();
            reading = upgrade.reading();
        }
        requireKnownMachine();
        if (!reading.changes().isEmpty() && !upgrade.isForced()) {
            checkConvertedState();
        }
        durableHost.journalBuffer().reset(durableHost.timeMillis);
    }

    /// The state of a server that waits for its predecessor is never used, so any code may start.
    private byte[] withInitialState(byte[] snapshot) throws IOException {
        return HostSnapshot.parse(snapshot, setup.hosts().size())
                .withHostState(setup.start().state())
                .encode();
    }

    /// Rejects a state that only an upgrade entry may convert, or that one has converted.
    private void requireKnownMachine() throws IOException {
        var missing = MachineMonitor.findMissing(durableHost.host);
        if (missing.isPresent()) {
            throw new IOException(
                    "the cluster has been upgraded to the state machine %s, which this jar lacks. The data is unchanged. Start %s with a jar that has that machine."
                            .formatted(missing.get(), setup.self()));
        }
        if (!durableHost.formation.awaitsPredecessor()) {
            upgrade.requirePreviousMachine();
        }
    }

    /// Checks and proofs begin in the initial state, so they do not cover a converted one.
    private void checkConvertedState() throws IOException {
        var host =
                durableHost.host instanceof SessionHost sessions
                        ? sessions.innerHost()
                        : durableHost.host;
        uncheckedClaims =
                LargeStack.call(() -> {
                    ModelConditions.requireClaims(setup.code(), setup.self(), host);
                    return ModelConditions.uncheckedClaimsOf(setup.code());
                });
    }

    @Override
    public void changes(ByteBuffer journalRecords) throws IOException {
        durableHost.formation.onDataRecovered();
        if (upgrade.hasCodeChanged()) {
            requireKnownMachine();
        }
        upgrade.checkReplayAllowed(reading);
        supervise(false);
        durableHost.lastReplayedChecksum = JournalBuffer.checksum(journalRecords);
        try {
            runWithStoredHashOrder(() -> replayRecords(new ByteReader(journalRecords)));
        } catch (IOException e) {
            requireKnownMachine(); // That explains why a replay differs.
            throw e;
        }
    }

    private interface ReplayAction {
        void run() throws IOException;
    }

    /// Runs the action with the iteration order of sets and maps that was in effect when the
    /// journal was written, so that replay gives the same results.
    private void runWithStoredHashOrder(ReplayAction action) throws IOException {
        if (legacyHashOrderFlag.isEmpty()) {
            action.run();
            return;
        }
        ScopedValue.where(legacyHashOrderFlag.get(), true)
                .call(() -> {
                    action.run();
                    return true;
                });
    }

    private void replayRecords(ByteReader in) throws IOException {
        while (in.hasMore()) {
            applyRecord(JournalRecordType.fromCode(in.readUnsignedByte()), in);
            // Actions must run only where the journal recorded them.
            durableHost.suppressImplicitActions();
            durableHost.routeOutput();
        }
        durableHost.takeReplies();
        durableHost.digests.takeOutputDigest();
        durableHost.journalBuffer().reset(durableHost.timeMillis);
    }

    private void applyRecord(JournalRecordType recordType, ByteReader in) throws IOException {
        switch (recordType) {
            case TIME -> durableHost.advanceClock(in.readVarLong());
            case CONSUMED -> requireEqual(Reception.TAKEN, replayReceive(in));
            case DEFERRED -> requireEqual(Reception.SKIPPED, replayReceive(in));
            case MALFORMED -> skipMalformed(readPeer(in));
            case SELF_CONSUMED -> requireEqual(Reception.TAKEN, durableHost.receiveFromSelf());
            case SELF_DEFERRED -> requireEqual(Reception.SKIPPED, durableHost.receiveFromSelf());
            case RETRIED ->
                    requireEqual(Reception.TAKEN, durableHost.retryDeferred(in.readVarInt()));
            case DEFERRED_DROPPED -> durableHost.dropDeferred(in.readVarInt());
            case ACTION_ROUNDS -> replayActionRounds(in.readVarLong());
            case TIMED_ROUND -> replayTimedRound(in);
            case CALLED -> requireEqual(Optional.empty(), durableHost.call(in.readBytes()));
            case INITIAL_CHOICE -> replayInitialChoice(in.readVarInt());
            case ADOPTED -> replayAdoption(in.readBytes());
            case INCARNATION_LEARNED -> durableHost.recordIncarnation(readPeer(in), in.readLong());
            case ADMITTED -> durableHost.admitIncarnation(readPeer(in), in.readLong());
            case ACKNOWLEDGED -> durableHost.acknowledge(readPeer(in), in.readVarLong());
            case LOST -> durableHost.dropQueuedBefore(readPeer(in), in.readVarLong());
            case SKIPPED_TO -> durableHost.skipIncomingTo(readPeer(in), in.readVarLong());
            case OUTPUT_DIGEST ->
                    verifyDigest(
                            "output", in.readFixedInt(), durableHost.digests.takeOutputDigest());
            case STATE_DIGEST ->
                    verifyDigest(
                            "state",
                            in.readFixedInt(),
                            ReplayDigests.unorderedHash(
                                    ReplayDigests.encodeHostState(durableHost.host)));
            case CLOCK -> durableHost.time.update(StoredClock.read(in));
            case RESTORATION -> durableHost.time.update(Restoration.read(in));
            case SUPERSEDED -> durableHost.replaceUnsentWithNewest(readPeer(in), in.readVarLong());
            case RESET_RECEIVED -> durableHost.receiveReset(readPeer(in));
            case STREAM_ABANDONED -> durableHost.abandonStream(readPeer(in));
            case FORM_REJECTED -> supervise(true);
            case RESET_SENT -> durableHost.sendReset(readPeer(in));
            case SENT -> requireEqual(in.readVarLong(), durableHost.sentMessageCount);
        }
    }

    private void supervise(boolean checksForms) {
        durableHost.host.supervise(new ActionFailures.DuringReplay(durableHost, checksForms));
    }

    private void replayInitialChoice(int variant) {
        durableHost.startInVariant(variant, setup);
        supervise(false);
    }

    private void replayAdoption(byte[] state) throws IOException {
        durableHost.startInState(setup.restore(state), state);
        supervise(false);
    }

    private Reception replayReceive(ByteReader in) throws IOException {
        int serverNumber = in.readVarInt();
        return durableHost.receive(
                serverNumber == 0 ? in.readHostName() : peerByNumber(serverNumber).name,
                in.readBytes());
    }

    private void skipMalformed(Peer peer) {
        if (peer == durableHost.selfPeer()) {
            peer.outbox.removeBefore(peer.outbox.firstSequence() + 1);
        } else {
            peer.lastReceivedSequence++;
        }
    }

    private void replayActionRounds(long roundCount) throws IOException {
        for (long i = 0; i < roundCount; i++) {
            requireEqual(true, durableHost.runActionRound(Map.of()));
        }
    }

    private void replayTimedRound(ByteReader in) throws IOException {
        var isExpired = new LinkedHashMap<String, Boolean>();
        for (int remaining = in.readVarInt(); remaining > 0; remaining--) {
            isExpired.put(
                    new String(in.readBytes(), StandardCharsets.UTF_8), in.readUnsignedByte() != 0);
        }
        requireEqual(true, durableHost.runActionRound(isExpired));
    }

    private Peer readPeer(ByteReader in) throws IOException {
        return peerByNumber(in.readVarInt());
    }

    private Peer peerByNumber(int serverNumber) throws IOException {
        if (serverNumber < 1 || serverNumber > setup.hosts().size()) {
            throw new IOException(
                    "the journal refers to the unknown server number " + serverNumber);
        }
        return durableHost.peers().get(serverNumber - 1);
    }

    private void verifyDigest(String digestName, int storedDigest, int replayedDigest)
            throws IOException {
        if (storedDigest != replayedDigest && !upgrade.isForced()) {
            var machineAdvice =
                    durableHost.machines.current().isEmpty()
                            ? ""
                            : " A mutable state machine or an incomplete save() can also cause"
                                    + " this; see \"Correcting a state machine\" in the manual.";
            throw new IOException(
                    "replaying the journal produced different %s than the original run. %s%s"
                            .formatted(digestName, upgrade.replayMismatchAdvice(), machineAdvice));
        }
    }

    private static void requireEqual(Object expected, Object actual) throws IOException {
        if (!expected.equals(actual)) {
            throw new IOException(
                    ("replaying the journal diverged from the original run: expected %s but got %s."
                                    + " Start the server with the code that wrote the journal.")
                            .formatted(expected, actual));
        }
    }
}

package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostStoppedException;
import dev.ironwright.runtime.internal.io.LargeStack;
import dev.ironwright.runtime.internal.machine.Machine;
import dev.ironwright.runtime.internal.machine.MachineAdapter;
import dev.ironwright.runtime.internal.machine.MachineFinder;
import dev.ironwright.runtime.internal.machine.MachineLoader;
import dev.ironwright.runtime.internal.machine.MachineVersions;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Watches the state machines of a running host, on the host's thread.
///
/// It samples them to report a mutation or a faulty `restore` early, and withholds a message whose
/// machine the receiver could not restore. [Snapshots] does not rely on the samples.
public final class MachineMonitor {

    /// The first turns with replies are all sampled, until either limit is reached.
    private static final int EARLY_SAMPLES = 100;

    private static final long EARLY_BUDGET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long MIN_INTERVAL_MILLIS = 1000;

    /// Limits later samples to 0.5% of the host's time.
    private static final int INTERVAL_PER_SAMPLE_TIME = 200;

    /// Saving a larger state would stall the host's loop, so sampling ends.
    private static final int MAX_SAMPLED_CHARS = 256 << 10;

    /// A machine of an earlier state, and the text that it saved then.
    private record Sample(Machine machine, String text) {}

    /// The encodings of the messages to withhold, by identity.
    @SuppressWarnings("ArrayAsKeyOfSetOrMap")
    private final Set<byte[]> withheldMessages = Collections.newSetFromMap(new WeakHashMap<>());

    private final List<Sample> samples = new ArrayList<>();
    private final DurableHost host;
    private Consumer<String> log = _ -> {};
    private boolean isSampling;
    private boolean hasSeenMutation;
    private boolean hasWithheld;
    private int earlySampleCount;
    private long spentNanos;
    private long nextSampleAtMillis;
    private long checkedIndex;

    MachineMonitor(DurableHost host) {
        this.host = host;
    }

    /// Takes the first sample. Call it after recovery.
    public void start(Consumer<String> warningSink) {
        log = warningSink;
        isSampling = true;
        sample(false);
    }

    void expectStateSize(int bytes) {
        isSampling &= bytes <= MAX_SAMPLED_CHARS;
    }

    /// Takes a sample if one is due. Call it after a turn's steps.
    public void onTurn(boolean hasReplied) {
        boolean isEarly =
                hasReplied && earlySampleCount < EARLY_SAMPLES && spentNanos < EARLY_BUDGET_NANOS;
        if (isSampling && (isEarly || host.timeMillis >= nextSampleAtMillis)) {
            earlySampleCount += isEarly ? 1 : 0;
            sample(true);
        }
    }

    private void sample(boolean checksRoundTrip) {
        long startNanos = System.nanoTime();
        try {
            isSampling = LargeStack.call(() -> areSamplesUnchanged() && resample(checksRoundTrip));
        } catch (IOException e) {
            isSampling = false;
            host.snapshotProblem = Optional.of(String.valueOf(e.getMessage()));
            log.accept(
                    "Snapshots, backups and state transfers of this state will fail, because "
                            + e.getMessage());
        }
        if (!isSampling) {
            samples.clear();
        }
        long nanos = System.nanoTime() - startNanos;
        spentNanos += nanos;
        long intervalMillis = TimeUnit.NANOSECONDS.toMillis(INTERVAL_PER_SAMPLE_TIME * nanos);
        nextSampleAtMillis = host.timeMillis + Math.max(MIN_INTERVAL_MILLIS, intervalMillis);
    }

    private boolean areSamplesUnchanged() throws IOException {
        for (var sample : samples) {
            if (!sample.text.equals(sample.machine.save())) {
                hasSeenMutation = true;
                log.accept(
                        ("the state machine %s is mutable: save() of an earlier state has changed."
                             + " apply() must return a new state, and modify nothing that the old"
                             + " one references. Until then, each snapshot pauses this server. See"
                             + " \"Correcting a state machine\" in the manual.")
                                .formatted(sample.machine.name()));
                return false;
            }
        }
        return true;
    }

    /// Returns false if the state has become too large to sample.
    private boolean resample(boolean checksRoundTrip) throws IOException {
        samples.clear();
        long totalChars = 0;
        for (var machine : current()) {
            samples.add(new Sample(machine, machine.save()));
            totalChars += samples.getLast().text.length();
            if (totalChars > MAX_SAMPLED_CHARS) {
                return false;
            }
            if (checksRoundTrip) {
                machine.verifyRoundTrip();
            }
        }
        return true;
    }

    /// Returns the machines in the host's state.
    List<Machine> current() {
        return host.host.stateRecord().map(MachineFinder::findIn).orElse(List.of());
    }

    /// Returns the machine in a host's state, if that is a service's.
    public static Optional<MachineAdapter> serviceIn(Host host) {
        if (MachineLoader.versionsOf(host.getClass()).isEmpty()) {
            return Optional.empty();
        }
        var machines = MachineFinder.findIn(host.stateRecord().orElseThrow());
        return machines.stream().findFirst().map(it -> (MachineAdapter) it.value());
    }

    /// Returns whether a host has passed an upgrade entry, whose machine this process has.
    public static boolean isUpgraded(Host host) {
        return serviceIn(host).filter(it -> MachineVersions.isUpgraded(it.state())).isPresent();
    }

    /// Returns the digest of the host's machine, if this process lacks that.
    static Optional<String> findMissing(Host host) {
        return serviceIn(host).flatMap(it -> MachineVersions.missingMachineOf(it.state()));
    }

    /// Stops a server that has reached an upgrade to a machine that it lacks. Call it after a
    /// turn's steps, and before they are journaled.
    public void stopIfMissing() {
        long index = host.host.replicaView().map(it -> it.appliedIndex().orElse(0)).orElse(0L);
        if (index == checkedIndex) {
            return;
        }
        checkedIndex = index;
        var missing = findMissing(host.host);
        if (missing.isPresent()) {
            throw new HostStoppedException(
                    "the cluster has been upgraded to the state machine %s, which this jar lacks, so the server has stopped before that entry. Start it with the jar that has both machines."
                            .formatted(missing.get()));
        }
    }

    /// Returns whether later steps may change what the host's machines save.
    public boolean mayChange() {
        return mayChange(current());
    }

    /// Returns whether later steps may change what these machines save.
    boolean mayChange(List<Machine> machines) {
        return hasSeenMutation || !machines.stream().allMatch(Machine::isProvablyImmutable);
    }

    /// Checks the machines in an outgoing message.
    void onEncoded(Object message, byte[] bytes) {
        var machines = MachineFinder.findIn(message);
        if (machines.isEmpty()) {
            return;
        }
        try {
            var _ =
                    LargeStack.call(() -> {
                        for (var machine : machines) {
                            machine.verifyRoundTrip();
                        }
                        return true;
                    });
        } catch (IOException e) {
            boolean canWithhold = host.setup().code().toleratesLoss();
            if (canWithhold) {
                hasWithheld = true;
                withheldMessages.add(bytes);
            }
            log.accept(
                    "%s %s, because %s"
                            .formatted(
                                    message.getClass().getSimpleName(),
                                    canWithhold ? "is not sent" : "transfers a wrong state",
                                    e.getMessage()));
        }
    }

    /// Returns the bytes to queue for a peer. A withheld message becomes an empty one, which the
    /// peer discards. It keeps its sequence number, so corrected code can replay the journal.
    byte[] bytesToQueue(Host.Sent sent) {
        return hasWithheld && withheldMessages.contains(sent.message())
                ? new byte[0]
                : sent.message();
    }
}

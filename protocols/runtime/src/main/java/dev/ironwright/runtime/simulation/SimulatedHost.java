package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.HostLoop;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.HostStoppedException;
import dev.ironwright.runtime.JournalCheck;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.StepLog;
import dev.ironwright.runtime.Transport;
import dev.ironwright.runtime.disk.DiskJournal;
import dev.ironwright.runtime.disk.Journal;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs the production host loop and journal on a simulated disk, network and clock.
final class SimulatedHost implements SimulatedNetwork.Node, Transport {

    private static final long DOWNTIME_MILLIS = 100;

    private static final long SNAPSHOT_THRESHOLD_BYTES = 2000;

    final SimulatedClock clock;
    ServerEnvironment environment = ServerEnvironment.NONE;
    boolean batchesPackets = true;

    private final HostSetup setup;
    private final EventScheduler scheduler;
    private final SimulatedNetwork network;
    private final Counters counters = new Counters();
    private final LoopOptions options;
    private final Flaw injectedFlaw;
    private final Optional<Path> stepLogFolder;
    private SimulatedDisk disk;
    private @Nullable RecoveryFaultInjector recoveryFaultInjector;

    /// The host's own disk while it runs on a disk of another cluster; otherwise null.
    private @Nullable SimulatedDisk ownDisk;

    private @Nullable HostLoop loop;
    private Transport.@Nullable Listener listener;
    private boolean isPoweredOff;
    private @Nullable StepLog stepLog;
    private long nextTurnAtMillis = Long.MAX_VALUE;
    private long pausedUntilMillis;
    private long lastHostMillis;
    private long incarnation;

    /// Incremented on each start and crash, to cancel the tasks of the previous process.
    private int processGeneration;

    SimulatedHost(
            HostSetup setup,
            EventScheduler scheduler,
            SimulatedNetwork network,
            Flaw injectedFlaw,
            LoopOptions options,
            Optional<Path> stepLogFolder) {
        this.setup = setup;
        clock = new SimulatedClock(setup.code(), scheduler);
        this.scheduler = scheduler;
        this.network = network;
        this.options = options;
        this.injectedFlaw = injectedFlaw;
        this.stepLogFolder = stepLogFolder;
        disk = new SimulatedDisk(injectedFlaw != Flaw.DISKS_THAT_LIE);
    }

    @Override
    public HostName name() {
        return setup.self();
    }

    @Override
    public boolean isUp() {
        return loop != null;
    }

    /// Returns the loop of the running host.
    HostLoop loop() {
        if (loop == null) {
            throw new IllegalStateException("cannot access the crashed server " + name());
        }
        return loop;
    }

    Counters counters() {
        return counters;
    }

    /// Starts the process, unless it is running or the server is powered off.
    void start() {
        if (isUp() || isPoweredOff) {
            return;
        }
        environment.enter();
        processGeneration++;
        try {
            var openedLoop = HostLoop.open(setup, options, openJournal(disk), this, counters);
            lastHostMillis = openedLoop.time();
            attachStepLog(openedLoop);
            loop = openedLoop;
            listener = environment.onStarted(openedLoop, this, counters);
            scheduleTurnAt(scheduler.nowMillis());
        } catch (SimulatedCrash _) {
            crash();
        } catch (IOException e) {
            handleStop(e);
        }
    }

    /// Lets this server know a peer without a handshake. Both must be new, and up.
    void meet(SimulatedHost peer) {
        loop().formation().meet(peer.name(), peer.incarnation);
    }

    private void attachStepLog(HostLoop openedLoop) throws IOException {
        if (stepLogFolder.isPresent()) {
            closeStepLog();
            stepLog = StepLog.open(stepLogFolder.get(), setup.code().protocol(), name());
            openedLoop.watch(stepLog);
        }
    }

    void closeStepLog() {
        if (stepLog != null) {
            stepLog.close();
        }
    }

    private Journal openJournal(SimulatedDisk journalDisk) throws IOException {
        var journal =
                DiskJournal.open(
                        journalDisk,
                        setup.identity(),
                        scheduler.random,
                        SNAPSHOT_THRESHOLD_BYTES,
                        this::runInBackground);
        incarnation = journal.incarnation();
        return injectedFlaw == Flaw.LATE_WRITES ? new DelayedWriteJournal(journal) : journal;
    }

    /// Schedules a simulated background disk write after a random delay, which is usually
    /// short.
    private void runInBackground(Runnable task) {
        scheduleUnlessCrashed(
                scheduler.random.nextLong(scheduler.occursWithChance(100) ? 50 : 2), task);
    }

    private void scheduleUnlessCrashed(long delayMillis, Runnable task) {
        int scheduledGeneration = processGeneration;
        scheduler.scheduleAfter(
                delayMillis,
                () -> {
                    if (processGeneration == scheduledGeneration) {
                        environment.enter();
                        try {
                            task.run();
                        } catch (SimulatedCrash _) {
                            crash();
                        }
                    }
                });
    }

    private void scheduleTurnAt(long turnAtMillis) {
        if (turnAtMillis < nextTurnAtMillis) {
            nextTurnAtMillis = turnAtMillis;
            scheduleUnlessCrashed(
                    turnAtMillis - scheduler.nowMillis(),
                    () -> {
                        if (nextTurnAtMillis == turnAtMillis) {
                            runTurn();
                        }
                    });
        }
    }

    private void runTurn() {
        nextTurnAtMillis = Long.MAX_VALUE;
        if (scheduler.nowMillis() < pausedUntilMillis) {
            scheduleTurnAt(pausedUntilMillis);
            return;
        }
        try {
            long delayMillis = loop().turn(clock.nowMillis());
            checkHostClock();
            environment.afterTurn();
            if (ownDisk != null && loop().formation().isOutnumbered()) {
                restartOnDisk(ownDisk);
                ownDisk = null;
                return;
            }
            scheduleTurnAt(scheduler.nowMillis() + Math.max(1, delayMillis));
        } catch (HostStoppedException e) {
            handleStop(e);
        }
    }

    private void checkHostClock() {
        long hostMillis = loop().time();
        if (hostMillis < lastHostMillis) {
            throw new AssertionError("the clock of %s ran backwards".formatted(name()));
        }
        // A host whose clock was never set jumps by decades, but only to the true time.
        long jumpMillis = hostMillis - Math.max(lastHostMillis, clock.trueMillis());
        if (lastHostMillis > 0 && jumpMillis > SimulatedClock.DECADE_MILLIS / 2) {
            throw new AssertionError("a system clock that is years ahead was adopted by " + name());
        }
        lastHostMillis = hostMillis;
    }

    /// Restarts a host that was stopped by an injected fault, or that may stop. Any other error
    /// fails the simulation.
    private void handleStop(Exception e) {

        if (isInjectedFault(e)) {
            crash();
        } else if (environment.mayStop()) {
            loop = null; // Its last turn is half done, so no recovery could match its state.
            crash();
        } else {
            throw new AssertionError(
                    "%s stopped unexpectedly: %s".formatted(name(), e.getMessage()), e);
        }
    }

    /// Returns whether an injected fault caused the error: a full disk, or a crash during a
    /// background write.
    private static boolean isInjectedFault(Throwable e) {
        return e instanceof SimulatedCrash
                || e instanceof SimulatedDisk.FullException
                || (e.getCause() != null && isInjectedFault(e.getCause()));
    }

    /// Delays the host's turns without ending its process, as a long garbage collection does.
    void pause(long millis) {
        pausedUntilMillis = scheduler.nowMillis() + millis;
    }

    /// Crashes the process, either now or during one of its next disk operations.
    void crashSoon() {
        if (scheduler.random.nextBoolean()) {
            disk.crashAfterOperations(scheduler.random.nextInt(20));
        } else if (isUp()) {
            crash();
        }
    }

    void setRecoveryFaultInjector(RecoveryFaultInjector injector) {
        recoveryFaultInjector = injector;
    }

    /// Restarts on a copy of another host's disk, and on its own once it has stopped serving.
    void restartWithDiskOf(SimulatedHost otherHost) {
        ownDisk = disk.copy();
        restartOnDisk(otherHost.disk.copy());
    }

    boolean hasForeignDisk() {
        return ownDisk != null;
    }

    private void restartOnDisk(SimulatedDisk newDisk) {
        loop = null;
        disk = newDisk;
        crash();
    }

    /// Crashes the process, and keeps the server down until [#powerOn]. Returns its disk.
    SimulatedDisk powerOff() {
        isPoweredOff = true;
        if (isUp()) {
            crash();
        }
        return disk;
    }

    void powerOn(SimulatedDisk mountedDisk) {
        assert isPoweredOff : "a running process would keep its disk";
        isPoweredOff = false;
        disk = mountedDisk;
        start();
    }

    void fillDisk() {
        disk.fillAfterWrites(scheduler.random.nextInt(20));
    }

    /// Cancels any scheduled disk faults.
    void cancelDiskFaults() {
        disk.cancelFaults();
    }

    void crash() {
        var crashedLoop = loop;
        loop = null;
        processGeneration++;
        nextTurnAtMillis = Long.MAX_VALUE;
        disk = disk.copyAfterCrash(scheduler.random);
        if (crashedLoop != null) {
            checkRecovery(crashedLoop);
        }
        network.disconnectAll(name());
        scheduler.scheduleAfterRandomDelay(DOWNTIME_MILLIS, this::start);
    }

    /// Checks that recovering from the disk restores the state that the host had before the
    /// crash, apart from changes that had not yet been written.
    private void checkRecovery(HostLoop crashedLoop) {
        environment.enter();
        try {
            if (!JournalCheck.isWhole(crashedLoop, setup, () -> openJournal(disk.copy()))) {
                throw new AssertionError("crash recovery did not restore the state of " + name());
            }
        } catch (IOException e) {
            throw new AssertionError(
                    "%s failed to recover: %s".formatted(name(), e.getMessage()), e);
        }
    }

    @Override
    public void connected(HostName peer) {
        deliver(it -> it.connected(peer));
    }

    @Override
    public void disconnected(HostName peer) {
        // A turn draws a random delay, which would change the executions of other protocols' seeds.
        if (setup.code().resetsConnections()) {
            deliver(it -> it.disconnected(peer));
        }
    }

    @Override
    public void received(HostName source, byte[] frame) {
        deliver(it -> it.received(source, frame));
    }

    private void deliver(Consumer<Transport.Listener> event) {
        assert isUp() : "the network delivers only to running servers";
        environment.enter();
        event.accept(Objects.requireNonNull(listener));
        scheduleTurnAt(scheduler.nowMillis() + scheduler.random.nextLong(2));
    }

    @Override
    public void send(HostName recipient, byte[] frame) {
        if (recoveryFaultInjector != null) {
            recoveryFaultInjector.maybeCheckRecovery(setup, disk, this);
        }
        network.send(name(), recipient, frame);
    }

    @Override
    public boolean isConnected(HostName client) {
        return network.canReach(name(), client);
    }

    @Override
    public int maxBatchBytes() {
        return batchesPackets ? Transport.super.maxBatchBytes() : 0;
    }

    @Override
    public void flush() {}

    @Override
    public void wake() {
        scheduleTurnAt(scheduler.nowMillis());
    }

    long diskBytes() {
        return disk.totalBytes();
    }
}

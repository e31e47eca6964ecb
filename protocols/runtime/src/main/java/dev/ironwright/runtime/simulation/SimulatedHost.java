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
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs the production host loop and journal on a simulated disk, network and clock.
final class SimulatedHost implements SimulatedNetwork.Port, Transport {

    private static final long DOWNTIME_MILLIS = 100;
    private static final long DECADE = Duration.ofDays(3650).toMillis();
    private static final long SNAPSHOT_BYTES = 2000;

    private final HostSetup setup;
    private final Schedule schedule;
    private final SimulatedNetwork network;
    private final Counters counters = new Counters();
    private final LoopOptions options;
    private final Flaw flaw;
    private final Optional<Path> folder;
    private SimulatedDisk disk;
    private @Nullable RecoveryFaults recoveryFaults;

    /// The host's own disk while it runs on a disk of another cluster; otherwise null.
    private @Nullable SimulatedDisk ownDisk;

    private @Nullable HostLoop loop;
    private @Nullable StepLog log;
    private long nextTurn = Long.MAX_VALUE;
    private long clock = 1_800_000_000_000L;
    private boolean isDecadeAhead;
    private long lastHostTime;

    /// Incremented on each start and crash, to cancel the tasks of the previous process.
    private int generation;

    SimulatedHost(
            HostSetup setup,
            Schedule schedule,
            SimulatedNetwork network,
            Flaw flaw,
            LoopOptions options,
            Optional<Path> folder) {
        this.setup = setup;
        this.schedule = schedule;
        this.network = network;
        this.options = options;
        this.flaw = flaw;
        this.folder = folder;
        disk = new SimulatedDisk(flaw != Flaw.DISKS_THAT_LIE);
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

    /// Starts the process.
    void start() {
        generation++;
        try {
            var openedLoop = HostLoop.open(setup, options, journal(disk), this, counters);
            lastHostTime = openedLoop.time();
            watch(openedLoop);
            loop = openedLoop;
            turnAt(schedule.now());
        } catch (Crash _) {
            crash();
        } catch (IOException e) {
            handleStop(e);
        }
    }

    private void watch(HostLoop openedLoop) throws IOException {
        if (folder.isPresent()) {
            closeLog();
            log = StepLog.open(folder.get(), setup.code().protocol(), name());
            openedLoop.watch(log);
        }
    }

    void closeLog() {
        if (log != null) {
            log.close();
        }
    }

    private Journal journal(SimulatedDisk journalDisk) throws IOException {
        var journal =
                DiskJournal.open(
                        journalDisk,
                        setup.identity(),
                        schedule.random,
                        SNAPSHOT_BYTES,
                        this::inBackground);
        return flaw == Flaw.LATE_WRITES ? new LateJournal(journal) : journal;
    }

    /// Schedules a simulated background disk write after a random delay, which is usually
    /// short.
    private void inBackground(Runnable task) {
        scheduleUnlessCrashed(schedule.random.nextLong(schedule.chance(100) ? 50 : 2), task);
    }

    private void scheduleUnlessCrashed(long delay, Runnable task) {
        int scheduledGeneration = generation;
        schedule.after(
                delay,
                () -> {
                    if (generation == scheduledGeneration) {
                        try {
                            task.run();
                        } catch (Crash _) {
                            crash();
                        }
                    }
                });
    }

    private void turnAt(long time) {
        if (time < nextTurn) {
            nextTurn = time;
            scheduleUnlessCrashed(
                    time - schedule.now(),
                    () -> {
                        if (nextTurn == time) {
                            turn();
                        }
                    });
        }
    }

    private void turn() {
        nextTurn = Long.MAX_VALUE;
        try {
            long delay = loop().turn(clock + schedule.now() + (isDecadeAhead ? DECADE : 0));
            checkTime();
            turnAt(schedule.now() + Math.max(1, delay));
        } catch (HostStoppedException e) {
            handleStop(e);
        }
    }

    private void checkTime() {
        long time = loop().time();
        if (time < lastHostTime) {
            throw new AssertionError("the clock of %s ran backwards".formatted(name()));
        }
        if (lastHostTime > 0 && time - lastHostTime > DECADE / 2) {
            throw new AssertionError("a system clock that is years ahead was adopted by " + name());
        }
        lastHostTime = time;
    }

    /// Restarts a host that was stopped by an injected fault. Any other error fails the
    /// simulation.
    private void handleStop(Exception e) {
        if (ownDisk != null && String.valueOf(e.getMessage()).contains("another cluster")) {
            restartOn(ownDisk);
            ownDisk = null;
            return;
        }
        if (!isExpected(e)) {
            throw new AssertionError(
                    "%s stopped unexpectedly: %s".formatted(name(), e.getMessage()), e);
        }
        crash();
    }

    /// Returns whether an injected fault caused the error: a full disk, or a crash during a
    /// background write.
    private static boolean isExpected(Throwable e) {
        return e instanceof Crash
                || SimulatedDisk.FULL.equals(e.getMessage())
                || (e.getCause() != null && isExpected(e.getCause()));
    }

    /// Moves the host's system clock by a random amount.
    void jumpClock() {
        clock += schedule.random.nextLong(-3_600_000, 3_600_000);
        isDecadeAhead = clock % 8 == 0;
    }

    /// Crashes the process, either now or during one of its next disk operations.
    void crashSoon() {
        if (schedule.random.nextBoolean()) {
            disk.crashAfter(schedule.random.nextInt(20));
        } else if (isUp()) {
            crash();
        }
    }

    void inject(RecoveryFaults faults) {
        recoveryFaults = faults;
    }

    /// Restarts on a copy of another host's disk, and on its own once that has stopped it.
    void useDiskOf(SimulatedHost other) {
        ownDisk = disk.copy();
        restartOn(other.disk.copy());
    }

    boolean hasForeignDisk() {
        return ownDisk != null;
    }

    private void restartOn(SimulatedDisk newDisk) {
        loop = null;
        disk = newDisk;
        crash();
    }

    void fillDisk() {
        disk.fullAfter(schedule.random.nextInt(20));
    }

    /// Cancels any scheduled disk faults.
    void heal() {
        disk.heal();
    }

    private void crash() {
        var crashedLoop = loop;
        loop = null;
        generation++;
        nextTurn = Long.MAX_VALUE;
        disk = disk.afterCrash(schedule.random);
        if (crashedLoop != null) {
            checkRecovery(crashedLoop);
        }
        network.disconnectAll(name());
        schedule.afterRandomDelay(DOWNTIME_MILLIS, this::start);
    }

    /// Checks that recovering from the disk restores the state that the host had before the
    /// crash, apart from changes that had not yet been written.
    private void checkRecovery(HostLoop crashedLoop) {
        try {
            if (!JournalCheck.isWhole(crashedLoop, setup, () -> journal(disk.copy()))) {
                throw new AssertionError("crash recovery did not restore the state of " + name());
            }
        } catch (IOException e) {
            throw new AssertionError(
                    "%s failed to recover: %s".formatted(name(), e.getMessage()), e);
        }
    }

    @Override
    public void connected(HostName peer) {
        deliver(running -> running.connected(peer));
    }

    @Override
    public void received(HostName source, byte[] frame) {
        deliver(running -> running.received(source, frame));
    }

    private void deliver(Consumer<HostLoop> event) {
        event.accept(loop());
        turnAt(schedule.now() + schedule.random.nextLong(2));
    }

    @Override
    public void send(HostName to, byte[] frame) {
        if (recoveryFaults != null) {
            recoveryFaults.inject(setup, disk, this);
        }
        network.send(name(), to, frame);
    }

    @Override
    public boolean isConnected(HostName client) {
        return network.canReach(name(), client);
    }

    @Override
    public void flush() {}

    @Override
    public void wake() {
        turnAt(schedule.now());
    }

    long diskBytes() {
        return disk.size();
    }
}

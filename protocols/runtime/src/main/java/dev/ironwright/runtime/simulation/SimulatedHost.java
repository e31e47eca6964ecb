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

    private static final long DOWN = 100;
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

    /// Its own disk, while it runs on that of another cluster.
    private @Nullable SimulatedDisk ownDisk;

    private @Nullable HostLoop loop;
    private @Nullable StepLog log;
    private long nextTurn = Long.MAX_VALUE;
    private long clock = 1_800_000_000_000L;
    private boolean wrongDecade;
    private long latest;

    /// Another number for each process.
    private int life;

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

    /// The host as it runs now.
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
        life++;
        try {
            var opened = HostLoop.open(setup, options, journal(disk), this, counters);
            latest = opened.time();
            watch(opened);
            loop = opened;
            turnAt(schedule.now());
        } catch (Crash _) {
            crash();
        } catch (IOException e) {
            stopped(e);
        }
    }

    private void watch(HostLoop opened) throws IOException {
        if (folder.isPresent()) {
            closeLog();
            log = StepLog.open(folder.get(), setup.code().protocol(), name());
            opened.watch(log);
        }
    }

    void closeLog() {
        if (log != null) {
            log.close();
        }
    }

    private Journal journal(SimulatedDisk on) throws IOException {
        var journal =
                DiskJournal.open(
                        on, setup.identity(), schedule.random, SNAPSHOT_BYTES, this::inBackground);
        return flaw == Flaw.LATE_WRITES ? new LateJournal(journal) : journal;
    }

    /// Mostly the disk is quick.
    private void inBackground(Runnable task) {
        whileAlive(schedule.random.nextLong(schedule.chance(100) ? 50 : 2), task);
    }

    private void whileAlive(long delay, Runnable task) {
        int now = life;
        schedule.after(
                delay,
                () -> {
                    if (life == now) {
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
            whileAlive(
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
            long delay = loop().turn(clock + schedule.now() + (wrongDecade ? DECADE : 0));
            checkTime();
            turnAt(schedule.now() + Math.max(1, delay));
        } catch (HostStoppedException e) {
            stopped(e);
        }
    }

    private void checkTime() {
        long time = loop().time();
        if (time < latest) {
            throw new AssertionError("the clock of %s ran backwards".formatted(name()));
        }
        if (latest > 0 && time - latest > DECADE / 2) {
            throw new AssertionError("a system clock that is years ahead was adopted by " + name());
        }
        latest = time;
    }

    /// A full disk may stop a host, which then finds room again. Nothing else may.
    private void stopped(Exception e) {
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

    /// The disk was full, or the thread that writes snapshots was killed.
    private static boolean isExpected(Throwable e) {
        return e instanceof Crash
                || SimulatedDisk.FULL.equals(e.getMessage())
                || (e.getCause() != null && isExpected(e.getCause()));
    }

    /// The clock of its system is set.
    void jump() {
        clock += schedule.random.nextLong(-3_600_000, 3_600_000);
        wrongDecade = clock % 8 == 0;
    }

    /// The process dies at one of the next times that it uses its disk, or now.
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

    private void restartOn(SimulatedDisk another) {
        loop = null;
        disk = another;
        crash();
    }

    void fillDisk() {
        disk.fullAfter(schedule.random.nextInt(20));
    }

    /// Nothing more goes wrong.
    void heal() {
        disk.heal();
    }

    private void crash() {
        var before = loop;
        loop = null;
        life++;
        nextTurn = Long.MAX_VALUE;
        disk = disk.afterCrash(schedule.random);
        if (before != null) {
            checkDisk(before);
        }
        network.down(name());
        schedule.around(DOWN, this::start);
    }

    /// What the disk tells is what the host was, but for changes that it had not written.
    private void checkDisk(HostLoop before) {
        try {
            if (!JournalCheck.isWhole(before, setup, () -> journal(disk.copy()))) {
                throw new AssertionError("crash recovery did not restore the state of " + name());
            }
        } catch (IOException e) {
            throw new AssertionError(
                    "%s failed to recover: %s".formatted(name(), e.getMessage()), e);
        }
    }

    @Override
    public void connected(HostName peer) {
        whileUp(there -> there.connected(peer));
    }

    @Override
    public void received(HostName source, byte[] frame) {
        whileUp(there -> there.received(source, frame));
    }

    private void whileUp(Consumer<HostLoop> event) {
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

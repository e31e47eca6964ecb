package protocol;

import dev.ironwright.explorer.Step;
import dev.ironwright.junit.Driver;
import dev.ironwright.protocols.*;
import java.util.*;
import protocol.Replication.*;
import server.*;

/// Performs the model's steps on the servers, and translates between their messages.
final class ServerDriver implements Driver {
    private static final HostId PRIMARY = HostId.of(Primary.class, 0);
    private final Map<HostId, BackupServer> backups = new HashMap<>();
    private final Map<HostId, Disk> disks = new HashMap<>();
    private final List<Packet<?>> sent = new ArrayList<>();
    private final PrimaryServer primary;

    ServerDriver(Bounds bounds) {
        primary = new PrimaryServer(bounds.backups(), (to, append) -> sent.add(new Packet<>(PRIMARY,
                HostId.of(Backup.class, to), new Store(append.sequence() - 1, append.payload()))));
        HostId.all(Backup.class, bounds.backups()).forEach(this::startBackup);
    }

    private void startBackup(HostId host) {
        backups.put(host, new BackupServer(disks.computeIfAbsent(host, _ -> new Disk()),
                ack -> sent.add(new Packet<>(host, PRIMARY, new Stored(ack.sequence())))));
    }

    @Override public void perform(HostId host, Action<?> action) {
        primary.write(((Submit) action).request());
    }

    @Override public void deliver(Packet<?> packet) {
        switch (packet.message()) {
            case Store(int index, String request) ->
                    backups.get(packet.destination()).onAppend(new Append(index + 1, request));
            case Stored(int length) -> primary.onAck(packet.source().index(), new Ack(length));
            default -> throw new IllegalArgumentException("unknown message in " + packet);
        }
    }

    /// Drops and duplicates need no code, because packets arrive only through `deliver`.
    @Override public void inject(Step step) {
        if (step instanceof Step.Crash(var host)) disks.get(host).losePower();
        if (step instanceof Step.Restart(var host)) startBackup(host);
    }

    @Override public Map<String, ?> observe(HostId host) {
        return host.equals(PRIMARY)
                ? Map.of("log", primary.entries(), "committed", primary.commitSequence())
                : Map.of("log", disks.get(host).read());
    }

    @Override public Optional<List<Packet<?>>> takeSent() {
        var packets = List.copyOf(sent);
        sent.clear();
        return Optional.of(packets);
    }
}

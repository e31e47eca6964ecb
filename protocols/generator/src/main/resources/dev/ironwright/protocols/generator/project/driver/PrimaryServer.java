package server;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Orders writes and replicates them to the backups.
public final class PrimaryServer {

    /// Sends entries to the backups. Entries may be lost, duplicated or reordered.
    public interface Transport {
        void send(int backup, Append append);
    }

    private final Transport transport;
    private final List<String> entries = new ArrayList<>();
    private final int[] acknowledged;
    private int commitSequence;

    public PrimaryServer(int backupCount, Transport transport) {
        this.transport = transport;
        acknowledged = new int[backupCount];
    }

    public void write(String payload) {
        entries.add(payload);
        for (int backup = 0; backup < acknowledged.length; backup++) {
            transport.send(backup, new Append(entries.size(), payload));
        }
    }

    public void onAck(int backup, Ack ack) {
        acknowledged[backup] = Math.max(acknowledged[backup], ack.sequence());
        commitSequence = Arrays.stream(acknowledged).min().orElseThrow();
    }

    public List<String> entries() {
        return List.copyOf(entries);
    }

    public int commitSequence() {
        return commitSequence;
    }
}

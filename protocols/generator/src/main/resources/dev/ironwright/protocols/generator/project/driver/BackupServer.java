package server;

/// Stores the primary's entries in order.
public final class BackupServer {

    /// Sends acknowledgements to the primary. They may be lost, duplicated or reordered.
    public interface Transport {
        void send(Ack ack);
    }

    private final Disk disk;
    private final Transport transport;
    private int lastSequence;

    /// Starts a backup, which recovers from the disk.
    public BackupServer(Disk disk, Transport transport) {
        this.disk = disk;
        this.transport = transport;
        lastSequence = disk.read().size();
    }

    public void onAppend(Append append) {
        if (append.sequence() != lastSequence + 1) {
            return;
        }
        disk.append(append.payload());
        disk.sync();
        lastSequence = append.sequence();
        transport.send(new Ack(lastSequence));
    }
}

package server;

import java.util.ArrayList;
import java.util.List;

/// An append-only file in memory. Only synced entries survive a power failure.
public final class Disk {

    private final List<String> entries = new ArrayList<>();
    private int syncedCount;

    public void append(String entry) {
        entries.add(entry);
    }

    public void sync() {
        syncedCount = entries.size();
    }

    public void losePower() {
        entries.subList(syncedCount, entries.size()).clear();
    }

    public List<String> read() {
        return List.copyOf(entries);
    }
}

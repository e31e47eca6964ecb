package dev.ironwright.runtime;

/// What a host remembers of a server, also after a restart. Of itself it remembers what it sent itself.
final class Peer {

    final HostName name;

    /// The server's place in the list of all.
    final int index;

    final Outbox outbox = new Outbox();

    /// Who the server was when they first met, or 0.
    long incarnation;

    /// The number of the last message that came from it.
    long received;

    /// The number of the last message that it has on disk.
    long acknowledged;

    /// Whether its last hello came from another cluster. Not stored.
    boolean foreign;

    Peer(HostName name, int index) {
        this.name = name;
        this.index = index;
    }

    /// Another takes its place, and knows nothing.
    void replaceBy(long another) {
        incarnation = another;
        received = 0;
        acknowledged = 0;
        outbox.renumber();
    }
}

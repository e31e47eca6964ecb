package dev.ironwright.runtime;

/// Carries frames to other hosts. What it cannot carry it loses.
///
/// A frame from or to a client is one message of the protocol, as it is. Those between servers are
/// made and read by [HostLoop].
///
/// Called by the thread of the host's loop only unless it says otherwise, and never blocks.
public interface Transport {

    /// Sends a frame, or loses it when there is no connection.
    void send(HostName to, byte[] frame);

    /// Lets go what was sent since the last call.
    void flush();

    /// True when frames may be lost, and overtake each other, though their connection lasts.
    default boolean losesFrames() {
        return false;
    }

    /// Gives the host a turn soon, since something is on disk now. For all threads.
    void wake();

    /// False when a client has said that it waits for nothing from here.
    default boolean isAwaitedBy(HostName client) {
        return true;
    }

    /// Returns false if the client has no connection, so that its session may expire.
    default boolean isConnected(HostName client) {
        return true;
    }

    /// Hears from a transport, on the thread of the host's loop.
    interface Listener {

        /// There is a new connection to this server, whoever began it. Frames of the one before may
        /// be lost, and none of them is received from now on. Clients need not be told of.
        void connected(HostName peer);

        /// A frame came from this host. The name is true: the transport has checked it.
        void received(HostName source, byte[] frame);
    }
}

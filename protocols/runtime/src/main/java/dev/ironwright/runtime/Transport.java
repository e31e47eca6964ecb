package dev.ironwright.runtime;

/// Best-effort, non-blocking delivery of frames between hosts.
///
/// Frames between servers are encoded by [HostLoop]; a client's frame holds one message. Except
/// for [#wake], methods are called only on the host loop's thread.
public interface Transport {

    /// Queues a frame, or drops it if there is no connection.
    void send(HostName destination, byte[] frame);

    /// Transmits the queued frames.
    void flush();

    /// Returns true if frames can be lost or reordered while a connection is open.
    default boolean losesFrames() {
        return false;
    }

    /// Returns the size up to which several messages to a server share a frame.
    default int maxBatchBytes() {
        return 1 << 16;
    }

    /// Schedules a turn of the host loop after a journal write completes. Thread-safe.
    void wake();

    /// Returns false if replies to this client can be dropped because it does not need them.
    default boolean isAwaitedBy(HostName client) {
        return true;
    }

    /// Returns true if a reply to this client is still waiting to be transmitted.
    default boolean hasQueuedReply(HostName client) {
        return false;
    }

    /// Returns false if the client has no connection, so that its session may expire.
    default boolean isConnected(HostName client) {
        return true;
    }

    /// Receives a transport's connection events and frames, on the host loop's thread.
    interface Listener {

        /// Called for each new connection to a server. No frames from the previous connection
        /// are delivered afterwards. Client connections need not be reported.
        void connected(HostName peer);

        /// Called after the last frame of a connection to a server that has closed, unless a new
        /// connection has already replaced it.
        default void disconnected(HostName peer) {}

        /// Handles a frame whose source the transport has verified.
        void received(HostName sender, byte[] frame);
    }
}

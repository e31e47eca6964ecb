package dev.ironwright.runtime.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ReplicaView;
import dev.ironwright.runtime.internal.machine.MachineBinding;
import dev.ironwright.runtime.internal.net.ConnectionRegistry;

import java.nio.ByteBuffer;
import java.util.Optional;

/// Lets IronRSL's followers replace a leader that is about to stop, without waiting for a timeout.
///
/// It uses only steps of the model. A follower suspects its leader once a request has waited for two
/// timeouts, and safety holds for any clock. Each follower therefore receives a request that the
/// leader does not, and the clock of its steps jumps forward twice.
public final class LeadershipTransfer {
    /// Differs from the first byte of all other frames between servers.
    private static final byte FRAME_TYPE = 125;

    private static final int FRAME_BYTES = 1 + Long.BYTES;

    /// Longer than a view timeout.
    private static final long JUMP_MILLIS = 60_000;

    /// Counts as a client that only starts elections. No connection can reserve this index.
    private static final HostName CLIENT =
            new HostName(ConnectionRegistry.CLIENT_ROLE, Integer.MAX_VALUE);

    private final DurableHost host;

    /// The number of the request that a leader has asked for, or 0.
    private long dueNumber;

    public LeadershipTransfer(DurableHost host) {
        this.host = host;
    }

    /// Returns the frame that asks a follower to replace this leader, if it is one that can ask.
    public Optional<byte[]> resignation() {
        if (host.host.replicaView().filter(ReplicaView::isLeader).isEmpty()
                || !OperatorRequests.areSupportedBy(host.setup())) {
            return Optional.empty();
        }
        long number = OperatorRequests.newestNumber(host, CLIENT) + 1;
        return Optional.of(
                ByteBuffer.allocate(FRAME_BYTES).put(FRAME_TYPE).putLong(number).array());
    }

    /// Consumes a peer's frame if it is a resignation, and returns whether it was.
    ///
    /// @param isAccepted whether the peer has passed the handshake
    public boolean receive(byte[] frame, boolean isAccepted) {
        if (frame.length != FRAME_BYTES || frame[0] != FRAME_TYPE) {
            return false;
        }
        if (isAccepted) {
            dueNumber = ByteBuffer.wrap(frame).getLong(1);
        }
        return true;
    }

    /// Suspects a leader that has resigned. Call it in each turn in which the host may take steps.
    public void suspectIfDue() {
        long number = dueNumber;
        dueNumber = 0;
        // A late frame must not depose the next leader.
        if (number == 0 || number <= OperatorRequests.newestNumber(host, CLIENT)) {
            return;
        }
        var request = MachineBinding.NO_OP.getBytes(UTF_8);
        var _ =
                host.receive(
                        CLIENT, OperatorRequests.encode(host.setup(), CLIENT, number, request));
        for (int timeout = 0; timeout < 2; timeout++) {
            var clock = host.time.clock();
            host.time.update(clock.withOffset(clock.offsetMillis() + JUMP_MILLIS));
            var _ = host.runActionRound();
        }
    }
}

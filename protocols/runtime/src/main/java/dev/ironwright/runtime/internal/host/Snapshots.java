package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.internal.io.LargeStack;
import dev.ironwright.runtime.internal.machine.FieldComparison;
import dev.ironwright.runtime.internal.machine.Machine;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Encodes and decodes snapshots, including those of deeply nested states.
public final class Snapshots {

    /// A captured state, which any thread may encode while the host continues.
    public interface Captured {

        /// Returns the verified snapshot.
        ///
        /// @throws IOException if the encoding would not restore the captured state
        byte[] encode() throws IOException;
    }

    private Snapshots() {}

    /// Captures the state, on the host's thread. If later steps could change a state machine in
    /// it, this also encodes and verifies it, so that the snapshot includes none of them.
    public static Captured captureVerified(DurableHost host) {
        var snapshot = HostSnapshot.capture(host);
        var state = host.host.stateRecord();
        var machines = host.machines.current();
        Captured captured =
                () -> {
                    try {
                        var encodedState = encodeAndVerify(snapshot, host.setup(), state, machines);
                        host.snapshotProblem = Optional.empty();
                        return encodedState;
                    } catch (IOException e) {
                        host.snapshotProblem = Optional.of(String.valueOf(e.getMessage()));
                        throw e;
                    }
                };
        if (!host.machines.mayChange(machines)) {
            return captured;
        }
        try {
            var encodedState = captured.encode();
            return () -> encodedState;
        } catch (IOException e) {
            return () -> {
                throw e;
            };
        }
    }

    /// Captures the state. The supplier cancels a snapshot that cannot be restored.
    public static Supplier<byte[]> capture(DurableHost host, Consumer<String> errorReporter) {
        var captured = captureVerified(host);
        return () -> {
            try {
                return captured.encode();
            } catch (IOException e) {
                errorReporter.accept(
                        "The journal is kept and will grow, because " + e.getMessage());
                throw new CancellationException(e.getMessage());
            }
        };
    }

    /// Encodes a state and checks that the result decodes to the same state.
    public static byte[] encodeAndVerify(HostSnapshot snapshot, HostSetup setup)
            throws IOException {
        return encodeAndVerify(snapshot, setup, Optional.empty(), List.of());
    }

    private static byte[] encodeAndVerify(
            HostSnapshot snapshot, HostSetup setup, Optional<Record> state, List<Machine> machines)
            throws IOException {
        // Packets are stored as they are, so no codec can lose them. Verifying them too would copy
        // a queued state transfer several times.
        Supplier<byte[]> encoder = snapshot.withoutPackets()::encode;
        int serverCount = snapshot.peerStates().size();
        return LargeStack.call(() -> {
            var verified =
                    HostSnapshot.parse(
                            encodeVerified(encoder, setup, state, machines), serverCount);
            return snapshot.withHostState(verified.encodedHostState()).encode();
        });
    }

    private static byte[] encodeVerified(
            Supplier<byte[]> stateEncoder,
            HostSetup setup,
            Optional<Record> state,
            List<Machine> machines)
            throws IOException {
        try {
            var encodedState = LargeStack.call(stateEncoder::get);
            var restoredHost = new DurableHost(setup);
            restoredHost.journalReplayer().snapshot(encodedState);
            // A second encoding needs two more copies of the state. It is only needed for the
            // parts that the comparison of fields does not cover.
            if (state.isEmpty() || !machines.isEmpty()) {
                verifyEncoding(encodedState, restoredHost, machines);
            }
            var _ =
                    LargeStack.call(() -> {
                        verifyState(state, restoredHost.host.stateRecord());
                        return true;
                    });
            return encodedState;
        } catch (IOException e) {
            throw new IOException("the snapshot cannot be read back: " + e.getMessage(), e);
        }
    }

    private static void verifyEncoding(
            byte[] encodedState, DurableHost restoredHost, List<Machine> machines)
            throws IOException {
        var reencodedState = LargeStack.call(restoredHost.captureSnapshot()::get);
        var copies = restoredHost.machines.current();
        boolean isSameEncoding = Arrays.equals(encodedState, reencodedState);
        var _ =
                LargeStack.call(() -> {
                    verifyCopies(machines, copies, isSameEncoding);
                    return true;
                });
        if (ReplayDigests.unorderedHash(encodedState)
                != ReplayDigests.unorderedHash(reencodedState)) {
            throw new IOException("the restored state differs. Check save() and restore().");
        }
    }

    /// Equal encodings are not enough, because a value that the codec loses is missing from both.
    private static void verifyState(Optional<Record> state, Optional<Record> copy)
            throws IOException {
        try {
            state.ifPresent(DecodedForms::requirePreserved);
        } catch (IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        }
        var difference =
                state.flatMap(it -> FieldComparison.findOutsideMachines(it, copy.orElseThrow()));
        if (difference.isPresent()) {
            throw new IOException(
                    difference.get()
                            + " differs in the restored state. Check the codec and the record's"
                            + " constructor.");
        }
    }

    private static void verifyCopies(
            List<Machine> machines, List<Machine> copies, boolean isSameEncoding)
            throws IOException {
        for (int i = 0; i < machines.size(); i++) {
            var machine = machines.get(i);
            if (i >= copies.size()
                    || machine.findDifference(copies.get(i), isSameEncoding).isPresent()) {
                // This confirms the difference, since a set may list its copies in another order.
                machine.verifyRoundTrip();
            }
        }
    }
}

package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostLoop;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.Transport;
import dev.ironwright.runtime.disk.DiskJournal;
import dev.ironwright.runtime.internal.schema.IdentityKeys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Restarts a server on copies of its disk, with a damaged file or with edited code.
final class RecoveryFaultInjector {

    private final RandomGenerator random;
    private int rejectedRecoveryCount;

    RecoveryFaultInjector(long seed) {
        random = new SplittableRandom(seed);
    }

    int rejectedRecoveryCount() {
        return rejectedRecoveryCount;
    }

    /// Occasionally checks that such restarts fail or lose nothing. Every write must be complete.
    void maybeCheckRecovery(HostSetup setup, SimulatedDisk disk, Transport transport) {
        if (random.nextInt(50) != 0) {
            return;
        }
        try {
            var expectedState =
                    recoverState(setup, setup.identity(), disk.copy(), transport).orElseThrow();
            var damagedDisk = disk.copy();
            var fileName = damagedDisk.names().get(random.nextInt(damagedDisk.names().size()));
            damageFile(damagedDisk, fileName);
            if (!recoverState(setup, setup.identity(), damagedDisk, transport)
                    .orElse(expectedState)
                    .equals(expectedState)) {
                throw new AssertionError(
                        ("damage to the file %s of %s went undetected and changed the"
                                        + " recovered state")
                                .formatted(fileName, setup.self()));
            }
            var editedSetup =
                    new HostSetup(
                            withChangedDigest(HostCode.class, setup.code()),
                            setup.self(),
                            setup.hosts(),
                            setup.parameters());
            // The proxy hides the generated classes, and thus the schema.
            var editedIdentity = setup.identity();
            editedIdentity.put(IdentityKeys.CODE_DIGEST, editedSetup.code().codeDigest());
            var _ = recoverState(editedSetup, editedIdentity, disk.copy(), transport);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void damageFile(SimulatedDisk disk, String fileName) throws IOException {
        var bytes = disk.read(fileName);
        if (bytes.length == 0 || random.nextInt(4) == 0) {
            disk.delete(fileName);
            return;
        }
        int offset = random.nextInt(bytes.length);
        switch (random.nextInt(3)) {
            case 0 -> bytes[offset] = (byte) ~bytes[offset];
            case 1 -> Arrays.fill(bytes, offset, Math.min(offset + 512, bytes.length), (byte) 0);
            default -> bytes = Arrays.copyOf(bytes, offset);
        }
        try (var file = disk.create(fileName)) {
            file.write(ByteBuffer.wrap(bytes));
        }
    }

    /// Recovers a server from the disk and returns its clock and state as text, or empty if
    /// the server refuses to start.
    private Optional<String> recoverState(
            HostSetup setup,
            Map<String, String> identity,
            SimulatedDisk disk,
            Transport transport) {
        try (var journal =
                DiskJournal.open(disk, identity, random, Long.MAX_VALUE, Runnable::run)) {
            var hostLoop =
                    HostLoop.open(
                            setup,
                            LoopOptions.defaults(_ -> {}),
                            journal,
                            transport,
                            new Counters());
            return Optional.of(
                    hostLoop.time()
                            + " "
                            + HexFormat.of().formatHex(hostLoop.host().state().get()));
        } catch (IOException _) {
            rejectedRecoveryCount++;
            return Optional.empty();
        }
    }

    /// Wraps `delegate` in a proxy that simulates a new version of the protocol code. The
    /// proxy reports a different hash of the code. It throws an `AssertionError` if it is made
    /// to execute a step, because new code must not replay an old journal.
    private static <T> T withChangedDigest(Class<T> interfaceType, T delegate) {
        InvocationHandler handler =
                (_, method, arguments) ->
                        switch (method.getName()) {
                            case "codeDigest" -> "edited";
                            case "start", "restoreSnapshot" ->
                                    withChangedDigest(
                                            Host.class, (Host) method.invoke(delegate, arguments));
                            case "receive", "act" ->
                                    throw new AssertionError("edited code replayed a journal");
                            default -> method.invoke(delegate, arguments);
                        };
        return interfaceType.cast(
                Proxy.newProxyInstance(
                        interfaceType.getClassLoader(), new Class<?>[] {interfaceType}, handler));
    }
}

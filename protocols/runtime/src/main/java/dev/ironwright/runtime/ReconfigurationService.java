package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.host.MachineMonitor;
import dev.ironwright.runtime.internal.host.NondeterministicCalls;
import dev.ironwright.runtime.internal.host.OperatorRequests;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.io.LargeStack;
import dev.ironwright.runtime.internal.net.Successor;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Serves the [AdminService]'s operations for upgrades and moves. Used on the host's thread only.
///
/// @param predecessor present if the server has started without a state, and waits for one
record ReconfigurationService(HostLoop loop, Optional<Predecessor> predecessor) {

    /// Offers the host a request of the operator. Like any client, the operator repeats it.
    ///
    /// @return a 1 and the durable reply, or nothing if the request has not been executed yet
    CompletableFuture<byte[]> submit(ByteReader in) throws IOException {
        var host = loop.durableHost();
        long number = in.readVarLong();
        var reply = OperatorRequests.replyTo(host, number);
        if (reply.isEmpty()) {
            var client = OperatorRequests.OPERATOR;
            loop.received(
                    client, OperatorRequests.encode(host.setup(), client, number, in.readBytes()));
            return CompletableFuture.completedFuture(new byte[0]);
        }
        var response = new CompletableFuture<byte[]>();
        var bytes = new ByteWriter(64).put(1).putRaw(reply.get().getBytes(UTF_8)).finish();
        loop.whenDurable(() -> response.complete(bytes));
        return response;
    }

    byte[] successor() {
        return loop.successor().map(Successor::encode).orElse(new byte[0]);
    }

    /// Captures the state for a server of the successor, as a [ServerImage] of a bare host.
    CompletableFuture<byte[]> bequeath(ByteReader in) throws IOException {
        boolean isRehearsal = in.readUnsignedByte() != 0;
        if (!isRehearsal && loop.successor().isEmpty()) {
            throw new IOException("the cluster is not sealed");
        }
        var host = loop.durableHost();
        if (!OperatorRequests.areSupportedBy(host.setup())) {
            throw new IOException(Reconfiguration.UNSUPPORTED);
        }
        // Replicas that differ have stopped serving, and must not pass their state on.
        var problem = loop.formation().problem().or(loop.comparison()::problem);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        var heir = in.readHostName();
        var servers = new ArrayList<HostName>();
        while (in.hasMore()) {
            servers.add(in.readHostName());
        }
        if (!servers.contains(heir) || servers.stream().distinct().count() < servers.size()) {
            throw new IOException("the successor's list of servers is invalid");
        }
        var bequest = host.succession.bequeath(heir, servers, isRehearsal);
        long incarnation = loop.incarnation();
        return inBackground(() ->
                new ServerImage(incarnation, bequest.settings(), bequest.state().call()).encode());
    }

    /// Fetches the predecessor's state without adopting it.
    ///
    /// @return the incarnation of the server that has supplied it
    CompletableFuture<byte[]> rehearseMove() throws IOException {
        if (!loop.formation().awaitsPredecessor()) {
            throw new IOException("it does not wait for a move");
        }
        return inBackground(
                () -> new ByteWriter(8).putLong(predecessor.orElseThrow().rehearse()).finish());
    }

    /// Migrates the current state without keeping the result. In the log, a migration that exhausts
    /// the heap would halt every replica.
    CompletableFuture<byte[]> rehearseUpgrade() throws IOException {
        var host = loop.durableHost();
        var service =
                MachineMonitor.serviceIn(host.host)
                        .orElseThrow(() -> new IOException(Reconfiguration.NO_MACHINE));
        var versions = service.versions();
        var next = versions.versions().getLast();
        Callable<byte[]> rehearsal =
                () -> {
                    NondeterministicCalls.check(next.code().get().getClass(), false, _ -> {});
                    try {
                        var _ = next.binding().save(versions.asLatest(service.state()));
                    } catch (RuntimeException e) {
                        throw migrationError(next.name(), e);
                    }
                    return new byte[0];
                };
        return host.machines.mayChange()
                ? CompletableFuture.completedFuture(LargeStack.call(rehearsal))
                : inBackground(rehearsal);
    }

    /// Reports only the innermost cause, because the outer ones advise an operator of stopped servers.
    private static IOException migrationError(String machine, RuntimeException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        var problem =
                Stream.of(cause.getStackTrace())
                        .filter(frame -> frame.getClassName().equals(machine))
                        .findFirst()
                        .map(frame ->
                                " at %s:%s".formatted(frame.getFileName(), frame.getLineNumber()))
                        .map(cause.toString()::concat)
                        .orElse(String.valueOf(cause.getMessage()));
        return new IOException(
                "the state cannot be converted to %s: %s. Correct its method migrate, which runs only if its @StateVersion is higher, and restart each server with the corrected jar."
                        .formatted(machine, problem),
                failure);
    }

    private static CompletableFuture<byte[]> inBackground(Callable<byte[]> task) {
        var result = new CompletableFuture<byte[]>();
        Thread.ofPlatform()
                .daemon()
                .name("reconfiguration")
                .stackSize(LargeStack.STEP_STACK_BYTES)
                .start(() -> {
                    try {
                        result.complete(task.call());
                    } catch (IOException | IllegalArgumentException e) {
                        result.completeExceptionally(e);
                    } catch (Exception | Error e) {
                        result.completeExceptionally(new IOException(e.toString(), e));
                    }
                });
        return result;
    }
}

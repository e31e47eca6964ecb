package dev.ironwright.runtime.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Client;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/// A thread-safe client of a [ReplicatedService]. It resends a command until a replica responds,
/// and the replicas execute it at most once. Concurrent commands are executed in any order.
///
/// @param <C> the type of the commands
/// @param <R> the type of the replies
public final class ServiceClient<C, R> implements AutoCloseable {

    private final Client client;
    private final Duration timeout;
    private final Function<C, String> encoder;
    private final Function<String, R> decoder;

    ServiceClient(
            Client client,
            Duration timeout,
            Function<C, String> encoder,
            Function<String, R> decoder) {
        this.client = client;
        this.timeout = timeout;
        this.encoder = encoder;
        this.decoder = decoder;
    }

    /// Executes a command, and returns its reply once a majority has stored the command.
    ///
    /// @throws CommandFailedException if the machine throws
    /// @throws TimeoutException if no reply arrives in time; the command may still be executed
    public R submit(C command) throws TimeoutException, InterruptedException {
        return decode(client.ask(encode(command), timeout));
    }

    /// Like [#submit], without waiting. Callbacks must not block. Cancelling the result ends the
    /// retries, but a command that was sent may still be executed.
    public CompletableFuture<R> submitAsync(C command) {
        var response =
                client.ask(encode(command)).orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
        return response.thenApply(this::decode);
    }

    private byte[] encode(C command) {
        return encoder.apply(Objects.requireNonNull(command, "command")).getBytes(UTF_8);
    }

    private R decode(byte[] response) {
        var text = new String(response, UTF_8);
        CommandFailedException.throwIfReportedBy(text);
        try {
            return decoder.apply(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(
                    "the command was executed, but this version of the service cannot read its"
                            + " reply: "
                            + e.getMessage(),
                    e);
        }
    }

    /// Closes the connections. Pending commands fail, but may still be executed.
    @Override
    public void close() {
        client.close();
    }
}

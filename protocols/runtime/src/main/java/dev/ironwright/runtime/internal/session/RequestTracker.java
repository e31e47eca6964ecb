package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Tracks the pending request of one [ClientSession] and retries it with exponential backoff.
public final class RequestTracker {

    private static final long INITIAL_BACKOFF_NANOS = 250_000_000;

    /// Extends the timeout for large requests, whose retries would congest the connection.
    private static final long NANOS_PER_BYTE = 100;

    private static final long MAX_BACKOFF_NANOS = 2_000_000_000;
    private static final long MAX_TRANSFER_NANOS = 30_000_000_000L;
    private static final int MAX_TRANSFER_GROWTH = 64;

    private final ClientSession session;
    private final Predicate<Host.Sent> sender;
    private final List<HostName> recipients = new ArrayList<>();
    private final List<Host.Sent> unsentMessages = new ArrayList<>();
    private final Set<HostName> contactedServers = new HashSet<>();
    private @Nullable CompletableFuture<byte[]> response;
    private long backoffNanos;

    /// The time allowed for transferring the request. It grows faster than the pause, because on a
    /// slow link each retry delays the requests that follow.
    private long transferNanos;

    private long maxTransferNanos;
    private long sentAt;
    private long numberedFrom;

    /// @param sender sends a message, and returns false if there is no connection
    public RequestTracker(ClientSession session, Predicate<Host.Sent> sender) {
        this.session = session;
        this.sender = sender;
    }

    /// Starts a request. Fails it and returns false if the protocol cannot encode it.
    public boolean start(PendingRequest pendingRequest, long now) {
        response = pendingRequest.response();
        backoffNanos = INITIAL_BACKOFF_NANOS;
        transferNanos = pendingRequest.request().length * NANOS_PER_BYTE;
        maxTransferNanos = Math.min(MAX_TRANSFER_GROWTH * transferNanos, MAX_TRANSFER_NANOS);
        try {
            send(session.ask(pendingRequest.request()), now);
            return true;
        } catch (IllegalArgumentException e) {
            fail(e);
            return false;
        }
    }

    /// A client request and the future for its response.
    public record PendingRequest(
            @SuppressWarnings("ArrayRecordComponent") byte[] request,
            CompletableFuture<byte[]> response) {}

    private void retransmit(long now) {
        backoffNanos = Math.min(2 * backoffNanos, MAX_BACKOFF_NANOS);
        transferNanos = Math.min(4 * transferNanos, maxTransferNanos);
        send(session.askAgain(), now);
    }

    private void send(List<Host.Sent> messages, long now) {
        sentAt = now;
        recipients.clear();
        unsentMessages.clear();
        transmitAll(messages);
    }

    private void transmitAll(List<Host.Sent> messages) {
        for (var message : messages) {
            recipients.add(message.to());
            if (!transmit(message)) {
                unsentMessages.add(message);
            }
        }
    }

    private boolean transmit(Host.Sent message) {
        boolean wasSent = sender.test(message);
        if (wasSent) {
            contactedServers.add(message.to());
        }
        return wasSent;
    }

    /// Returns the servers that may have received a message of this session.
    Set<HostName> contacted() {
        return contactedServers;
    }

    /// Raises the request numbers to `firstNumber` if they lag by more than the tolerance.
    void renumber(long firstNumber, long tolerance) {
        if (firstNumber - numberedFrom > tolerance) {
            numberedFrom = firstNumber;
            session.startAfter(firstNumber);
        }
    }

    ClientSession session() {
        return session;
    }

    private boolean isAwaited() {
        return response != null && !response.isDone();
    }

    /// Returns whether the caller has cancelled the request or let it time out.
    boolean isAbandoned() {
        return response != null && response.isDone();
    }

    /// Retransmits the request if its response is overdue.
    public void tick(long now) {
        if (isAwaited() && now - sentAt >= backoffNanos + transferNanos) {
            retransmit(now);
        }
    }

    /// Sends the messages that were waiting for a connection to this server.
    public void connected(HostName server) {
        if (isAwaited()) {
            unsentMessages.removeIf(message -> message.to().equals(server) && transmit(message));
        }
    }

    /// Retransmits the request if it or its response may have been lost with the connection.
    public void disconnected(HostName server, long now) {
        if (isAwaited() && recipients.contains(server)) {
            retransmit(now);
        }
    }

    /// Handles a message from a server.
    ///
    /// @return a task that completes the request, or null if this was not its response; the
    ///     session can be reused before the task runs
    @Nullable Runnable receive(HostName server, byte[] message) {
        var reaction = session.hear(server, message);
        if (!isAbandoned() || reaction.answer().isPresent()) {
            transmitAll(reaction.next());
        }
        var future = response;
        if (reaction.answer().isEmpty() || future == null) {
            return null;
        }
        response = null;
        var bytes = reaction.answer().get();
        return () -> future.complete(bytes);
    }

    /// Returns whether the first reply from any server completes a request.
    boolean takesFirstAnswer() {
        return session.takesFirstAnswer();
    }

    boolean isRedundant(HostName server) {
        return session.isRedundant(server);
    }

    Optional<HostName> leader() {
        return session.leader();
    }

    /// Fails the pending request, if any.
    void fail(Throwable cause) {
        if (response != null) {
            response.completeExceptionally(cause);
            response = null;
        }
    }
}

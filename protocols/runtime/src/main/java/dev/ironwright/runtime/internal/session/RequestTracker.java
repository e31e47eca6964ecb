package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Tracks the pending request of one [ClientSession] and retries it with exponential backoff.
public final class RequestTracker {

    private static final long INITIAL_BACKOFF_NANOS = 250_000_000;

    /// Extends the timeout for large requests, whose retries would congest the connection.
    private static final long TRANSFER_NANOS_PER_BYTE = 100;

    private static final long MAX_BACKOFF_NANOS = 2_000_000_000;
    private static final long MAX_TRANSFER_NANOS = 30_000_000_000L;
    private static final int MAX_TRANSFER_TIME_FACTOR = 64;

    /// A server that has sent this session nothing for so long may be down.
    private static final long SILENCE_NANOS = 500_000_000;

    private final ClientSession session;
    private final Predicate<Host.Sent> messageSender;

    /// The messages of the pending request's latest attempt.
    private final List<Host.Sent> attempt = new ArrayList<>();

    private boolean wasResent;
    private final List<Host.Sent> unsentMessages = new ArrayList<>();
    private final Set<HostName> contactedServers = new HashSet<>();
    private final Map<HostName, Long> lastHeardNanos = new HashMap<>();
    private boolean hasLostConnection;
    private @Nullable CompletableFuture<byte[]> response;
    private long backoffNanos;

    /// The time allowed for transferring the request. It grows faster than the pause, because on a
    /// slow link each retry delays the requests that follow.
    private long transferAllowanceNanos;

    private long maxTransferAllowanceNanos;
    private long sentAtNanos;
    private long baseRequestNumber;

    /// @param messageSender sends a message, and returns false if there is no connection
    public RequestTracker(ClientSession session, Predicate<Host.Sent> messageSender) {
        this.session = session;
        this.messageSender = messageSender;
    }

    /// Starts a request. Fails it and returns false if the protocol cannot encode it.
    public boolean startRequest(PendingRequest pendingRequest, long nowNanos) {
        response = pendingRequest.response();
        wasResent = false;
        backoffNanos = INITIAL_BACKOFF_NANOS;
        transferAllowanceNanos = pendingRequest.request().length * TRANSFER_NANOS_PER_BYTE;
        maxTransferAllowanceNanos =
                Math.min(MAX_TRANSFER_TIME_FACTOR * transferAllowanceNanos, MAX_TRANSFER_NANOS);
        lastHeardNanos.forEach((server, heardAtNanos) -> {
            if (nowNanos - heardAtNanos > SILENCE_NANOS) {
                session.suspect(server);
            }
        });
        try {
            startAttempt(session.ask(pendingRequest.request()), nowNanos);
            return true;
        } catch (IllegalArgumentException e) {
            failRequest(e);
            return false;
        }
    }

    /// A client request and the future for its response.
    public record PendingRequest(
            @SuppressWarnings("ArrayRecordComponent") byte[] request,
            CompletableFuture<byte[]> response) {}

    private void retransmit(long nowNanos) {
        backoffNanos = Math.min(2 * backoffNanos, MAX_BACKOFF_NANOS);
        transferAllowanceNanos = Math.min(4 * transferAllowanceNanos, maxTransferAllowanceNanos);
        wasResent = true;
        startAttempt(session.askAgain(), nowNanos);
    }

    private void startAttempt(List<Host.Sent> messages, long nowNanos) {
        sentAtNanos = nowNanos;
        attempt.clear();
        unsentMessages.clear();
        transmitAll(messages);
    }

    private void transmitAll(List<Host.Sent> messages) {
        for (var message : messages) {
            attempt.add(message);
            if (!transmit(message)) {
                unsentMessages.add(message);
            }
        }
    }

    private boolean transmit(Host.Sent message) {
        boolean wasSent = messageSender.test(message);
        if (wasSent) {
            contactedServers.add(message.to());
        }
        return wasSent;
    }

    /// Returns the servers that may have received a message of this session.
    Set<HostName> contactedServers() {
        return contactedServers;
    }

    /// Raises the request numbers to `firstRequestNumber` if they lag by more than the tolerance.
    void raiseRequestNumbers(long firstRequestNumber, long toleratedLag) {
        if (firstRequestNumber - baseRequestNumber > toleratedLag) {
            baseRequestNumber = firstRequestNumber;
            session.startAfter(firstRequestNumber);
        }
    }

    /// Returns whether the connection to a server that knows this session has ever closed.
    boolean hasLostConnection() {
        return hasLostConnection;
    }

    ClientSession session() {
        return session;
    }

    private boolean isAwaitingResponse() {
        return response != null && !response.isDone();
    }

    /// Returns whether the caller has cancelled the request or let it time out.
    boolean isRequestAbandoned() {
        return response != null && response.isDone();
    }

    /// Retransmits the request if its response is overdue.
    public void retransmitIfOverdue(long nowNanos) {
        if (isAwaitingResponse()
                && nowNanos - sentAtNanos >= backoffNanos + transferAllowanceNanos) {
            retransmit(nowNanos);
        }
    }

    /// Sends the messages that were waiting for a connection to this server.
    public void onConnected(HostName server) {
        if (isAwaitingResponse()) {
            unsentMessages.removeIf(message -> message.to().equals(server) && transmit(message));
        }
    }

    /// Retransmits the request if it or its response may have been lost with the connection.
    public void onDisconnected(HostName server, long nowNanos) {
        hasLostConnection |= contactedServers.contains(server);
        if (isAwaitingResponse() && attempt.stream().anyMatch(it -> it.to().equals(server))) {
            retransmit(nowNanos);
        }
    }

    /// Sends the pending request to the servers to which the service has moved.
    void onMoved(List<HostName> servers, long nowNanos) {
        var messages = session.moveTo(servers);
        lastHeardNanos.clear();
        if (isAwaitingResponse()) {
            backoffNanos = INITIAL_BACKOFF_NANOS;
            wasResent = true;
            startAttempt(messages, nowNanos);
        }
    }

    /// Handles a message from a server.
    ///
    /// @return a task that completes the request, or null if this was not its response; the
    ///     session can be reused before the task runs
    /// @throws dev.ironwright.runtime.RequestFailedException if the message fails the request
    @Nullable Runnable receive(HostName server, byte[] message, long nowNanos) {
        lastHeardNanos.put(server, nowNanos);
        if (RequestFailure.isFailure(message)) {
            RequestFailure.throwIfPending(server, message, attempt, wasResent);
            return null;
        }
        UnknownReplyException.throwIfEncodedBy(message);
        var reaction = session.hear(server, message);
        if (!isRequestAbandoned() || reaction.answer().isPresent()) {
            transmitAll(reaction.next());
        }
        var responseFuture = response;
        if (reaction.answer().isEmpty() || responseFuture == null) {
            return null;
        }
        response = null;
        attempt.clear();
        unsentMessages.clear();
        var responseBytes = reaction.answer().get();
        return () -> responseFuture.complete(responseBytes);
    }

    /// Returns whether the first reply from any server completes a request.
    boolean completesOnFirstReply() {
        return session.takesFirstAnswer();
    }

    boolean isReplyRedundant(HostName server) {
        return session.isRedundant(server);
    }

    Optional<HostName> leader() {
        return session.leader();
    }

    /// Fails the pending request, if any.
    void failRequest(Throwable cause) {
        if (response != null) {
            response.completeExceptionally(cause);
            response = null;
        }
    }
}

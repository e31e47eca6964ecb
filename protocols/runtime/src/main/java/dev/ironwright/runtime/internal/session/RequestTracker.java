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

    private static final long FIRST_PAUSE_NANOS = 250_000_000;

    /// Extends the timeout for large requests, whose retries would congest the connection.
    private static final long NANOS_PER_BYTE = 100;

    private static final long LONGEST_PAUSE_NANOS = 2_000_000_000;
    private static final long MAX_TRANSFER_NANOS = 30_000_000_000L;
    private static final int MAX_TRANSFER_GROWTH = 64;

    private final ClientSession session;
    private final Predicate<Host.Sent> sender;
    private final List<HostName> asked = new ArrayList<>();
    private final List<Host.Sent> unsent = new ArrayList<>();
    private final Set<HostName> contacted = new HashSet<>();
    private @Nullable CompletableFuture<byte[]> answer;
    private long pause;

    /// The time allowed for transferring the request. It grows faster than the pause, because on a
    /// slow link each retry delays the requests that follow.
    private long transfer;

    private long maxTransfer;
    private long askedAt;
    private long numberedFrom;

    /// @param sender sends, and says whether there was a connection
    public RequestTracker(ClientSession session, Predicate<Host.Sent> sender) {
        this.session = session;
        this.sender = sender;
    }

    /// Starts a request. Fails it and returns false if the protocol cannot encode it.
    public boolean ask(Question question, long now) {
        answer = question.answer();
        pause = FIRST_PAUSE_NANOS;
        transfer = question.request().length * NANOS_PER_BYTE;
        maxTransfer = Math.min(MAX_TRANSFER_GROWTH * transfer, MAX_TRANSFER_NANOS);
        try {
            send(session.ask(question.request()), now);
            return true;
        } catch (IllegalArgumentException e) {
            fail(e);
            return false;
        }
    }

    /// A client request and the future for its response.
    public record Question(
            @SuppressWarnings("ArrayRecordComponent") byte[] request,
            CompletableFuture<byte[]> answer) {}

    private void askAgain(long now) {
        pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS);
        transfer = Math.min(4 * transfer, maxTransfer);
        send(session.askAgain(), now);
    }

    private void send(List<Host.Sent> messages, long now) {
        askedAt = now;
        asked.clear();
        unsent.clear();
        pass(messages);
    }

    private void pass(List<Host.Sent> messages) {
        for (var message : messages) {
            asked.add(message.to());
            if (!transmit(message)) {
                unsent.add(message);
            }
        }
    }

    private boolean transmit(Host.Sent message) {
        boolean sent = sender.test(message);
        if (sent) {
            contacted.add(message.to());
        }
        return sent;
    }

    /// Returns the servers that may have received a message of this session.
    Set<HostName> contacted() {
        return contacted;
    }

    /// Raises the request numbers to `first` if they lag by more than the tolerance.
    void renumber(long first, long tolerance) {
        if (first - numberedFrom > tolerance) {
            numberedFrom = first;
            session.startAfter(first);
        }
    }

    ClientSession session() {
        return session;
    }

    private boolean isAwaited() {
        return answer != null && !answer.isDone();
    }

    /// Returns whether the caller has cancelled the request or let it time out.
    boolean isAbandoned() {
        return answer != null && answer.isDone();
    }

    /// Asks again when the answer is late.
    public void tick(long now) {
        if (isAwaited() && now - askedAt >= pause + transfer) {
            askAgain(now);
        }
    }

    /// There is a connection to this server: sends what could not be sent.
    public void connected(HostName server) {
        if (isAwaited()) {
            unsent.removeIf(message -> message.to().equals(server) && transmit(message));
        }
    }

    /// The connection to this server ended, perhaps with the request or its answer.
    public void disconnected(HostName server, long now) {
        if (isAwaited() && asked.contains(server)) {
            askAgain(now);
        }
    }

    /// Takes what a server says.
    ///
    /// @return what to do when this was the answer; the conversation is free before that is done
    @Nullable Runnable hear(HostName server, byte[] message) {
        var heard = session.hear(server, message);
        if (!isAbandoned() || heard.answer().isPresent()) {
            pass(heard.next());
        }
        var waits = answer;
        if (heard.answer().isEmpty() || waits == null) {
            return null;
        }
        answer = null;
        var bytes = heard.answer().get();
        return () -> waits.complete(bytes);
    }

    /// True when nobody waits for what other servers say to the same request.
    boolean takesFirstAnswer() {
        return session.takesFirstAnswer();
    }

    boolean isRedundant(HostName server) {
        return session.isRedundant(server);
    }

    Optional<HostName> leader() {
        return session.leader();
    }

    /// Ends the wait for the answer.
    void fail(Throwable why) {
        if (answer != null) {
            answer.completeExceptionally(why);
            answer = null;
        }
    }
}

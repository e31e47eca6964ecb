package dev.ironwright.runtime;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// A client session that matches responses to requests by sequence number.
///
/// A request goes to the presumed leader, and a retry goes to all servers. Followers may reply
/// too, so after a retry the session prefers the responsive server with the fewest timeouts.
public final class NumberedSession implements ClientSession {

    /// A server that answered none of this many recent requests is presumed to be down.
    private static final int LIVENESS_WINDOW_REQUESTS = 3;

    /// `FIRST_DISCARDABLE` and the reply that the language's `SessionTable` defines.
    private static final long EVICTABLE_BITS = 3L << 55;

    private static final Pattern EVICTION_REPLY =
            Pattern.compile("!expired (\\d{17,18}) (\\d{17,18})");

    private List<HostName> servers;
    private final Wording codec;

    /// The number of timeouts of each server since it last responded as the preferred one.
    private final Map<HostName, Integer> timeoutCountsByServer = new HashMap<>();

    /// The last request that each server answered.
    private final Map<HostName, Long> lastRespondedRequests = new HashMap<>();

    private HostName preferredServer;

    /// The number of the last request, starting at 1. Messages carry it plus `requestNumberOffset`.
    private long lastRequestNumber;

    private long requestNumberOffset;
    private byte[] pendingMessage = {};
    private boolean isAwaitingResponse;
    private boolean isBroadcasting;
    private boolean isEvictable;

    /// The last request that another server answered before the preferred one; 0 once the
    /// preferred server has answered it too, and -1 initially.
    private long lastRequestWonByOther = -1;

    private boolean repliesAreDuplicated;

    /// Encodes requests as protocol messages and decodes responses.
    public interface Wording {

        /// Encodes a request.
        ///
        /// @throws IllegalArgumentException if the protocol cannot represent it
        byte[] request(long requestNumber, byte[] payload);

        /// Decodes a response, or returns empty for any other message.
        Optional<Answer> answer(byte[] message);
    }

    /// A decoded response and the sequence number of its request.
    @SuppressWarnings("ArrayRecordComponent")
    public record Answer(long number, byte[] content) {}

    /// Creates a session that initially sends to the first of the servers.
    public NumberedSession(List<HostName> servers, Wording codec) {
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("a client session requires at least one server");
        }
        this.servers = List.copyOf(servers);
        this.codec = codec;
        this.preferredServer = servers.getFirst();
    }

    @Override
    public void startAfter(long minRequestNumber) {
        requestNumberOffset =
                Math.max(
                        requestNumberOffset,
                        isEvictable ? EVICTABLE_BITS | minRequestNumber : minRequestNumber);
    }

    /// Marks the requests as those of a client that understands the reply for an evicted session.
    void allowEviction() {
        isEvictable = true;
        requestNumberOffset = EVICTABLE_BITS;
    }

    private void checkEviction(HostName server, Answer response) {
        var payload = response.content();
        if (payload.length > 0 && payload[0] == '!') {
            var evictionMatcher =
                    EVICTION_REPLY.matcher(new String(payload, StandardCharsets.ISO_8859_1));
            if (evictionMatcher.matches()
                    && Long.parseLong(evictionMatcher.group(1)) == response.number()) {
                throw new SessionExpiredException(
                        server, Long.parseLong(evictionMatcher.group(2)) - EVICTABLE_BITS);
            }
        }
    }

    /// Prefers the next server. Otherwise a client whose timeout is shorter than the first
    /// retry would never find the leader.
    @Override
    public void replace(ClientSession abandonedSession) {
        if (abandonedSession instanceof NumberedSession previousSession
                && !previousSession.isBroadcasting) {
            preferredServer =
                    servers.get(
                            (servers.indexOf(previousSession.preferredServer) + 1)
                                    % servers.size());
        }
    }

    @Override
    public void prefer(HostName server) {
        preferredServer = server;
    }

    /// The request keeps its number, by which the successor recognizes one that was executed.
    @Override
    public List<Host.Sent> moveTo(List<HostName> successors) {
        servers = List.copyOf(successors);
        preferredServer = servers.getFirst();
        timeoutCountsByServer.clear();
        lastRespondedRequests.clear();
        isBroadcasting = false;
        repliesAreDuplicated = false;
        return isAwaitingResponse
                ? List.of(new Host.Sent(preferredServer, pendingMessage))
                : List.of();
    }

    private byte[] encodeRequest(long requestNumber, byte[] request) {
        try {
            return codec.request(requestNumberOffset + requestNumber, request);
        } catch (ArithmeticException e) {
            if (requestNumberOffset == 0) {
                throw e;
            }
            requestNumberOffset = 0; // The protocol has short numbers.
            return codec.request(requestNumber, request);
        }
    }

    @Override
    public List<Host.Sent> ask(byte[] request) {
        if (isAwaitingResponse) {
            throw new IllegalStateException(
                    "a session allows one request at a time; wait for the response to request "
                            + lastRequestNumber);
        }
        pendingMessage = encodeRequest(lastRequestNumber + 1, request);
        lastRequestNumber++;
        isAwaitingResponse = true;
        updatePreferredServer();
        isBroadcasting = false;
        return List.of(new Host.Sent(preferredServer, pendingMessage));
    }

    private void updatePreferredServer() {
        if (isBroadcasting) {
            servers.stream()
                    .filter(server ->
                            lastRespondedRequests.getOrDefault(
                                            server, -1L - LIVENESS_WINDOW_REQUESTS)
                                    >= lastRequestNumber - LIVENESS_WINDOW_REQUESTS)
                    .min(
                            Comparator.comparing(
                                    server -> timeoutCountsByServer.getOrDefault(server, 0)))
                    .ifPresent(server -> preferredServer = server);
        }
    }

    @Override
    public List<Host.Sent> askAgain() {
        if (!isAwaitingResponse) {
            return List.of();
        }
        if (!isBroadcasting) {
            timeoutCountsByServer.merge(preferredServer, 1, Integer::sum);
        }
        isBroadcasting = true;
        var messages = new ArrayList<Host.Sent>();
        servers.forEach(server -> messages.add(new Host.Sent(server, pendingMessage)));
        return messages;
    }

    @Override
    public boolean takesFirstAnswer() {
        return true;
    }

    @Override
    public boolean isRedundant(HostName server) {
        return repliesAreDuplicated && !server.equals(preferredServer);
    }

    /// Returns the preferred server, unless the last request had to be retried.
    @Override
    public Optional<HostName> leader() {
        return lastRequestNumber == 0 || isBroadcasting
                ? Optional.empty()
                : Optional.of(preferredServer);
    }

    @Override
    public Heard hear(HostName sender, byte[] receivedBytes) {
        var decodedResponse = codec.answer(receivedBytes);
        decodedResponse.ifPresent(candidateResponse ->
                lastRespondedRequests.merge(
                        sender, candidateResponse.number() - requestNumberOffset, Math::max));
        if (sender.equals(preferredServer)
                && decodedResponse.isPresent()
                && decodedResponse.get().number() - requestNumberOffset == lastRequestWonByOther) {
            lastRequestWonByOther = 0;
        }
        var response =
                decodedResponse.filter(candidateResponse ->
                        candidateResponse.number() - requestNumberOffset == lastRequestNumber);
        if (!isAwaitingResponse || response.isEmpty()) {
            return new Heard(Optional.empty(), List.of());
        }
        checkEviction(sender, response.get());
        isAwaitingResponse = false;
        if (!sender.equals(preferredServer)) {
            repliesAreDuplicated = lastRequestWonByOther == 0 && !isBroadcasting;
            lastRequestWonByOther = lastRequestNumber;
        }
        if (!isBroadcasting) {
            timeoutCountsByServer.remove(preferredServer);
        }
        return new Heard(response.map(Answer::content), List.of());
    }
}

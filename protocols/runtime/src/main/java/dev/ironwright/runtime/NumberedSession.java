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
    private static final int RECENT_REQUESTS = 3;

    /// The marker bit and the reply that the language's `SessionTable` defines.
    private static final long EVICTABLE = 1L << 56;

    private static final Pattern EVICTED = Pattern.compile("!expired (\\d{17,18}) (\\d{17,18})");

    private final List<HostName> servers;
    private final Wording codec;

    /// The number of timeouts of each server since it last responded as the preferred one.
    private final Map<HostName, Integer> timeoutCounts = new HashMap<>();

    /// The last request that each server answered.
    private final Map<HostName, Long> lastAnswered = new HashMap<>();

    private HostName preferredServer;

    /// The number of the last request, starting at 1. Messages carry it plus `offset`.
    private long number;

    private long offset;
    private byte[] message = {};
    private boolean awaitingResponse;
    private boolean isBroadcasting;
    private boolean isEvictable;

    /// The last request that another server answered before the preferred one; 0 once the
    /// preferred server has answered it too, and -1 initially.
    private long lastOvertakenRequest = -1;

    private boolean repliesAreDuplicated;

    /// Encodes requests as protocol messages and decodes responses.
    public interface Wording {

        /// Encodes a request.
        ///
        /// @throws IllegalArgumentException if the protocol cannot represent it
        byte[] request(long number, byte[] content);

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
    public void startAfter(long first) {
        offset = Math.max(offset, isEvictable ? EVICTABLE | first : first);
    }

    /// Marks the requests as those of a client that understands the reply for an evicted session.
    void allowEviction() {
        isEvictable = true;
        offset = EVICTABLE;
    }

    private void checkEviction(HostName server, Answer answer) {
        var content = answer.content();
        if (content.length > 0 && content[0] == '!') {
            var notice = EVICTED.matcher(new String(content, StandardCharsets.ISO_8859_1));
            if (notice.matches() && Long.parseLong(notice.group(1)) == answer.number()) {
                throw new SessionExpiredException(
                        server, Long.parseLong(notice.group(2)) - EVICTABLE);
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

    private byte[] encode(long requestNumber, byte[] request) {
        try {
            return codec.request(offset + requestNumber, request);
        } catch (ArithmeticException e) {
            if (offset == 0) {
                throw e;
            }
            offset = 0; // The protocol has short numbers.
            return codec.request(requestNumber, request);
        }
    }

    @Override
    public List<Host.Sent> ask(byte[] request) {
        if (awaitingResponse) {
            throw new IllegalStateException(
                    "a session allows one request at a time; wait for the response to request "
                            + number);
        }
        message = encode(number + 1, request);
        number++;
        awaitingResponse = true;
        updatePreferredServer();
        isBroadcasting = false;
        return List.of(new Host.Sent(preferredServer, message));
    }

    private void updatePreferredServer() {
        if (isBroadcasting) {
            servers.stream()
                    .filter(server ->
                            lastAnswered.getOrDefault(server, -1L - RECENT_REQUESTS)
                                    >= number - RECENT_REQUESTS)
                    .min(Comparator.comparing(server -> timeoutCounts.getOrDefault(server, 0)))
                    .ifPresent(server -> preferredServer = server);
        }
    }

    @Override
    public List<Host.Sent> askAgain() {
        if (!awaitingResponse) {
            return List.of();
        }
        if (!isBroadcasting) {
            timeoutCounts.merge(preferredServer, 1, Integer::sum);
        }
        isBroadcasting = true;
        var messages = new ArrayList<Host.Sent>();
        servers.forEach(server -> messages.add(new Host.Sent(server, message)));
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
        return number == 0 || isBroadcasting ? Optional.empty() : Optional.of(preferredServer);
    }

    @Override
    public Heard hear(HostName source, byte[] receivedBytes) {
        var decodedAnswer = codec.answer(receivedBytes);
        decodedAnswer.ifPresent(
                each -> lastAnswered.merge(source, each.number() - offset, Math::max));
        if (source.equals(preferredServer)
                && decodedAnswer.isPresent()
                && decodedAnswer.get().number() - offset == lastOvertakenRequest) {
            lastOvertakenRequest = 0;
        }
        var answer = decodedAnswer.filter(each -> each.number() - offset == number);
        if (!awaitingResponse || answer.isEmpty()) {
            return new Heard(Optional.empty(), List.of());
        }
        checkEviction(source, answer.get());
        awaitingResponse = false;
        if (!source.equals(preferredServer)) {
            repliesAreDuplicated = lastOvertakenRequest == 0 && !isBroadcasting;
            lastOvertakenRequest = number;
        }
        if (!isBroadcasting) {
            timeoutCounts.remove(preferredServer);
        }
        return new Heard(answer.map(Answer::content), List.of());
    }
}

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

    /// A server that answered none of so many requests may be gone.
    private static final int RECENT = 3;

    /// The marker bit and the reply that the language's `SessionTable` defines.
    private static final long EVICTABLE = 1L << 56;

    private static final Pattern EVICTED = Pattern.compile("!expired (\\d{17,18}) (\\d{17,18})");

    private final List<HostName> servers;
    private final Wording wording;

    /// How often a server was asked alone in vain since it last served.
    private final Map<HostName, Integer> failures = new HashMap<>();

    /// The last request that each server answered.
    private final Map<HostName, Long> answered = new HashMap<>();

    private HostName preferred;

    /// The number of the last request, counted from 1, and what is added to it in messages.
    private long number;

    private long offset;
    private byte[] message = {};
    private boolean waits;
    private boolean asksAll;
    private boolean evictable;

    /// The last request that another server answered before the preferred one; 0 once the
    /// preferred server has answered it too, and -1 initially.
    private long overtaken = -1;

    private boolean duplicated;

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
    public NumberedSession(List<HostName> servers, Wording wording) {
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("a client session requires at least one server");
        }
        this.servers = List.copyOf(servers);
        this.wording = wording;
        this.preferred = servers.getFirst();
    }

    @Override
    public void startAfter(long first) {
        offset = Math.max(offset, evictable ? EVICTABLE | first : first);
    }

    /// Marks the requests as those of a client that understands the reply for an evicted session.
    void allowEviction() {
        evictable = true;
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

    /// Tries the next server, or timeouts shorter than the first retry would never find the leader.
    @Override
    public void replace(ClientSession abandoned) {
        if (abandoned instanceof NumberedSession other && !other.asksAll) {
            preferred = servers.get((servers.indexOf(other.preferred) + 1) % servers.size());
        }
    }

    private byte[] say(long next, byte[] request) {
        try {
            return wording.request(offset + next, request);
        } catch (ArithmeticException e) {
            if (offset == 0) {
                throw e;
            }
            offset = 0; // The protocol has short numbers.
            return wording.request(next, request);
        }
    }

    @Override
    public List<Host.Sent> ask(byte[] request) {
        if (waits) {
            throw new IllegalStateException(
                    "a session allows one request at a time; wait for the response to request "
                            + number);
        }
        message = say(number + 1, request);
        number++;
        waits = true;
        prefer();
        asksAll = false;
        return List.of(new Host.Sent(preferred, message));
    }

    private void prefer() {
        if (asksAll) {
            servers.stream()
                    .filter(server ->
                            answered.getOrDefault(server, -1L - RECENT) >= number - RECENT)
                    .min(Comparator.comparing(server -> failures.getOrDefault(server, 0)))
                    .ifPresent(server -> preferred = server);
        }
    }

    @Override
    public List<Host.Sent> askAgain() {
        if (!waits) {
            return List.of();
        }
        if (!asksAll) {
            failures.merge(preferred, 1, Integer::sum);
        }
        asksAll = true;
        var all = new ArrayList<Host.Sent>();
        servers.forEach(server -> all.add(new Host.Sent(server, message)));
        return all;
    }

    @Override
    public boolean takesFirstAnswer() {
        return true;
    }

    @Override
    public boolean isRedundant(HostName server) {
        return duplicated && !server.equals(preferred);
    }

    /// Returns the preferred server, unless the last request had to be retried.
    @Override
    public Optional<HostName> leader() {
        return number == 0 || asksAll ? Optional.empty() : Optional.of(preferred);
    }

    @Override
    public Heard hear(HostName source, byte[] said) {
        var any = wording.answer(said);
        any.ifPresent(each -> answered.merge(source, each.number() - offset, Math::max));
        if (source.equals(preferred)
                && any.isPresent()
                && any.get().number() - offset == overtaken) {
            overtaken = 0;
        }
        var answer = any.filter(each -> each.number() - offset == number);
        if (!waits || answer.isEmpty()) {
            return new Heard(Optional.empty(), List.of());
        }
        checkEviction(source, answer.get());
        waits = false;
        if (!source.equals(preferred)) {
            duplicated = overtaken == 0 && !asksAll;
            overtaken = number;
        }
        if (!asksAll) {
            failures.remove(preferred);
        }
        return new Heard(answer.map(Answer::content), List.of());
    }
}

package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.HostName;

import java.util.Optional;
import java.util.OptionalLong;

/// The server to which a client's new sessions send first. A wrong hint only costs a retry.
final class LeaderHint {

    /// After a follower's greeting, requests wait this long for the leader's.
    private static final long WAIT_NANOS = 100_000_000;

    private Optional<HostName> leader = Optional.empty();
    private OptionalLong firstFollowerNanos = OptionalLong.empty();

    void onGreeting(HostName server, boolean isLeader, long nowNanos) {
        if (isLeader) {
            set(server);
        } else if (firstFollowerNanos.isEmpty()) {
            firstFollowerNanos = OptionalLong.of(nowNanos);
        }
    }

    void set(HostName server) {
        leader = Optional.of(server);
    }

    void onDisconnected(HostName server) {
        leader = leader.filter(it -> !it.equals(server));
    }

    Optional<HostName> leader() {
        return leader;
    }

    /// Returns whether the leader's greeting may be about to arrive.
    boolean isExpected(long nowNanos) {
        return leader.isEmpty()
                && firstFollowerNanos.isPresent()
                && nowNanos - firstFollowerNanos.getAsLong() < WAIT_NANOS;
    }
}

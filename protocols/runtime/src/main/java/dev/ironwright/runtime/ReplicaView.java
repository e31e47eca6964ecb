package dev.ironwright.runtime;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/// Exposes leadership, membership and state rebuilding for a host whose model is `@Replicated`.
public interface ReplicaView {

    /// Returns whether the host considers itself the leader.
    boolean isLeader();

    /// Returns the voting members as this host knows them, or an empty list if they are fixed.
    default List<HostName> members() {
        return List.of();
    }

    /// Returns whether this leader can serve with only these servers, or empty if its model does
    /// not define that.
    default Optional<Boolean> canServe(List<HostName> responsiveServers) {
        return Optional.empty();
    }

    /// Returns whether a client's encoded message asks to change the [#members]. The result does
    /// not depend on the host's state.
    ///
    /// @throws UnsupportedOperationException if such messages cannot be recognized
    default boolean isMembershipChange(byte[] message) {
        if (members().isEmpty()) {
            return false;
        }
        throw new UnsupportedOperationException(
                "the model's membership changes cannot be recognized");
    }

    /// Returns whether a lenient model could parse the text as `add INDEX` or `remove INDEX`.
    /// For internal use; this member is not public API.
    static boolean isMembershipText(String request) {
        return MembershipText.matches(request);
    }

    /// Returns the number of log entries that the host has applied, if its model reports that.
    default OptionalLong appliedIndex() {
        return OptionalLong.empty();
    }

    /// Returns the value that is equal on all replicas with the same [#appliedIndex], if the model
    /// names one.
    default Optional<?> appliedState() {
        return Optional.empty();
    }

    /// Returns a value that changes with each executed request, even one that fails, but not with
    /// the requests that only start elections.
    /// For internal use; this member is not public API.
    ///
    /// @param startsElections tests the index of a client
    default Optional<?> executedRequests(IntPredicate startsElections) {
        return Optional.empty();
    }

    /// Returns the requests that the host has voted for, and not executed.
    /// For internal use; this member is not public API.
    default List<String> votedRequests() {
        return List.of();
    }

    /// Returns the number of a client's newest executed request and its reply, if the model is
    /// IronRSL and remembers them.
    /// For internal use; this member is not public API.
    default Optional<Map.Entry<Long, String>> newestReply(HostName client) {
        return Optional.empty();
    }

    /// Returns whether the host is idle and would replace a lost leader at the next request.
    default boolean defersElection() {
        return false;
    }

    /// Returns whether the model defines [#rebuild].
    default boolean canRebuild() {
        return true;
    }

    /// Computes the state with which this new host can replace one that lost its disk.
    ///
    /// @param survivorViews the other servers, all at the same moment
    /// @return a [Host#state], or empty if the survivors may lack acknowledged writes
    Optional<byte[]> rebuild(Map<HostName, ReplicaView> survivorViews);

    /// Returns whether the model defines [#resize].
    default boolean canResize() {
        return false;
    }

    /// Computes the state with which this new host continues a cluster of another size.
    ///
    /// @param serverViews the servers of that cluster, all at the same moment
    /// @return a [Host#state], or empty if it might lack acknowledged writes
    default Optional<Supplier<byte[]>> resize(Map<HostName, ReplicaView> serverViews) {
        return Optional.empty();
    }
}

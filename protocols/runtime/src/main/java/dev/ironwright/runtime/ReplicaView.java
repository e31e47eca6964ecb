package dev.ironwright.runtime;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Exposes leadership, membership and state rebuilding for a host whose model is `@Replicated`.
public interface ReplicaView {

    /// Returns whether the host considers itself the leader.
    boolean isLeader();

    /// Returns the voting members as this host knows them, or an empty list if they are fixed.
    default List<HostName> members() {
        return List.of();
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
}

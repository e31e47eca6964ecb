package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a protocol whose first role replicates its data, so that its servers can report their
/// leader and replace a member that lost its disk.
///
/// The named class declares these static methods, where `S` is the state of that role:
///
/// - `boolean isLeader(S state)`, or `boolean isLeader(S state, Local at)`
/// - `Optional<S> rebuild(S initial, Map<HostId, S> survivors, Local at)` returns the state of a
///   replacement, or empty if none is safe. The survivors' states are from one moment, after which
///   they receive nothing that the lost server sent. Without this method, no member can be
///   replaced, and a backup needs all servers.
/// - `Optional<S> resize(S initial, Map<HostId, S> servers, Local at)`, optionally: the state in
///   which a server of a new cluster of another size starts, or empty if none is safe. The states
///   of all old servers are from one moment, and the packets in flight are lost. The results must
///   include every acknowledged request. No action may call it
/// - `Set<HostId> members(S state)`, only if the requests `add INDEX` and `remove INDEX` change the
///   voting members and return `done`
/// - `long term(S state)`, optionally: the term, view or ballot, which an embedded node reports
///   with its leadership. It must increase from each leader to the next
/// - `long appliedIndex(S state)`, optionally: the number of applied log entries, to report lag
///   and to reject a replica that lags at an upgrade. It is 0 for a spare, or for a host that
///   stores no data
/// - `boolean canServe(S state, Set<HostId> responsive)`, only if a leader needs other servers
///   than a majority: whether a leader can serve with these, which include this server
/// - `Object appliedState(S state)`, optionally: the part of the state that is equal on all
///   replicas with the same `appliedIndex`, which `status` compares. No action may call it, because
///   it is not part of the code digest
/// - `boolean defersElection(S state)`, only if a lost leader is not replaced until a request
///   arrives: true while no request waits. Otherwise a cluster without a leader is unhealthy.
///
/// Only `isLeader` is required:
///
/// ```java
/// @Replicated(Failover.Leadership.class)
/// public final class Failover implements Protocol<Failover.Bounds> {
///     …
///     interface Leadership {
///         static boolean isLeader(Node node) { return node.role() == Role.LEADER; }
///     }
/// }
/// ```
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Replicated {

    /// The class or interface of the model that declares the methods.
    Class<?> value();

    /// Makes the export of IronRSL, or of a copy of it, a library for the model's `StateMachine`.
    /// The class declares `term` as above, and `boolean isRead(S state, String request)`, which is
    /// true only if the request changes no state. It is not part of the code digest.
    Class<?> library() default void.class;
}

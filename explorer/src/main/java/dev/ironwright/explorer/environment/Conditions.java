package dev.ironwright.explorer.environment;

import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The fault and clock state of an [Environment], indexed by host for fast lookup during the
/// search.
public final class Conditions {

    private final Environment environment;
    private final boolean[] hostIsUp;
    private final int[] clockTicksByHost;
    private final boolean @Nullable [][] hostReceivesFrom;
    private final boolean[] hostMayCrash;
    private final boolean hasHalfClosedConnection;

    Conditions(Environment environment, List<HostId> hosts) {
        this.environment = environment;
        hasHalfClosedConnection = !environment.left().closes().isEmpty();
        hostIsUp = new boolean[hosts.size()];
        clockTicksByHost = new int[hosts.size()];
        hostReceivesFrom =
                environment.groups().isEmpty() ? null : connectivityMatrix(environment, hosts);
        hostMayCrash = new boolean[hosts.size()];
        var remainingCrashesByRole = environment.left().crashes();
        for (int hostIndex = 0; hostIndex < hosts.size(); hostIndex++) {
            hostIsUp[hostIndex] = environment.isUp(hosts.get(hostIndex));
            clockTicksByHost[hostIndex] = environment.clock(hosts.get(hostIndex)).tick();
            hostMayCrash[hostIndex] =
                    hostIsUp[hostIndex]
                            && remainingCrashesByRole.getOrDefault(hosts.get(hostIndex).role(), 0)
                                    > 0;
        }
    }

    private static boolean[][] connectivityMatrix(Environment environment, List<HostId> hosts) {
        var connections = new boolean[hosts.size()][hosts.size()];
        for (int receiverIndex = 0; receiverIndex < connections.length; receiverIndex++) {
            for (int senderIndex = 0; senderIndex < connections.length; senderIndex++) {
                connections[receiverIndex][senderIndex] =
                        environment.connects(hosts.get(senderIndex), hosts.get(receiverIndex));
            }
        }
        return connections;
    }

    Environment environment() {
        return environment;
    }

    /// Returns true if the host is running and its clock matches `requiredTick`, which may be
    /// [ActionTicks#ANY_TICK].
    public boolean acts(int hostIndex, int requiredTick) {
        return hostIsUp[hostIndex]
                && (requiredTick == ActionTicks.ANY_TICK
                        || clockTicksByHost[hostIndex] == requiredTick);
    }

    public boolean isUp(int hostIndex) {
        return hostIsUp[hostIndex];
    }

    /// Returns true unless a partition blocks packets from one host to the other.
    public boolean connects(int senderIndex, int receiverIndex) {
        return hostReceivesFrom == null || hostReceivesFrom[receiverIndex][senderIndex];
    }

    /// Returns true if some connection is closed at only one end.
    public boolean hasHalfClosedConnection() {
        return hasHalfClosedConnection;
    }

    /// Returns true if the sender has closed its connection, and the receiver has not.
    public boolean mustClose(HostId receiver, HostId sender) {
        return environment.left().mustClose(receiver, sender);
    }

    /// Returns true if the host is running and its role's crash budget is not exhausted.
    public boolean mayCrash(int hostIndex) {
        return hostMayCrash[hostIndex];
    }
}

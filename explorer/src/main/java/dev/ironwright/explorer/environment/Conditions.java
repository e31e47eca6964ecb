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
    private final int[] ticks;
    private final boolean @Nullable [][] receivesFrom;
    private final boolean[] mayCrash;

    Conditions(Environment environment, List<HostId> hosts) {
        this.environment = environment;
        hostIsUp = new boolean[hosts.size()];
        ticks = new int[hosts.size()];
        receivesFrom = environment.groups().isEmpty() ? null : connectivity(environment, hosts);
        mayCrash = new boolean[hosts.size()];
        var crashes = environment.left().crashes();
        for (int host = 0; host < hosts.size(); host++) {
            hostIsUp[host] = environment.isUp(hosts.get(host));
            ticks[host] = environment.clock(hosts.get(host)).tick();
            mayCrash[host] = hostIsUp[host] && crashes.getOrDefault(hosts.get(host).role(), 0) > 0;
        }
    }

    private static boolean[][] connectivity(Environment environment, List<HostId> hosts) {
        var connections = new boolean[hosts.size()][hosts.size()];
        for (int to = 0; to < connections.length; to++) {
            for (int from = 0; from < connections.length; from++) {
                connections[to][from] = environment.connects(hosts.get(from), hosts.get(to));
            }
        }
        return connections;
    }

    Environment environment() {
        return environment;
    }

    /// Returns true if the host is running and its clock matches `tick`, which may be
    /// [Ticks#ANY].
    public boolean acts(int host, int tick) {
        return hostIsUp[host] && (tick == Ticks.ANY || ticks[host] == tick);
    }

    public boolean isUp(int host) {
        return hostIsUp[host];
    }

    /// Returns true unless a partition blocks packets from one host to the other.
    public boolean connects(int from, int to) {
        return receivesFrom == null || receivesFrom[to][from];
    }

    /// Returns true if the host is running and its role's crash budget is not exhausted.
    public boolean mayCrash(int host) {
        return mayCrash[host];
    }
}

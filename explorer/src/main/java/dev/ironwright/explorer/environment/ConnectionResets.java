package dev.ironwright.explorer.environment;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.environment.Environments.Next;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Environment.Budget;
import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The steps that reset a connection: both ends at once, or one after the other.
final class ConnectionResets {

    private ConnectionResets() {}

    /// Returns the enabled steps. Those that reset both ends come first, so traces prefer them.
    static List<Next> after(Environment environment, List<HostId> hosts) {
        var left = environment.left();
        if (left.resets() == 0 && left.closes().isEmpty()) {
            return List.of();
        }
        var running = hosts.stream().filter(environment::isUp).toList();
        var steps = new ArrayList<Next>();
        for (int i = 0; i < running.size() && left.resets() > 0; i++) {
            for (var other : running.subList(i + 1, running.size())) {
                steps.add(next(new Step.Reset(running.get(i), other), environment, closesOf(left)));
            }
        }
        for (var host : running) {
            for (var peer : running) {
                boolean isFirst = !left.mustClose(host, peer);
                if (!isFirst || left.resets() > 0 && !host.equals(peer)) {
                    var closes =
                            isFirst
                                    ? closesWith(left, peer, host, 1)
                                    : closesWith(left, host, peer, -1);
                    steps.add(next(new Step.Close(host, peer, isFirst), environment, closes));
                }
            }
        }
        return steps;
    }

    /// A crash closes both ends of the host's connections.
    static Map<HostId, Map<HostId, Integer>> closesAfterCrash(Budget left, HostId host) {
        var closes = closesOf(left);
        closes.cellSet()
                .removeIf(it -> host.equals(it.getRowKey()) || host.equals(it.getColumnKey()));
        return closes.rowMap();
    }

    private static Table<HostId, HostId, Integer> closesWith(
            Budget left, HostId host, HostId peer, int change) {
        var closes = closesOf(left);
        int count = left.closes().getOrDefault(host, Map.of()).getOrDefault(peer, 0) + change;
        if (count == 0) {
            closes.remove(host, peer);
        } else {
            closes.put(host, peer, count);
        }
        return closes;
    }

    private static Table<HostId, HostId, Integer> closesOf(Budget left) {
        var closes = TreeBasedTable.<HostId, HostId, Integer>create();
        left.closes().forEach((host, counts) -> closes.row(host).putAll(counts));
        return closes;
    }

    private static Next next(
            Step.Environmental step,
            Environment environment,
            Table<HostId, HostId, Integer> closes) {
        var left = environment.left();
        var budget =
                new Budget(
                        left.crashes(),
                        left.drops(),
                        left.duplicates(),
                        left.partitions(),
                        left.resets() - (step.isFault() ? 1 : 0),
                        closes.rowMap());
        return new Next(step, Environments.withBudget(environment, budget));
    }
}

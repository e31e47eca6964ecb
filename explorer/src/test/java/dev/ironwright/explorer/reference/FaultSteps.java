package dev.ironwright.explorer.reference;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.reference.Steps.Next;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Environment.Budget;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Faults.Partition;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToIntBiFunction;

/// The reference semantics of faults and clocks within their budgets. Drops on lossy networks
/// are handled separately.
record FaultSteps(Instance instance) {

    List<Next> after(State state) {
        var all = new ArrayList<Next>();
        var faults = instance.setup().faults();
        faults.crashes().forEach(each -> all.addAll(crashes(each, state)));
        state.environment().down().forEach(host -> all.add(restart(host, state)));
        addPacketFaults(state, all);
        addPartitionLosses(state, all);
        partitions(state, all);
        resets(state, all);
        faults.clocks().ifPresent(clocks -> ticks(clocks, state, all));
        return all;
    }

    private <H> List<Next> crashes(Faults.Crashes<H> crashes, State state) {
        var environment = state.environment();
        var all = new ArrayList<Next>();
        for (int i = 0; i < state.hosts().size(); i++) {
            var host = state.hosts().get(i).id();
            int left = environment.left().crashes().getOrDefault(host.role(), 0);
            if (crashes.state().isInstance(state.host(i)) && environment.isUp(host) && left > 0) {
                var budget = new HashMap<>(environment.left().crashes());
                budget.put(host.role(), left - 1);
                var down = new HashSet<>(environment.down());
                down.add(host);
                var before = crashes.state().cast(state.host(i));
                var remaining =
                        withCloses(
                                with(environment.left(), budget, 0, 0, 0),
                                0,
                                (one, other) ->
                                        List.of(one, other).contains(host)
                                                ? 0
                                                : owed(environment.left(), one, other));
                var next =
                        new Environment(
                                remaining, down, environment.groups(), environment.clocks());
                for (var survivor : crashes.outcomes(before)) {
                    all.add(new Next(new Step.Crash(host), state.with(i, survivor).with(next)));
                }
            }
        }
        return all;
    }

    private static Budget with(
            Budget left, Map<String, Integer> crashes, int drops, int duplicates, int partitions) {
        return new Budget(
                crashes,
                left.drops() - drops,
                left.duplicates() - duplicates,
                left.partitions() - partitions,
                left.resets(),
                left.closes());
    }

    private static Budget reduced(Budget left, int drops, int duplicates, int partitions) {
        return with(left, left.crashes(), drops, duplicates, partitions);
    }

    private static Next restart(HostId host, State state) {
        var environment = state.environment();
        var down = new HashSet<>(environment.down());
        down.remove(host);
        var next =
                new Environment(
                        environment.left(), down, environment.groups(), environment.clocks());
        return new Next(new Step.Restart(host), state.with(next));
    }

    private void addPacketFaults(State state, List<Next> all) {
        var environment = state.environment();
        if (environment.left().drops() > 0 && !instance.setup().network().loses()) {
            var next = left(environment, reduced(environment.left(), 1, 0, 0));
            state.wire().losses().stream()
                    .filter(loss -> connected(loss, environment))
                    .forEach(l -> all.add(new Next(l.drop(), state.with(l.rest()).with(next))));
        }
        if (environment.left().duplicates() > 0) {
            var next = left(environment, reduced(environment.left(), 0, 1, 0));
            state.wire()
                    .duplications()
                    .forEach(g -> all.add(new Next(g.duplicate(), state.with(g.all()).with(next))));
        }
    }

    /// Adds a step that drops each packet crossing a network partition. These drops do not
    /// count towards the limit on lost packets.
    private void addPartitionLosses(State state, List<Next> all) {
        var network = instance.setup().network();
        if (!network.loses() && network != Network.CONNECTIONS) {
            state.wire().losses().stream()
                    .filter(loss -> !connected(loss, state.environment()))
                    .forEach(loss -> all.add(new Next(loss.drop(), state.with(loss.rest()))));
        }
    }

    private void resets(State state, List<Next> all) {
        var environment = state.environment();
        var left = environment.left();
        for (var host : instance.hosts()) {
            for (var peer : instance.hosts()) {
                if (host.equals(peer) || !environment.isUp(host) || !environment.isUp(peer)) {
                    continue;
                }
                BiConsumer<Step, Budget> add =
                        (step, budget) ->
                                all.add(new Next(step, state.with(left(environment, budget))));
                if (left.resets() > 0 && host.compareTo(peer) < 0) {
                    add.accept(new Step.Reset(host, peer), withOwed(left, 1, List.of(), 0));
                }
                if (owed(left, host, peer) > 0) {
                    add.accept(
                            new Step.Close(host, peer, false),
                            withOwed(left, 0, List.of(host, peer), -1));
                } else if (left.resets() > 0) {
                    add.accept(
                            new Step.Close(host, peer, true),
                            withOwed(left, 1, List.of(peer, host), 1));
                }
            }
        }
    }

    private static int owed(Budget left, HostId host, HostId peer) {
        return left.closes().getOrDefault(host, Map.of()).getOrDefault(peer, 0);
    }

    private Budget withOwed(Budget left, int resets, List<HostId> ends, int change) {
        return withCloses(
                left,
                resets,
                (one, other) ->
                        owed(left, one, other) + (ends.equals(List.of(one, other)) ? change : 0));
    }

    private Budget withCloses(Budget left, int resets, ToIntBiFunction<HostId, HostId> owed) {
        var closes = new HashMap<HostId, Map<HostId, Integer>>();
        for (var host : instance.hosts()) {
            for (var peer : instance.hosts()) {
                int count = owed.applyAsInt(host, peer);
                if (count > 0) {
                    closes.computeIfAbsent(host, _ -> new HashMap<>()).put(peer, count);
                }
            }
        }
        return new Budget(
                left.crashes(),
                left.drops(),
                left.duplicates(),
                left.partitions(),
                left.resets() - resets,
                closes);
    }

    private static boolean connected(Wire.Loss loss, Environment environment) {
        var packet = loss.drop().packet();
        return environment.connects(packet.source(), packet.destination());
    }

    private static Environment left(Environment environment, Budget left) {
        return new Environment(
                left, environment.down(), environment.groups(), environment.clocks());
    }

    private void partitions(State state, List<Next> all) {
        var environment = state.environment();
        if (!environment.groups().isEmpty()) {
            var healed =
                    new Environment(
                            environment.left(), environment.down(), Set.of(), environment.clocks());
            all.add(new Next(new Step.Heal(), state.with(healed)));
        } else if (environment.left().partitions() > 0) {
            var kinds = instance.setup().faults().kinds();
            for (var groups : splits(instance.hosts(), kinds)) {
                var remaining = reduced(environment.left(), 0, 0, 1);
                var next =
                        new Environment(
                                remaining, environment.down(), groups, environment.clocks());
                all.add(new Next(new Step.Partition(groups), state.with(next)));
            }
        }
    }

    /// Returns all network partitions of the given kinds. Each partition is a pair of host
    /// groups, and a host may belong to one group or to both.
    private static Set<Set<Set<HostId>>> splits(List<HostId> hosts, Set<Faults.Partition> kinds) {
        var all = new LinkedHashSet<Set<Set<HostId>>>();
        for (int assignment = 0; assignment < Math.pow(3, hosts.size()); assignment++) {
            var one = new HashSet<HostId>();
            var other = new HashSet<HostId>();
            int rest = assignment;
            for (var host : hosts) {
                if (rest % 3 != 0) {
                    one.add(host);
                }
                if (rest % 3 != 1) {
                    other.add(host);
                }
                rest /= 3;
            }
            boolean shared = one.stream().anyMatch(other::contains);
            boolean separated = one.size() < hosts.size() && other.size() < hosts.size();
            if (separated && kinds.contains(shared ? Partition.PARTIAL : Partition.COMPLETE)) {
                all.add(Set.of(Set.copyOf(one), Set.copyOf(other)));
            }
            if (separated && !shared && kinds.contains(Partition.ONE_WAY)) {
                all.add(Set.of(Set.copyOf(one)));
                all.add(Set.of(Set.copyOf(other)));
            }
        }
        return all;
    }

    private void ticks(Faults.Clocks clocks, State state, List<Next> all) {
        var environment = state.environment();
        for (var host : instance.hosts()) {
            var later = new HashMap<>(environment.clocks());
            later.merge(host, new Clock(1), (old, one) -> new Clock(old.tick() + one.tick()));
            int tick = later.get(host).tick();
            boolean withinSkew =
                    later.values().stream().allMatch(other -> tick - other.tick() <= clocks.skew());
            if (tick <= clocks.last() && withinSkew) {
                var next =
                        new Environment(
                                environment.left(),
                                environment.down(),
                                environment.groups(),
                                later);
                all.add(new Next(new Step.Tick(host), state.with(next)));
            }
        }
    }
}

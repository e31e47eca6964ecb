package dev.ironwright.explorer.environment;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Environment.Budget;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Assigns ids to environment states (crashed hosts, partitions, clocks and fault budgets), and
/// computes their successors.
///
/// Writers must hold the lock on the transition tables. Reading an existing id needs no lock.
public final class Environments {

    private final Instance instance;
    private final Faults faults;
    private final Interner values = new Interner("environment");
    private volatile Conditions[] conditions = new Conditions[16];

    /// A restart, partition change or clock tick, and the resulting environment state.
    public record Next(Step.Environmental step, Environment after) {}

    public Environments(Instance instance) {
        this.instance = instance;
        faults = instance.setup().faults();
    }

    public int initial() {
        return id(calm(instance));
    }

    /// Returns the initial environment, before any fault or tick.
    public static Environment calm(Instance instance) {
        return Environment.initial(instance.setup().faults(), instance.hosts());
    }

    public Environment value(int id) {
        return conditions[id].environment();
    }

    public int id(Environment value) {
        int before = values.size();
        int id = values.id(value);
        if (id == before) {
            if (id == conditions.length) {
                conditions = Arrays.copyOf(conditions, 2 * id);
            }
            conditions[id] = new Conditions(value, instance.hosts());
        }
        return id;
    }

    public Conditions at(int id) {
        return conditions[id];
    }

    public long word(int id) {
        return values.word(id);
    }

    /// Returns the enabled steps that involve only the environment: restarts, partition changes
    /// and ticks.
    public List<Next> after(Environment current) {
        var successors = new ArrayList<Next>();
        for (var host : current.down()) {
            var stillDown = ImmutableSet.copyOf(Sets.difference(current.down(), Set.of(host)));
            var next =
                    new Environment(current.left(), stillDown, current.groups(), current.clocks());
            successors.add(new Next(new Step.Restart(host), next));
        }
        if (!current.groups().isEmpty()) {
            var healedEnvironment =
                    new Environment(current.left(), current.down(), Set.of(), current.clocks());
            successors.add(new Next(new Step.Heal(), healedEnvironment));
        } else if (current.left().partitions() > 0) {
            new Partitions(instance.hosts(), faults.kinds())
                    .all()
                    .forEach(groups -> successors.add(partition(current, groups)));
        }
        faults.clocks().ifPresent(clocks -> successors.addAll(ticks(current, clocks)));
        return successors;
    }

    private static Next partition(Environment current, Set<Set<HostId>> groups) {
        var remainingBudget = current.left();
        var reducedBudget =
                new Budget(
                        remainingBudget.crashes(),
                        remainingBudget.drops(),
                        remainingBudget.duplicates(),
                        remainingBudget.partitions() - 1);
        return new Next(
                new Step.Partition(groups),
                new Environment(reducedBudget, current.down(), groups, current.clocks()));
    }

    private List<Next> ticks(Environment current, Faults.Clocks clocks) {
        var successors = new ArrayList<Next>();
        int slowestTick = current.clocks().values().stream().mapToInt(Clock::tick).min().orElse(0);
        for (var host : instance.hosts()) {
            int tick = current.clock(host).tick() + 1;
            if (tick <= clocks.last() && tick - slowestTick <= clocks.skew()) {
                var advancedClocks = new LinkedHashMap<>(current.clocks());
                advancedClocks.put(host, new Clock(tick));
                successors.add(
                        new Next(
                                new Step.Tick(host),
                                new Environment(
                                        current.left(),
                                        current.down(),
                                        current.groups(),
                                        advancedClocks)));
            }
        }
        return successors;
    }

    /// Returns the environment after a host crashes.
    public static Environment crashed(Environment current, HostId host) {
        var crashes = ImmutableMap.<String, Integer>builder();
        current.left()
                .crashes()
                .forEach((role, left) ->
                        crashes.put(role, role.equals(host.role()) ? left - 1 : left));
        var remainingBudget = current.left();
        var reducedBudget =
                new Budget(
                        crashes.buildOrThrow(),
                        remainingBudget.drops(),
                        remainingBudget.duplicates(),
                        remainingBudget.partitions());
        var crashedHosts = ImmutableSet.<HostId>builder().addAll(current.down()).add(host).build();
        return new Environment(reducedBudget, crashedHosts, current.groups(), current.clocks());
    }

    /// Returns the environment after a packet is dropped.
    public static Environment dropped(Environment current) {
        var left = current.left();
        return withBudget(
                current,
                new Budget(left.crashes(), left.drops() - 1, left.duplicates(), left.partitions()));
    }

    /// Returns the environment after a packet is duplicated.
    public static Environment doubled(Environment current) {
        var left = current.left();
        return withBudget(
                current,
                new Budget(left.crashes(), left.drops(), left.duplicates() - 1, left.partitions()));
    }

    private static Environment withBudget(Environment current, Budget remainingBudget) {
        return new Environment(remainingBudget, current.down(), current.groups(), current.clocks());
    }

    /// Returns the crash specification of each role that can crash, by role name.
    public Map<String, Faults.Crashes<?>> crashing() {
        var byRole = new LinkedHashMap<String, Faults.Crashes<?>>();
        for (var role : instance.setup().roles()) {
            faults.crashes().stream()
                    .filter(each -> each.state() == role.state() && each.most() > 0)
                    .forEach(each -> byRole.put(role.name(), each));
        }
        return byRole;
    }
}

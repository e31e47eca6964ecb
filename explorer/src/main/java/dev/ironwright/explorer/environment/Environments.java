package dev.ironwright.explorer.environment;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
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
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Assigns ids to environment states (crashed hosts, partitions, clocks and fault budgets), and
/// computes their successors.
///
/// Writers must hold the lock on the transition tables. Reading an existing id needs no lock.
public final class Environments {

    private static final int SAMPLED_PARTITIONS = 256;

    private final Instance instance;
    private final Faults faults;
    private final Interner interner = new Interner("environment");
    private volatile Conditions[] lookupsById = new Conditions[16];
    private Optional<List<Set<Set<HostId>>>> selectedPartitions = Optional.empty();

    /// A restart, reset, partition change or clock tick, and the resulting environment state.
    public record Next(Step.Environmental step, Environment after) {}

    public Environments(Instance instance) {
        this.instance = instance;
        faults = instance.setup().faults();
    }

    private NetworkPartitions partitions() {
        return new NetworkPartitions(instance.hosts(), faults.kinds());
    }

    /// Offers only a random sample of the partitions if there are thousands. An exhaustive search
    /// must not call this method.
    public void samplePartitionsIfMany(SplittableRandom random) {
        selectPartitionsIfMany(
                Stream.generate(() -> partitions().draw(random)).limit(SAMPLED_PARTITIONS));
    }

    /// Offers only the partitions of the given steps if there are thousands.
    public void keepPartitionsIfMany(List<Trace.Transition> steps) {
        selectPartitionsIfMany(
                steps.stream()
                        .flatMap(it ->
                                it.step() instanceof Step.Partition(var groups)
                                        ? Stream.of(groups)
                                        : Stream.empty()));
    }

    /// Offers only the allowed ones of the named partitions, and returns true, if there are thousands.
    public boolean keepNamedPartitionsIfMany(Stream<List<List<String>>> names) {
        selectPartitionsIfMany(names.flatMap(it -> partitions().named(it).stream()));
        return selectedPartitions.isPresent();
    }

    private void selectPartitionsIfMany(Stream<Set<Set<HostId>>> selection) {
        if (faults.partitions() > 0 && partitions().areMany()) {
            selectedPartitions = Optional.of(selection.distinct().toList());
        }
    }

    public int initial() {
        return id(calm(instance));
    }

    /// Returns the initial environment, before any fault or tick.
    public static Environment calm(Instance instance) {
        return Environment.initial(instance.setup().faults(), instance.hosts());
    }

    public Environment value(int environmentId) {
        return lookupsById[environmentId].environment();
    }

    public int id(Environment environment) {
        int sizeBefore = interner.size();
        int environmentId = interner.id(environment);
        if (environmentId == sizeBefore) {
            if (environmentId == lookupsById.length) {
                lookupsById = Arrays.copyOf(lookupsById, 2 * environmentId);
            }
            lookupsById[environmentId] = new Conditions(environment, instance.hosts());
        }
        return environmentId;
    }

    public Conditions at(int environmentId) {
        return lookupsById[environmentId];
    }

    public long word(int environmentId) {
        return interner.word(environmentId);
    }

    /// Returns the enabled steps that involve only the environment: restarts, partition changes,
    /// resets and ticks.
    public List<Next> after(Environment environment) {
        var successors = new ArrayList<Next>();
        for (var host : environment.down()) {
            var hostsStillDown =
                    ImmutableSet.copyOf(Sets.difference(environment.down(), Set.of(host)));
            var nextEnvironment =
                    new Environment(
                            environment.left(),
                            hostsStillDown,
                            environment.groups(),
                            environment.clocks());
            successors.add(new Next(new Step.Restart(host), nextEnvironment));
        }
        if (!environment.groups().isEmpty()) {
            var healedEnvironment =
                    new Environment(
                            environment.left(), environment.down(), Set.of(), environment.clocks());
            successors.add(new Next(new Step.Heal(), healedEnvironment));
        } else if (environment.left().partitions() > 0) {
            selectedPartitions
                    .map(List::stream)
                    .orElseGet(() -> partitions().allPartitions())
                    .forEach(partitionGroups ->
                            successors.add(partitionTransition(environment, partitionGroups)));
        }
        successors.addAll(ConnectionResets.after(environment, instance.hosts()));
        faults.clocks()
                .ifPresent(clocks -> successors.addAll(tickTransitions(environment, clocks)));
        return successors;
    }

    private static Next partitionTransition(
            Environment environment, Set<Set<HostId>> partitionGroups) {
        var remainingBudget = environment.left();
        var reducedBudget =
                new Budget(
                        remainingBudget.crashes(),
                        remainingBudget.drops(),
                        remainingBudget.duplicates(),
                        remainingBudget.partitions() - 1,
                        remainingBudget.resets(),
                        remainingBudget.closes());
        return new Next(
                new Step.Partition(partitionGroups),
                new Environment(
                        reducedBudget, environment.down(), partitionGroups, environment.clocks()));
    }

    private List<Next> tickTransitions(Environment environment, Faults.Clocks clocks) {
        var successors = new ArrayList<Next>();
        int slowestTick =
                environment.clocks().values().stream().mapToInt(Clock::tick).min().orElse(0);
        for (var host : instance.hosts()) {
            int nextTick = environment.clock(host).tick() + 1;
            if (nextTick <= clocks.last() && nextTick - slowestTick <= clocks.skew()) {
                var advancedClocks = new LinkedHashMap<>(environment.clocks());
                advancedClocks.put(host, new Clock(nextTick));
                successors.add(
                        new Next(
                                new Step.Tick(host),
                                new Environment(
                                        environment.left(),
                                        environment.down(),
                                        environment.groups(),
                                        advancedClocks)));
            }
        }
        return successors;
    }

    /// Returns the environment after a host crashes.
    public static Environment crashed(Environment environment, HostId host) {
        var remainingCrashesByRole = ImmutableMap.<String, Integer>builder();
        environment
                .left()
                .crashes()
                .forEach((roleName, remainingCrashes) ->
                        remainingCrashesByRole.put(
                                roleName,
                                roleName.equals(host.role())
                                        ? remainingCrashes - 1
                                        : remainingCrashes));
        var remainingBudget = environment.left();
        var reducedBudget =
                new Budget(
                        remainingCrashesByRole.buildOrThrow(),
                        remainingBudget.drops(),
                        remainingBudget.duplicates(),
                        remainingBudget.partitions(),
                        remainingBudget.resets(),
                        ConnectionResets.closesAfterCrash(remainingBudget, host));
        var crashedHosts =
                ImmutableSet.<HostId>builder().addAll(environment.down()).add(host).build();
        return new Environment(
                reducedBudget, crashedHosts, environment.groups(), environment.clocks());
    }

    /// Returns the environment after a packet is dropped.
    public static Environment dropped(Environment environment) {
        var remainingBudget = environment.left();
        return withBudget(
                environment,
                new Budget(
                        remainingBudget.crashes(),
                        remainingBudget.drops() - 1,
                        remainingBudget.duplicates(),
                        remainingBudget.partitions(),
                        remainingBudget.resets(),
                        remainingBudget.closes()));
    }

    /// Returns the environment after a packet is duplicated.
    public static Environment doubled(Environment environment) {
        var remainingBudget = environment.left();
        return withBudget(
                environment,
                new Budget(
                        remainingBudget.crashes(),
                        remainingBudget.drops(),
                        remainingBudget.duplicates() - 1,
                        remainingBudget.partitions(),
                        remainingBudget.resets(),
                        remainingBudget.closes()));
    }

    static Environment withBudget(Environment environment, Budget remainingBudget) {
        return new Environment(
                remainingBudget, environment.down(), environment.groups(), environment.clocks());
    }

    /// Returns the crash specification of each role that can crash, by role name.
    public Map<String, Faults.Crashes<?>> crashing() {
        var crashSpecsByRole = new LinkedHashMap<String, Faults.Crashes<?>>();
        for (var role : instance.setup().roles()) {
            faults.crashes().stream()
                    .filter(crashSpec -> crashSpec.state() == role.state() && crashSpec.most() > 0)
                    .forEach(crashSpec -> crashSpecsByRole.put(role.name(), crashSpec));
        }
        return crashSpecsByRole;
    }
}

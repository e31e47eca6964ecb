package dev.ironwright.invariants.claims;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.History.Event;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Sequential;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// An incremental linearizability checker for client histories.
///
/// For each history it caches the possible configurations of the sequential specification,
/// derived from those of the history without its last event. At a response, pending
/// operations are executed in every order, and the configurations that yield the observed
/// result are kept. The history is linearizable if any configuration remains.
public final class Linearizability {

    private final Map<Key, Set<Configuration>> configurationsByHistory = new ConcurrentHashMap<>();

    private record Key(Sequential<?, ?> specification, int executions, History history) {

        Key withoutLastEvent() {
            return new Key(specification, executions, history.withoutLast());
        }
    }

    /// A state of the sequential specification, with the operations executed to reach it.
    ///
    /// @param executionCounts the execution count of each operation, by client and index
    /// @param results the results that each client's pending operation could return
    private record Configuration(
            Object state, List<List<Integer>> executionCounts, List<Set<Object>> results) {}

    public boolean isLinearizable(Linearizable claim) {
        return !configurationsOf(
                        new Key(claim.specification(), claim.executions(), claim.history()))
                .isEmpty();
    }

    private Set<Configuration> configurationsOf(Key key) {
        var configurations = configurationsByHistory.get(key);
        if (configurations == null) {
            configurations = computeConfigurations(key);
            configurationsByHistory.put(key, configurations);
        }
        return configurations;
    }

    private Set<Configuration> computeConfigurations(Key key) {
        var lastEvent = key.history.last();
        if (lastEvent.isEmpty()) {
            return Set.of(initial(key));
        }
        var previousConfigs = configurationsOf(key.withoutLastEvent());
        return switch (lastEvent.get()) {
            case Event.Invoked(int client, var _) ->
                    previousConfigs.stream()
                            .map(config -> afterInvocation(config, client))
                            .collect(ImmutableSet.toImmutableSet());
            case Event.Returned(int client, var _, History.Abandoned _) ->
                    previousConfigs.stream()
                            .map(config -> afterResponse(config, client))
                            .collect(ImmutableSet.toImmutableSet());
            case Event.Returned(int client, var _, var result) ->
                    closure(key.withoutLastEvent(), previousConfigs).stream()
                            .filter(config -> config.results.get(client).contains(result))
                            .map(config -> afterResponse(config, client))
                            .collect(ImmutableSet.toImmutableSet());
        };
    }

    private static Configuration initial(Key key) {
        var clients = key.history.clients();
        return new Configuration(
                key.specification.initial(),
                clients.stream().map(_ -> List.<Integer>of()).toList(),
                clients.stream().map(_ -> Set.of()).toList());
    }

    private static Configuration afterInvocation(Configuration config, int client) {
        var clientCounts = new ArrayList<>(config.executionCounts.get(client));
        clientCounts.add(0);
        return new Configuration(
                config.state,
                withElement(config.executionCounts, client, List.copyOf(clientCounts)),
                config.results);
    }

    private static Configuration afterResponse(Configuration config, int client) {
        return new Configuration(
                config.state,
                config.executionCounts,
                withElement(config.results, client, Set.of()));
    }

    /// Returns all configurations of the sequential specification that are reachable from the
    /// given ones by executing zero or more client operations.
    private static Set<Configuration> closure(Key key, Set<Configuration> configs) {
        var reachableConfigs = new LinkedHashSet<>(configs);
        var pending = new ArrayDeque<>(configs);
        while (!pending.isEmpty()) {
            var config = pending.remove();
            for (var next : successors(key, config)) {
                if (reachableConfigs.add(next)) {
                    pending.add(next);
                }
            }
        }
        return reachableConfigs;
    }

    private static List<Configuration> successors(Key key, Configuration config) {
        var successors = new ArrayList<Configuration>();
        for (int client = 0; client < config.executionCounts.size(); client++) {
            for (int index = 0; index < config.executionCounts.get(client).size(); index++) {
                if (config.executionCounts.get(client).get(index) < key.executions) {
                    successors.add(afterExecution(key, config, client, index));
                }
            }
        }
        return successors;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Configuration afterExecution(
            Key key, Configuration config, int client, int index) {
        var clientHistory = key.history.clients().get(client);
        var call = clientHistory.all().get(index).call();
        var response =
                ((Sequential<Object, Object>) (Sequential) key.specification)
                        .execute(config.state, call);
        var clientCounts = new ArrayList<>(config.executionCounts.get(client));
        clientCounts.set(index, clientCounts.get(index) + 1);
        var results =
                index < clientHistory.done().size()
                        ? config.results
                        : withElement(
                                config.results,
                                client,
                                ImmutableSet.builder()
                                        .addAll(config.results.get(client))
                                        .add(response.result())
                                        .build());
        return new Configuration(
                response.state(),
                withElement(config.executionCounts, client, List.copyOf(clientCounts)),
                results);
    }

    private static <T> List<T> withElement(List<T> list, int index, T value) {
        var updatedList = new ArrayList<>(list);
        updatedList.set(index, value);
        return List.copyOf(updatedList);
    }
}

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
        var found = configurationsByHistory.get(key);
        if (found == null) {
            found = compute(key);
            configurationsByHistory.put(key, found);
        }
        return found;
    }

    private Set<Configuration> compute(Key key) {
        var last = key.history.last();
        if (last.isEmpty()) {
            return Set.of(initial(key));
        }
        var before = configurationsOf(key.withoutLastEvent());
        return switch (last.get()) {
            case Event.Invoked(int client, var _) ->
                    before.stream()
                            .map(config -> afterInvocation(config, client))
                            .collect(ImmutableSet.toImmutableSet());
            case Event.Returned(int client, var _, History.Abandoned _) ->
                    before.stream()
                            .map(config -> afterResponse(config, client))
                            .collect(ImmutableSet.toImmutableSet());
            case Event.Returned(int client, var _, var result) ->
                    closure(key.withoutLastEvent(), before).stream()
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

    /// Returns the given configurations and all that are reachable from them by executing
    /// further operations.
    private static Set<Configuration> closure(Key key, Set<Configuration> configs) {
        var all = new LinkedHashSet<>(configs);
        var pending = new ArrayDeque<>(configs);
        while (!pending.isEmpty()) {
            var config = pending.remove();
            for (var next : successors(key, config)) {
                if (all.add(next)) {
                    pending.add(next);
                }
            }
        }
        return all;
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
        var changed = new ArrayList<>(list);
        changed.set(index, value);
        return List.copyOf(changed);
    }
}

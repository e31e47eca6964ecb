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
/// derived from those of the history without its last event. At a response, pending operations
/// are executed in every order, and the configurations that yield the observed result are kept.
/// The history is linearizable if any configuration remains.
public final class Linearizability {

    private final Map<Key, Set<Configuration>> known = new ConcurrentHashMap<>();

    private record Key(Sequential<?, ?> specification, int executions, History history) {

        Key before() {
            return new Key(specification, executions, history.withoutLast());
        }
    }

    /// A state of the sequential specification, with the operations executed to reach it.
    ///
    /// @param times the execution count of each operation, by client and index
    /// @param results the results that each client's pending operation could return
    private record Configuration(
            Object state, List<List<Integer>> times, List<Set<Object>> results) {}

    public boolean explain(Linearizable claim) {
        return !configs(new Key(claim.specification(), claim.executions(), claim.history()))
                .isEmpty();
    }

    private Set<Configuration> configs(Key key) {
        var found = known.get(key);
        if (found == null) {
            found = compute(key);
            known.put(key, found);
        }
        return found;
    }

    private Set<Configuration> compute(Key key) {
        var last = key.history.last();
        if (last.isEmpty()) {
            return Set.of(initial(key));
        }
        var before = configs(key.before());
        return switch (last.get()) {
            case Event.Invoked(int client, var _) ->
                    before.stream()
                            .map(config -> invoked(config, client))
                            .collect(ImmutableSet.toImmutableSet());
            case Event.Returned(int client, var _, History.Abandoned _) ->
                    before.stream()
                            .map(config -> returned(config, client))
                            .collect(ImmutableSet.toImmutableSet());
            case Event.Returned(int client, var _, var result) ->
                    closure(key.before(), before).stream()
                            .filter(config -> config.results.get(client).contains(result))
                            .map(config -> returned(config, client))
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

    private static Configuration invoked(Configuration config, int client) {
        var mine = new ArrayList<>(config.times.get(client));
        mine.add(0);
        return new Configuration(
                config.state, with(config.times, client, List.copyOf(mine)), config.results);
    }

    private static Configuration returned(Configuration config, int client) {
        return new Configuration(
                config.state, config.times, with(config.results, client, Set.of()));
    }

    /// Returns all configurations reachable by executing further operations.
    private static Set<Configuration> closure(Key key, Set<Configuration> configs) {
        var all = new LinkedHashSet<>(configs);
        var open = new ArrayDeque<>(configs);
        while (!open.isEmpty()) {
            var config = open.remove();
            for (var next : successors(key, config)) {
                if (all.add(next)) {
                    open.add(next);
                }
            }
        }
        return all;
    }

    private static List<Configuration> successors(Key key, Configuration config) {
        var successors = new ArrayList<Configuration>();
        for (int client = 0; client < config.times.size(); client++) {
            for (int index = 0; index < config.times.get(client).size(); index++) {
                if (config.times.get(client).get(index) < key.executions) {
                    successors.add(executed(key, config, client, index));
                }
            }
        }
        return successors;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Configuration executed(Key key, Configuration config, int client, int index) {
        var at = key.history.clients().get(client);
        var call = at.all().get(index).call();
        var answer =
                ((Sequential<Object, Object>) (Sequential) key.specification)
                        .execute(config.state, call);
        var mine = new ArrayList<>(config.times.get(client));
        mine.set(index, mine.get(index) + 1);
        var results =
                index < at.done().size()
                        ? config.results
                        : with(
                                config.results,
                                client,
                                ImmutableSet.builder()
                                        .addAll(config.results.get(client))
                                        .add(answer.result())
                                        .build());
        return new Configuration(
                answer.state(), with(config.times, client, List.copyOf(mine)), results);
    }

    private static <T> List<T> with(List<T> list, int place, T value) {
        var changed = new ArrayList<>(list);
        changed.set(place, value);
        return List.copyOf(changed);
    }
}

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
public final class LinearizabilityChecker {

    private final Map<HistoryKey, Set<Configuration>> configurationsByHistory =
            new ConcurrentHashMap<>();

    private record HistoryKey(Sequential<?, ?> specification, int maxExecutions, History history) {

        HistoryKey withoutLastEvent() {
            return new HistoryKey(specification, maxExecutions, history.withoutLast());
        }
    }

    /// A state of the sequential specification, with the operations executed to reach it.
    ///
    /// @param executionCounts the execution count of each operation, by client and index
    /// @param pendingResultsByClient the results that each client's pending operation could return
    private record Configuration(
            Object specificationState,
            List<List<Integer>> executionCounts,
            List<Set<Object>> pendingResultsByClient) {}

    public boolean isLinearizable(Linearizable claim) {
        return !configurationsOf(
                        new HistoryKey(claim.specification(), claim.executions(), claim.history()))
                .isEmpty();
    }

    private Set<Configuration> configurationsOf(HistoryKey historyKey) {
        var configurations = configurationsByHistory.get(historyKey);
        if (configurations == null) {
            configurations = computeConfigurations(historyKey);
            configurationsByHistory.put(historyKey, configurations);
        }
        return configurations;
    }

    private Set<Configuration> computeConfigurations(HistoryKey historyKey) {
        var lastEvent = historyKey.history.last();
        if (lastEvent.isEmpty()) {
            return Set.of(initialConfiguration(historyKey));
        }
        var previousConfigs = configurationsOf(historyKey.withoutLastEvent());
        return switch (lastEvent.get()) {
            case Event.Invoked(int clientIndex, var _) ->
                    previousConfigs.stream()
                            .map(config -> afterInvocation(config, clientIndex))
                            .collect(ImmutableSet.toImmutableSet());
            case Event.Returned(int clientIndex, var _, History.Abandoned _) ->
                    previousConfigs.stream()
                            .map(config -> afterResponse(config, clientIndex))
                            .collect(ImmutableSet.toImmutableSet());
            case Event.Returned(int clientIndex, var _, var observedResult) ->
                    reachableConfigurations(historyKey.withoutLastEvent(), previousConfigs).stream()
                            .filter(config ->
                                    config.pendingResultsByClient
                                            .get(clientIndex)
                                            .contains(observedResult))
                            .map(config -> afterResponse(config, clientIndex))
                            .collect(ImmutableSet.toImmutableSet());
        };
    }

    private static Configuration initialConfiguration(HistoryKey historyKey) {
        var clients = historyKey.history.clients();
        return new Configuration(
                historyKey.specification.initial(),
                clients.stream().map(_ -> List.<Integer>of()).toList(),
                clients.stream().map(_ -> Set.of()).toList());
    }

    private static Configuration afterInvocation(Configuration config, int clientIndex) {
        var clientExecutionCounts = new ArrayList<>(config.executionCounts.get(clientIndex));
        clientExecutionCounts.add(0);
        return new Configuration(
                config.specificationState,
                withElement(
                        config.executionCounts, clientIndex, List.copyOf(clientExecutionCounts)),
                config.pendingResultsByClient);
    }

    private static Configuration afterResponse(Configuration config, int clientIndex) {
        return new Configuration(
                config.specificationState,
                config.executionCounts,
                withElement(config.pendingResultsByClient, clientIndex, Set.of()));
    }

    /// Returns all configurations of the sequential specification that are reachable from the
    /// given ones by executing zero or more client operations.
    private static Set<Configuration> reachableConfigurations(
            HistoryKey historyKey, Set<Configuration> configs) {
        var reachableConfigs = new LinkedHashSet<>(configs);
        var configsToExpand = new ArrayDeque<>(configs);
        while (!configsToExpand.isEmpty()) {
            var config = configsToExpand.remove();
            for (var nextConfig : successors(historyKey, config)) {
                if (reachableConfigs.add(nextConfig)) {
                    configsToExpand.add(nextConfig);
                }
            }
        }
        return reachableConfigs;
    }

    private static List<Configuration> successors(HistoryKey historyKey, Configuration config) {
        var successors = new ArrayList<Configuration>();
        for (int clientIndex = 0; clientIndex < config.executionCounts.size(); clientIndex++) {
            for (int operationIndex = 0;
                    operationIndex < config.executionCounts.get(clientIndex).size();
                    operationIndex++) {
                if (config.executionCounts.get(clientIndex).get(operationIndex)
                        < historyKey.maxExecutions) {
                    successors.add(afterExecution(historyKey, config, clientIndex, operationIndex));
                }
            }
        }
        return successors;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Configuration afterExecution(
            HistoryKey historyKey, Configuration config, int clientIndex, int operationIndex) {
        var clientHistory = historyKey.history.clients().get(clientIndex);
        var operation = clientHistory.all().get(operationIndex).call();
        var response =
                ((Sequential<Object, Object>) (Sequential) historyKey.specification)
                        .execute(config.specificationState, operation);
        var clientExecutionCounts = new ArrayList<>(config.executionCounts.get(clientIndex));
        clientExecutionCounts.set(operationIndex, clientExecutionCounts.get(operationIndex) + 1);
        var pendingResultsByClient =
                operationIndex < clientHistory.done().size()
                        ? config.pendingResultsByClient
                        : withElement(
                                config.pendingResultsByClient,
                                clientIndex,
                                ImmutableSet.builder()
                                        .addAll(config.pendingResultsByClient.get(clientIndex))
                                        .add(response.result())
                                        .build());
        return new Configuration(
                response.state(),
                withElement(
                        config.executionCounts, clientIndex, List.copyOf(clientExecutionCounts)),
                pendingResultsByClient);
    }

    private static <T> List<T> withElement(List<T> list, int index, T value) {
        var updatedList = new ArrayList<>(list);
        updatedList.set(index, value);
        return List.copyOf(updatedList);
    }
}

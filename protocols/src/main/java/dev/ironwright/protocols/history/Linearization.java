package dev.ironwright.protocols.history;

import com.google.common.collect.ImmutableList;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Searches for a linearization of a history by backtracking.
///
/// @param executions the maximum number of times that an operation may take effect
public record Linearization(Sequential<?, ?> specification, int executions) {

    /// One execution of an operation in a linearization.
    ///
    /// @param index the operation's 0-based index among those of its client
    public record Execution(int client, int index, Object call, Object result) {}

    /// A node of the linearization search.
    ///
    /// @param specificationState the state of the sequential specification
    /// @param executionCounts the execution count of each operation, by client and index
    /// @param matchedCounts the number of operations of each client whose result has been matched
    private record SearchNode(
            Object specificationState,
            List<List<Integer>> executionCounts,
            List<Integer> matchedCounts) {}

    /// Returns a linearization of the history, if one exists.
    public Optional<List<Execution>> order(History history) {
        return new LinearizationSearch(history)
                .findLinearizationFrom(initialNode(history), ImmutableList.of());
    }

    /// Returns the results of a client's pending operation that keep the history linearizable.
    public Set<Object> results(History history, int clientIndex) {
        var search = new LinearizationSearch(history);
        var attemptedResults = new LinkedHashSet<Object>();
        search.collectPendingResults(initialNode(history), clientIndex, attemptedResults);
        attemptedResults.removeIf(result -> order(history.returned(clientIndex, result)).isEmpty());
        return attemptedResults;
    }

    private SearchNode initialNode(History history) {
        return new SearchNode(
                specification.initial(),
                history.clients().stream()
                        .map(client -> Collections.nCopies(client.all().size(), 0))
                        .toList(),
                history.clients().stream().map(client -> skipAbandoned(client, 0)).toList());
    }

    /// Returns the index of the client's first operation at or after `startIndex` that was not
    /// abandoned. Abandoned operations have no result, so later operations need not wait for
    /// them.
    private static int skipAbandoned(History.Client client, int startIndex) {
        int operationIndex = startIndex;
        while (operationIndex < client.done().size()
                && client.done().get(operationIndex).isAbandoned()) {
            operationIndex++;
        }
        return operationIndex;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Sequential.Answer<?> execute(Object state, Object call) {
        return ((Sequential) specification).execute(state, call);
    }

    /// A depth-first search over orders of operations that visits each node once.
    private final class LinearizationSearch {

        private final History history;
        private final Set<SearchNode> visitedNodes = new HashSet<>();

        LinearizationSearch(History history) {
            this.history = history;
        }

        Optional<List<Execution>> findLinearizationFrom(
                SearchNode node, ImmutableList<Execution> prefix) {
            if (isComplete(node)) {
                return Optional.of(prefix);
            }
            if (!visitedNodes.add(node)) {
                return Optional.empty();
            }
            for (var execution : enabledExecutions(node)) {
                var extendedPrefix =
                        ImmutableList.<Execution>builder().addAll(prefix).add(execution).build();
                var linearization =
                        findLinearizationFrom(successor(node, execution), extendedPrefix);
                if (linearization.isPresent()) {
                    return linearization;
                }
            }
            return Optional.empty();
        }

        /// Adds whatever executions of the pending operation of a client give.
        void collectPendingResults(SearchNode node, int clientIndex, Set<Object> results) {
            if (!visitedNodes.add(node)) {
                return;
            }
            int pendingIndex = history.clients().get(clientIndex).done().size();
            for (var execution : enabledExecutions(node)) {
                if (execution.client == clientIndex && execution.index == pendingIndex) {
                    results.add(execution.result);
                }
                collectPendingResults(successor(node, execution), clientIndex, results);
            }
        }

        private boolean isComplete(SearchNode node) {
            for (int clientIndex = 0; clientIndex < node.matchedCounts.size(); clientIndex++) {
                if (node.matchedCounts.get(clientIndex)
                        < history.clients().get(clientIndex).done().size()) {
                    return false;
                }
            }
            return true;
        }

        private List<Execution> enabledExecutions(SearchNode node) {
            var enabledExecutions = new ArrayList<Execution>();
            for (int clientIndex = 0; clientIndex < history.clients().size(); clientIndex++) {
                var operations = history.clients().get(clientIndex).all();
                int lastOperationIndex =
                        Math.min(node.matchedCounts.get(clientIndex), operations.size() - 1);
                for (int operationIndex = 0;
                        operationIndex <= lastOperationIndex;
                        operationIndex++) {
                    var operation = operations.get(operationIndex);
                    boolean mayExecute =
                            node.executionCounts.get(clientIndex).get(operationIndex) < executions;
                    if (mayExecute
                            && arePredecessorsMatched(operation.before(), node.matchedCounts)) {
                        var response = execute(node.specificationState, operation.call());
                        enabledExecutions.add(
                                new Execution(
                                        clientIndex,
                                        operationIndex,
                                        operation.call(),
                                        response.result()));
                    }
                }
            }
            return enabledExecutions;
        }

        private static boolean arePredecessorsMatched(
                List<Integer> predecessorCounts, List<Integer> matchedCounts) {
            for (int clientIndex = 0; clientIndex < predecessorCounts.size(); clientIndex++) {
                if (matchedCounts.get(clientIndex) < predecessorCounts.get(clientIndex)) {
                    return false;
                }
            }
            return true;
        }

        private SearchNode successor(SearchNode node, Execution execution) {
            var operation = history.clients().get(execution.client).all().get(execution.index);
            var clientExecutionCounts = new ArrayList<>(node.executionCounts.get(execution.client));
            clientExecutionCounts.set(
                    execution.index, clientExecutionCounts.get(execution.index) + 1);
            var executionCounts = new ArrayList<>(node.executionCounts);
            executionCounts.set(execution.client, List.copyOf(clientExecutionCounts));
            var matchedCounts = new ArrayList<>(node.matchedCounts);
            boolean matchesResult = operation.result().equals(Optional.of(execution.result));
            if (matchesResult && execution.index == matchedCounts.get(execution.client)) {
                var client = history.clients().get(execution.client);
                matchedCounts.set(execution.client, skipAbandoned(client, execution.index + 1));
            }
            return new SearchNode(
                    execute(node.specificationState, execution.call).state(),
                    List.copyOf(executionCounts),
                    List.copyOf(matchedCounts));
        }
    }
}

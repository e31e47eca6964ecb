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
    /// @param state the state of the sequential specification
    /// @param executionCounts the execution count of each operation, by client and index
    /// @param matched the number of operations of each client whose result has been matched
    private record Node(Object state, List<List<Integer>> executionCounts, List<Integer> matched) {}

    /// Returns a linearization of the history, if one exists.
    public Optional<List<Execution>> order(History history) {
        return new Search(history).from(start(history), ImmutableList.of());
    }

    /// Returns the results of a client's pending operation that keep the history linearizable.
    public Set<Object> results(History history, int client) {
        var search = new Search(history);
        var attemptedResults = new LinkedHashSet<Object>();
        search.collect(start(history), client, attemptedResults);
        attemptedResults.removeIf(result -> order(history.returned(client, result)).isEmpty());
        return attemptedResults;
    }

    private Node start(History history) {
        return new Node(
                specification.initial(),
                history.clients().stream()
                        .map(client -> Collections.nCopies(client.all().size(), 0))
                        .toList(),
                history.clients().stream().map(client -> skipAbandoned(client, 0)).toList());
    }

    /// Returns the index of the client's first operation at or after `start` that was not
    /// abandoned. Abandoned operations have no result, so later operations need not wait for
    /// them.
    private static int skipAbandoned(History.Client client, int start) {
        int index = start;
        while (index < client.done().size() && client.done().get(index).isAbandoned()) {
            index++;
        }
        return index;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Sequential.Answer<?> execute(Object state, Object call) {
        return ((Sequential) specification).execute(state, call);
    }

    /// A depth-first search over orders of operations that visits each node once.
    private final class Search {

        private final History history;
        private final Set<Node> visitedNodes = new HashSet<>();

        Search(History history) {
            this.history = history;
        }

        Optional<List<Execution>> from(Node node, ImmutableList<Execution> prefix) {
            if (isComplete(node)) {
                return Optional.of(prefix);
            }
            if (!visitedNodes.add(node)) {
                return Optional.empty();
            }
            for (var execution : enabledExecutions(node)) {
                var extendedPrefix =
                        ImmutableList.<Execution>builder().addAll(prefix).add(execution).build();
                var linearization = from(successor(node, execution), extendedPrefix);
                if (linearization.isPresent()) {
                    return linearization;
                }
            }
            return Optional.empty();
        }

        /// Adds whatever executions of the pending operation of a client give.
        void collect(Node node, int client, Set<Object> results) {
            if (!visitedNodes.add(node)) {
                return;
            }
            int pending = history.clients().get(client).done().size();
            for (var execution : enabledExecutions(node)) {
                if (execution.client == client && execution.index == pending) {
                    results.add(execution.result);
                }
                collect(successor(node, execution), client, results);
            }
        }

        private boolean isComplete(Node node) {
            for (int client = 0; client < node.matched.size(); client++) {
                if (node.matched.get(client) < history.clients().get(client).done().size()) {
                    return false;
                }
            }
            return true;
        }

        private List<Execution> enabledExecutions(Node node) {
            var enabled = new ArrayList<Execution>();
            for (int client = 0; client < history.clients().size(); client++) {
                var operations = history.clients().get(client).all();
                int lastIndex = Math.min(node.matched.get(client), operations.size() - 1);
                for (int index = 0; index <= lastIndex; index++) {
                    var operation = operations.get(index);
                    boolean mayExecute = node.executionCounts.get(client).get(index) < executions;
                    if (mayExecute && allMatched(operation.before(), node.matched)) {
                        var response = execute(node.state, operation.call());
                        enabled.add(
                                new Execution(client, index, operation.call(), response.result()));
                    }
                }
            }
            return enabled;
        }

        private static boolean allMatched(List<Integer> before, List<Integer> matched) {
            for (int client = 0; client < before.size(); client++) {
                if (matched.get(client) < before.get(client)) {
                    return false;
                }
            }
            return true;
        }

        private Node successor(Node node, Execution execution) {
            var operation = history.clients().get(execution.client).all().get(execution.index);
            var clientCounts = new ArrayList<>(node.executionCounts.get(execution.client));
            clientCounts.set(execution.index, clientCounts.get(execution.index) + 1);
            var executionCounts = new ArrayList<>(node.executionCounts);
            executionCounts.set(execution.client, List.copyOf(clientCounts));
            var matched = new ArrayList<>(node.matched);
            boolean matchesResult = operation.result().equals(Optional.of(execution.result));
            if (matchesResult && execution.index == matched.get(execution.client)) {
                var client = history.clients().get(execution.client);
                matched.set(execution.client, skipAbandoned(client, execution.index + 1));
            }
            return new Node(
                    execute(node.state, execution.call).state(),
                    List.copyOf(executionCounts),
                    List.copyOf(matched));
        }
    }
}

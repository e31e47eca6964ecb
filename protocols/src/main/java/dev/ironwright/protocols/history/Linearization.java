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
        var tried = new LinkedHashSet<Object>();
        search.collect(start(history), client, tried);
        tried.removeIf(result -> order(history.returned(client, result)).isEmpty());
        return tried;
    }

    private Node start(History history) {
        return new Node(
                specification.initial(),
                history.clients().stream()
                        .map(client -> Collections.nCopies(client.all().size(), 0))
                        .toList(),
                history.clients().stream().map(client -> skipAbandoned(client, 0)).toList());
    }

    /// Returns the first index from `start` on whose operation was not abandoned. Abandoned
    /// operations need no result and do not hold back later ones.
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
        private final Set<Node> tried = new HashSet<>();

        Search(History history) {
            this.history = history;
        }

        Optional<List<Execution>> from(Node node, ImmutableList<Execution> prefix) {
            if (isComplete(node)) {
                return Optional.of(prefix);
            }
            if (!tried.add(node)) {
                return Optional.empty();
            }
            for (var next : enabledExecutions(node)) {
                var longer = ImmutableList.<Execution>builder().addAll(prefix).add(next).build();
                var found = from(after(node, next), longer);
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        }

        /// Adds whatever executions of the pending operation of a client give.
        void collect(Node node, int client, Set<Object> results) {
            if (!tried.add(node)) {
                return;
            }
            int pending = history.clients().get(client).done().size();
            for (var next : enabledExecutions(node)) {
                if (next.client == client && next.index == pending) {
                    results.add(next.result);
                }
                collect(after(node, next), client, results);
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
                int last = Math.min(node.matched.get(client), operations.size() - 1);
                for (int index = 0; index <= last; index++) {
                    var operation = operations.get(index);
                    boolean mayExecute = node.executionCounts.get(client).get(index) < executions;
                    if (mayExecute && allMatched(operation.before(), node.matched)) {
                        var answer = execute(node.state, operation.call());
                        enabled.add(
                                new Execution(client, index, operation.call(), answer.result()));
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

        private Node after(Node node, Execution next) {
            var operation = history.clients().get(next.client).all().get(next.index);
            var clientCounts = new ArrayList<>(node.executionCounts.get(next.client));
            clientCounts.set(next.index, clientCounts.get(next.index) + 1);
            var executionCounts = new ArrayList<>(node.executionCounts);
            executionCounts.set(next.client, List.copyOf(clientCounts));
            var matched = new ArrayList<>(node.matched);
            boolean matchesResult = operation.result().equals(Optional.of(next.result));
            if (matchesResult && next.index == matched.get(next.client)) {
                var client = history.clients().get(next.client);
                matched.set(next.client, skipAbandoned(client, next.index + 1));
            }
            return new Node(
                    execute(node.state, next.call).state(),
                    List.copyOf(executionCounts),
                    List.copyOf(matched));
        }
    }
}

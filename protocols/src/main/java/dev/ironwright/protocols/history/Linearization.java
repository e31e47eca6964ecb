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
    /// @param times the execution count of each operation, by client and index
    /// @param answered the number of operations of each client whose result has been matched
    private record Place(Object state, List<List<Integer>> times, List<Integer> answered) {}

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

    private Place start(History history) {
        return new Place(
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
        private final Set<Place> tried = new HashSet<>();

        Search(History history) {
            this.history = history;
        }

        Optional<List<Execution>> from(Place place, ImmutableList<Execution> sofar) {
            if (isComplete(place)) {
                return Optional.of(sofar);
            }
            if (!tried.add(place)) {
                return Optional.empty();
            }
            for (var next : possible(place)) {
                var longer = ImmutableList.<Execution>builder().addAll(sofar).add(next).build();
                var found = from(after(place, next), longer);
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        }

        /// Adds whatever executions of the pending operation of a client give.
        void collect(Place place, int client, Set<Object> results) {
            if (!tried.add(place)) {
                return;
            }
            int pending = history.clients().get(client).done().size();
            for (var next : possible(place)) {
                if (next.client == client && next.index == pending) {
                    results.add(next.result);
                }
                collect(after(place, next), client, results);
            }
        }

        private boolean isComplete(Place place) {
            for (int client = 0; client < place.answered.size(); client++) {
                if (place.answered.get(client) < history.clients().get(client).done().size()) {
                    return false;
                }
            }
            return true;
        }

        private List<Execution> possible(Place place) {
            var possible = new ArrayList<Execution>();
            for (int client = 0; client < history.clients().size(); client++) {
                var operations = history.clients().get(client).all();
                int last = Math.min(place.answered.get(client), operations.size() - 1);
                for (int index = 0; index <= last; index++) {
                    var operation = operations.get(index);
                    boolean free = place.times.get(client).get(index) < executions;
                    if (free && allAnswered(operation.before(), place.answered)) {
                        var answer = execute(place.state, operation.call());
                        possible.add(
                                new Execution(client, index, operation.call(), answer.result()));
                    }
                }
            }
            return possible;
        }

        private static boolean allAnswered(List<Integer> before, List<Integer> answered) {
            for (int client = 0; client < before.size(); client++) {
                if (answered.get(client) < before.get(client)) {
                    return false;
                }
            }
            return true;
        }

        private Place after(Place place, Execution next) {
            var operation = history.clients().get(next.client).all().get(next.index);
            var mine = new ArrayList<>(place.times.get(next.client));
            mine.set(next.index, mine.get(next.index) + 1);
            var times = new ArrayList<>(place.times);
            times.set(next.client, List.copyOf(mine));
            var answered = new ArrayList<>(place.answered);
            boolean answers = operation.result().equals(Optional.of(next.result));
            if (answers && next.index == answered.get(next.client)) {
                var client = history.clients().get(next.client);
                answered.set(next.client, skipAbandoned(client, next.index + 1));
            }
            return new Place(
                    execute(place.state, next.call).state(),
                    List.copyOf(times),
                    List.copyOf(answered));
        }
    }
}

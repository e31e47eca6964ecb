package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.claims.LinearizabilityChecker;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.history.Counter;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.History.Event;
import dev.ironwright.protocols.history.KeyValueMap;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Register;
import dev.ironwright.protocols.history.Sequential;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Compares the linearizability checker with a direct implementation of the definition.
class HistoriesTest {

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 2", "2, -1"})
    void anUnknownClientIsReportedWithTheNumberOfClients(int clients, int client) {
        var history = History.of(clients);
        var expected = "client %d is out of range for History.of(%d)".formatted(client, clients);
        for (var call :
                List.<Executable>of(
                        () -> history.invoked(client, new Register.Read()),
                        () -> history.returned(client, 1),
                        () -> history.abandoned(client))) {
            var message =
                    String.valueOf(
                            assertThrows(IndexOutOfBoundsException.class, call).getMessage());
            assertTrue(message.startsWith(expected), message);
        }
    }

    record HistoryClaim(History history, Sequential<?, ?> specification, int executions)
            implements Linearizable {}

    /// An operation with the times at which it begins and ends, and what it returned.
    private record Interval(int begin, int end, Object call, Optional<Object> result) {}

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({"register, 1", "counter, 1", "map, 1", "register, 2", "counter, 2", "map, 2"})
    void linearizabilityCheckMatchesBruteForceOnRandomHistories(String service, int executions) {
        assertAgreement(service, executions, Sweeps.anchoredRange(0, 150).toArray());
    }

    @ParameterizedTest
    @CsvSource({"register, 1", "counter, 1", "map, 1", "register, 2", "counter, 2", "map, 2"})
    void linearizabilityCheckMatchesBruteForceOnShortRandomHistories(
            String service, int executions) {
        var checker = new LinearizabilityChecker();

        Sweeps.forEach(
                Sweeps.range(0, 30),
                seed ->
                        assertSameVerdict(
                                checker,
                                events(service, new Random(seed), 5 - executions),
                                specification(service),
                                executions));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"register, 1", "counter, 1", "map, 1", "register, 2", "counter, 2", "map, 2"})
    void linearizabilityCheckMatchesBruteForceOnManyRandomHistories(
            String service, int executions) {
        assertAgreement(service, executions, Sweeps.anchoredShare(150, 0, 20_000).toArray());
    }

    private static void assertAgreement(String service, int executions, long[] seeds) {
        assertAgreement(service, executions, seeds, false);
        assertAgreement(service, executions, seeds, true);
    }

    private static void assertAgreement(
            String service, int executions, long[] seeds, boolean abandons) {
        var checker = new LinearizabilityChecker();
        long linearizable =
                Sweeps.count(
                        LongStream.of(seeds),
                        seed -> {
                            var random = new Random(seed);
                            var events = events(service, random, executions == 1 ? 5 : 4);
                            events.replaceAll(it ->
                                    abandons
                                                    && it instanceof Event.Returned
                                                    && random.nextInt(3) == 0
                                            ? new Event.Returned(
                                                    it.client(),
                                                    it.call(),
                                                    History.Abandoned.ABANDONED)
                                            : it);
                            return assertSameVerdict(
                                    checker, events, specification(service), executions);
                        });

        assertTrue(
                linearizable > 5 && linearizable < seeds.length - 5,
                "linearizable=" + linearizable);
    }

    /// Asserts that the linearizability checker agrees with a brute-force check. Returns
    /// whether the events are linearizable.
    private static boolean assertSameVerdict(
            LinearizabilityChecker checker,
            List<Event> events,
            Sequential<?, ?> specification,
            int executions) {
        var history = History.of(3);
        for (var event : events) {
            history = append(history, event);
        }
        var claim = new HistoryClaim(history, specification, executions);
        boolean expected = new Definition(specification, executions).allows(events);

        assertEquals(expected, checker.isLinearizable(claim), events::toString);
        assertEquals(expected, claim.holds(), events::toString);
        assertEquals(history, rebuilt(history), events::toString);
        if (!expected) {
            assertExplanationIsCorrect(claim, executions);
        }
        return expected;
    }

    /// Checks the explanation of a non-linearizable history. The reported prefix must be
    /// linearizable, and adding the next event must make it non-linearizable. Each result
    /// suggested in place of that event must be linearizable.
    private static void assertExplanationIsCorrect(HistoryClaim claim, int executions) {
        var why = (Why.NoOrder) ViolationDiagnosis.diagnose(claim, List.of());
        var definition = new Definition(claim.specification, executions);
        assertTrue(definition.allows(why.events().subList(0, why.explained())));
        assertFalse(definition.allows(why.events().subList(0, why.explained() + 1)));
        for (var result : why.possible()) {
            var corrected = new ArrayList<>(why.events().subList(0, why.explained()));
            corrected.add(new Event.Returned(why.stuck().client(), why.stuck().call(), result));
            assertTrue(definition.allows(corrected), () -> corrected.toString());
        }
    }

    private static History append(History history, Event event) {
        return switch (event) {
            case Event.Invoked(int client, var call) -> history.invoked(client, call);
            case Event.Returned(int client, var _, var result) -> history.returned(client, result);
        };
    }

    private static History rebuilt(History history) {
        var copy = History.of(history.clients().size());
        for (var event : history.events()) {
            copy = append(copy, event);
        }
        return copy;
    }

    private static Sequential<?, ?> specification(String service) {
        return switch (service) {
            case "register" -> new Register("-");
            case "counter" -> new Counter();
            default -> new KeyValueMap();
        };
    }

    private static List<Event> events(String service, Random random, int operations) {
        var events = new ArrayList<Event>();
        var waiting = new Object[3];
        int begun = 0;
        int remainingEvents = 2 * operations;
        while (remainingEvents-- > 0) {
            int client = random.nextInt(3);
            if (waiting[client] != null) {
                var call = waiting[client];
                events.add(new Event.Returned(client, call, result(call, random)));
                waiting[client] = null;
            } else if (begun < operations) {
                begun++;
                waiting[client] = call(service, random);
                events.add(new Event.Invoked(client, waiting[client]));
            }
        }
        return events;
    }

    private static Object call(String service, Random random) {
        var value = random.nextBoolean() ? "a" : "b";
        int kind = random.nextInt(3);
        return switch (service) {
            case "register" -> kind == 0 ? new Register.Write(value) : new Register.Read();
            case "counter" -> kind == 0 ? new Counter.Get() : new Counter.Increment();
            default ->
                    kind == 0
                            ? new KeyValueMap.Put(1, value)
                            : kind == 1 ? new KeyValueMap.Remove(1) : new KeyValueMap.Get(1);
        };
    }

    private static Object result(Object call, Random random) {
        var value = random.nextInt(3) == 0 ? "-" : random.nextBoolean() ? "a" : "b";
        return switch (call) {
            case Register.Read _ -> value;
            case Counter.Get _ -> random.nextInt(3);
            case Counter.Increment _ -> 1 + random.nextInt(3);
            case KeyValueMap.Get _ -> value.equals("-") ? Optional.empty() : Optional.of(value);
            default -> Sequential.Done.DONE;
        };
    }

    /// Whether a sequence of executions produces the recorded results (`FOUND`), an extension
    /// of it still could (`LATER`), or no extension can (`NOWHERE`).
    private enum Match {
        FOUND,
        LATER,
        NOWHERE
    }

    /// Decides linearizability by trying every sequence of executions.
    private record Definition(Sequential<?, ?> specification, int executions) {

        boolean allows(List<Event> events) {
            var operations = new ArrayList<Interval>();
            for (int i = 0; i < events.size(); i++) {
                if (events.get(i) instanceof Event.Invoked(int client, var call)) {
                    operations.add(interval(events, i, client, call));
                }
            }
            return hasValidExtension(operations, new ArrayList<>());
        }

        private static Interval interval(List<Event> events, int begin, int client, Object call) {
            for (int i = begin + 1; i < events.size(); i++) {
                if (events.get(i) instanceof Event.Returned(int other, var _, var result)
                        && other == client) {
                    if (result instanceof History.Abandoned) {
                        break;
                    }
                    return new Interval(begin, i, call, Optional.of(result));
                }
            }
            return new Interval(begin, Integer.MAX_VALUE, call, Optional.empty());
        }

        private boolean hasValidExtension(List<Interval> operations, List<Integer> sequence) {
            var position = match(operations, sequence);
            if (position != Match.LATER) {
                return position == Match.FOUND;
            }
            for (int next = 0; next < operations.size(); next++) {
                int operation = next;
                if (sequence.stream().filter(it -> it == operation).count() < executions) {
                    sequence.add(next);
                    boolean found = hasValidExtension(operations, sequence);
                    sequence.removeLast();
                    if (found) {
                        return true;
                    }
                }
            }
            return false;
        }

        @SuppressWarnings({"unchecked", "rawtypes"})
        private Match match(List<Interval> operations, List<Integer> sequence) {
            var results = new ArrayList<Object>();
            Object state = specification.initial();
            for (int operation : sequence) {
                var answer =
                        ((Sequential) specification).execute(state, operations.get(operation).call);
                results.add(answer.result());
                state = answer.state();
            }
            return IntStream.range(0, operations.size())
                    .filter(operationIndex -> operations.get(operationIndex).result.isPresent())
                    .mapToObj(
                            operationIndex -> match(operationIndex, operations, sequence, results))
                    .reduce(Match.FOUND, (one, two) -> one.compareTo(two) > 0 ? one : two);
        }

        /// Checks whether an operation is correctly placed in a partial linearization,
        /// `sequence`. It must appear with its recorded result, before every operation that
        /// was invoked after it returned. Returns `FOUND` if it does, `LATER` if it can still
        /// be appended, and `NOWHERE` otherwise.
        private static Match match(
                int operationIndex,
                List<Interval> operations,
                List<Integer> sequence,
                List<Object> results) {
            for (int position = 0; position < sequence.size(); position++) {
                var at = operations.get(sequence.get(position));
                if (at.begin > operations.get(operationIndex).end) {
                    return Match.NOWHERE;
                }
                boolean resultMatches =
                        operations
                                .get(operationIndex)
                                .result
                                .equals(Optional.of(results.get(position)));
                if (sequence.get(position) == operationIndex && resultMatches) {
                    return Match.FOUND;
                }
            }
            return Match.LATER;
        }
    }

    @Test
    void anAbandonedWriteMayTakeEffectLateButOnlyOnce() {
        var read = new Register.Read();
        var late =
                History.of(1)
                        .invoked(0, new Register.Write(1))
                        .invoked(0, read)
                        .returned(0, 0)
                        .invoked(0, read)
                        .returned(0, 1);
        assertTrue(new HistoryClaim(late, new Register(0), 1).holds());
        assertFalse(
                new HistoryClaim(late.invoked(0, read).returned(0, 0), new Register(0), 1).holds());
    }

    @Test
    void operationExecutedTwiceIsLinearizableOnlyIfRepeatsAreAllowed() {
        var history =
                History.of(2)
                        .invoked(0, new Counter.Increment())
                        .returned(0, 1)
                        .invoked(1, new Counter.Increment())
                        .returned(1, 3);
        assertFalse(new HistoryClaim(history, new Counter(), 1).holds());
        assertTrue(new HistoryClaim(history, new Counter(), 2).holds());
    }

    @Test
    void duplicateInvocationOrResponseLeavesHistoryUnchanged() {
        var waiting = History.of(1).invoked(0, new Counter.Get());
        assertEquals(waiting, waiting.invoked(0, new Counter.Get()));
        var done = waiting.returned(0, 0);
        assertEquals(done, done.returned(0, 7));
    }
}

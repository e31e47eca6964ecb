package dev.ironwright.invariants.report.diagram;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.BrokenClaim;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.Why;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.History.Event;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The content of a timeline of client operations, before layout.
///
/// @param length the total number of invocation and response events
public record HistoryDiagram(int clients, int length, List<Operation> operations) {

    /// One client operation, as an interval on the timeline.
    ///
    /// @param begin the index of its invocation event
    /// @param end the index of its response event; empty if it is pending
    /// @param stuck whether its response makes the history non-linearizable
    public record Operation(int client, String text, int begin, OptionalInt end, boolean stuck) {}

    public HistoryDiagram {
        operations = List.copyOf(operations);
    }

    /// Returns the client history of a state, if the model records one, with the operation
    /// that cannot be linearized marked.
    public static Optional<HistoryDiagram> of(GlobalState state, Instance instance) {
        return of(state)
                .map(unmarkedDiagram ->
                        new StateClaims(instance)
                                .broken(new Trace(state, List.of())).stream()
                                        .flatMap(claim -> claim.tuples().stream())
                                        .map(BrokenClaim.FailingTuple::why)
                                        .filter(Why.NoOrder.class::isInstance)
                                        .map(Why.NoOrder.class::cast)
                                        .findFirst()
                                        .map(it -> of(it.clients(), it.events(), it.explained()))
                                        .orElse(unmarkedDiagram));
    }

    /// Returns the client history of a state without marking any operation.
    public static Optional<HistoryDiagram> of(GlobalState state) {
        return state.ghost()
                .flatMap(HistoryDiagram::findHistory)
                .filter(history -> !history.clients().isEmpty())
                .map(HistoryDiagram::of);
    }

    private static HistoryDiagram of(History history) {
        return of(history.clients().size(), history.events(), -1);
    }

    /// Finds the history in the ghost variables, searching nested records.
    private static Optional<History> findHistory(Object ghost) {
        return switch (ghost) {
            case History history -> Optional.of(history);
            case Record record ->
                    Records.components(record.getClass()).stream()
                            .flatMap(component ->
                                    findHistory(Records.get(component, record)).stream())
                            .findFirst();
            default -> Optional.empty();
        };
    }

    private static HistoryDiagram of(int clients, List<Event> events, int nonLinearizableEvent) {
        var operations = new ArrayList<Operation>();
        for (int begin = 0; begin < events.size(); begin++) {
            if (events.get(begin) instanceof Event.Invoked(int client, var call)) {
                int end = begin + 1;
                while (end < events.size() && events.get(end).client() != client) {
                    end++;
                }
                boolean hasResponse = end < events.size();
                operations.add(
                        new Operation(
                                client,
                                hasResponse ? text((Event.Returned) events.get(end)) : text(call),
                                begin,
                                hasResponse ? OptionalInt.of(end) : OptionalInt.empty(),
                                end == nonLinearizableEvent));
            }
        }
        return new HistoryDiagram(clients, events.size(), operations);
    }

    private static String text(Event.Returned returned) {
        return returned.result() == Sequential.Done.DONE
                ? text(returned.call())
                : text(returned.call()) + " → " + ValueText.of(returned.result());
    }

    private static String text(Object call) {
        return ValueText.call(call);
    }
}

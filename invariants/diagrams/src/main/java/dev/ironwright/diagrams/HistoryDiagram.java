package dev.ironwright.diagrams;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.BrokenClaim;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.Why;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.History.Event;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.ValueText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The content of a timeline of client operations, before layout.
///
/// @param eventCount the total number of invocation and response events
public record HistoryDiagram(int clientCount, int eventCount, List<Operation> operations) {

    /// One client operation, as an interval on the timeline.
    ///
    /// @param invocationIndex the index of its invocation event
    /// @param responseIndex the index of its response event; empty if it is pending
    /// @param breaksLinearizability whether its response makes the history non-linearizable
    public record Operation(
            int clientIndex,
            String label,
            int invocationIndex,
            OptionalInt responseIndex,
            boolean breaksLinearizability) {}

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
                                        .flatMap(violatedClaim -> violatedClaim.tuples().stream())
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

    /// Returns the first history of client operations in the ghost variables, searching nested
    /// records too.
    private static Optional<History> findHistory(Object ghost) {
        return switch (ghost) {
            case History history -> Optional.of(history);
            case Ghosts(var all) ->
                    all.stream().flatMap(it -> findHistory(it).stream()).findFirst();
            case Record record ->
                    Records.components(record.getClass()).stream()
                            .flatMap(component ->
                                    findHistory(Records.get(component, record)).stream())
                            .findFirst();
            default -> Optional.empty();
        };
    }

    private static HistoryDiagram of(
            int clientCount, List<Event> events, int nonLinearizableIndex) {
        var operations = new ArrayList<Operation>();
        for (int invocationIndex = 0; invocationIndex < events.size(); invocationIndex++) {
            if (events.get(invocationIndex) instanceof Event.Invoked(int clientIndex, var call)) {
                int responseIndex = invocationIndex + 1;
                while (responseIndex < events.size()
                        && events.get(responseIndex).client() != clientIndex) {
                    responseIndex++;
                }
                boolean hasResponse = responseIndex < events.size();
                operations.add(
                        new Operation(
                                clientIndex,
                                hasResponse
                                        ? describeResponse(
                                                (Event.Returned) events.get(responseIndex))
                                        : describeCall(call),
                                invocationIndex,
                                hasResponse ? OptionalInt.of(responseIndex) : OptionalInt.empty(),
                                responseIndex == nonLinearizableIndex));
            }
        }
        return new HistoryDiagram(clientCount, events.size(), operations);
    }

    private static String describeResponse(Event.Returned responseEvent) {
        return responseEvent.result() == Sequential.Done.DONE
                ? describeCall(responseEvent.call())
                : describeCall(responseEvent.call()) + " → " + ValueText.of(responseEvent.result());
    }

    private static String describeCall(Object call) {
        return ValueText.formatAsCall(call);
    }
}

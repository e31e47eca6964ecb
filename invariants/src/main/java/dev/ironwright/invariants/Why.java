package dev.ironwright.invariants;

import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearization.Execution;

import java.util.List;
import java.util.Optional;

/// The diagnosis of why a claim is false for particular values.
public sealed interface Why {

    /// The claim is a single predicate that returned false; no further detail is available.
    record Plainly() implements Why {}

    /// The claim is a conjunction of named parts, at least one of which is false.
    record ByParts(List<PartVerdict> parts) implements Why {}

    /// The name and result of one conjunct of a claim.
    record PartVerdict(String name, Answer answer) {}

    /// The result of evaluating one conjunct of a claim.
    enum Answer {
        TRUE,
        FALSE,
        /// The conjunct is vacuously true, because its premise is false.
        SAYS_NOTHING,
        /// The conjunct could not be evaluated, because it depends on an earlier false one.
        NOT_ASKED
    }

    /// An existential claim has a valid witness, but its `witness` method did not select it.
    ///
    /// @param chosen the selected candidate, if any
    /// @param other a valid witness
    record WrongWitness(Optional<Object> chosen, Object other) implements Why {}

    /// No candidate is a valid witness for an existential claim.
    ///
    /// @param chosen the selected candidate, if any
    /// @param candidates the number of candidates
    record NoWitness(Optional<Object> chosen, int candidates) implements Why {}

    /// The history observed by the clients is not linearizable.
    ///
    /// @param events the invocations and responses, in one order consistent with the history
    /// @param explained the length of the longest linearizable prefix of `events`
    /// @param order a linearization of that prefix
    /// @param state the state of the specification after that linearization
    /// @param possible the results that any linearization of the prefix allows for the next
    ///   response
    record NoOrder(
            int clients,
            List<History.Event> events,
            int explained,
            List<Execution> order,
            Object state,
            List<Object> possible)
            implements Why {

        /// Returns the first response that cannot be linearized.
        public History.Event.Returned stuck() {
            return (History.Event.Returned) events.get(explained);
        }
    }
}

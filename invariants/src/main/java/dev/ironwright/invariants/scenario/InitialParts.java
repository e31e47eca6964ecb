package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Relates `start:` lines to the parts of initial states: single hosts with the packets that they
/// send, and the shared variables.
final class InitialParts {
    private InitialParts() {}

    static boolean isPartOf(GlobalState part, GlobalState state) {
        var sent =
                state.network().stream()
                        .filter(it -> it.source().toString().equals(nameOf(part)))
                        .collect(Collectors.toSet());
        return state.hosts().containsAll(part.hosts())
                && sent.equals(Set.copyOf(part.network()))
                && (part.shared().isEmpty() || part.shared().equals(state.shared()));
    }

    /// Returns false only if the assertion fails in every state that has this part.
    static boolean maySatisfy(GlobalState part, Assertion.StateAssertion assertion) {
        if (assertion instanceof Assertion.Conjunction(var conjuncts)) {
            return conjuncts.stream().allMatch(it -> maySatisfy(part, it));
        }
        return !subjectOf(assertion).equals(Optional.of(nameOf(part)))
                || assertion.failureMessage(part).isEmpty();
    }

    /// Returns the name of the only part that an assertion reads, if there is one.
    private static Optional<String> subjectOf(Assertion.StateAssertion assertion) {
        return switch (assertion) {
            case Assertion.FieldComparison(var condition) ->
                    condition.expectedValue() instanceof ValuePattern.WordPattern(var word)
                                    && StatePathResolver.mayBePath(word)
                            ? Optional.empty()
                            : Optional.of(StatePathResolver.rootOf(condition.fieldPath()));
            case Assertion.PacketInFlight(var packet) -> packet.source();
            case Assertion.NoPacketInFlight(var packet) -> packet.source();
            default -> Optional.empty();
        };
    }

    private static String nameOf(GlobalState part) {
        return part.hosts().isEmpty() ? "shared" : part.hosts().getFirst().id().toString();
    }
}

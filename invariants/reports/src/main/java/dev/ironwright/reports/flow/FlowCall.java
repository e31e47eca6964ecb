package dev.ironwright.reports.flow;

import dev.ironwright.protocols.Values;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// A call in progress. Its target is either tracked code, or a library that may call back.
final class FlowCall {
    private static final Pattern STOPS_AT_WITNESS =
            Pattern.compile("(anyMatch|noneMatch|findFirst|findAny)\\(");
    private static final Pattern STOPS_AT_FAILURE = Pattern.compile("allMatch\\(");

    /// @param answer null unless the method returns a boolean
    private record Callback(String method, Flow result, @Nullable Boolean answer) {}

    final @Nullable FlowFrame caller;

    /// The target's name and descriptor.
    final String method;

    /// One flow for each slot, starting with the receiver.
    final List<Flow> arguments;

    /// Whether the target has turned out to be tracked code.
    boolean isDirect;

    private final List<Callback> callbacks = new ArrayList<>();

    FlowCall(@Nullable FlowFrame caller, String method, List<Flow> arguments) {
        this.caller = caller;
        this.method = method;
        this.arguments = arguments;
    }

    void addResult(String callee, Flow result, @Nullable Boolean answer) {
        callbacks.add(new Callback(callee, result, answer));
    }

    /// Returns the result of the tracked method that returned last.
    Optional<Flow> lastResult() {
        return callbacks.isEmpty() ? Optional.empty() : Optional.of(callbacks.getLast().result);
    }

    boolean endsWithFalse() {
        return !callbacks.isEmpty() && Objects.equals(callbacks.getLast().answer, false);
    }

    /// Returns what a library may pass to a callback: its arguments, and the latest mapped value.
    Flow callbackArgument() {
        var flow = Flow.of(arguments);
        if (!callbacks.isEmpty() && callbacks.getLast().answer == null) {
            flow.absorb(callbacks.getLast().result);
        }
        return flow;
    }

    /// Returns the flow of a library's result.
    Flow libraryResult() {
        var result = Flow.of(arguments);
        for (var callback : decidingCallbacks()) {
            var flow = callback.result;
            result.absorb(callback.answer == null ? flow : new Flow(Flow.EMPTY, flow.all(), false));
        }
        // The witness, and not the searched collection, holds the values that decided a search.
        return stoppedAtWitness() && method.endsWith(")Z")
                ? Flow.NONE.decidedBy(result.all())
                : result;
    }

    private boolean stoppedAtWitness() {
        var answer = callbacks.isEmpty() ? null : callbacks.getLast().answer;
        return answer != null
                && (answer ? STOPS_AT_WITNESS : STOPS_AT_FAILURE).matcher(method).lookingAt();
    }

    /// Omits the elements that a search has passed over, or that a filter has rejected.
    private Collection<Callback> decidingCallbacks() {
        if (stoppedAtWitness()) {
            var latest = new HashMap<String, Callback>();
            callbacks.forEach(it -> latest.put(it.method, it));
            return latest.values();
        }
        boolean hasMatch = callbacks.stream().anyMatch(it -> Objects.equals(it.answer, true));
        return Values.filter(callbacks, it -> !hasMatch || !Objects.equals(it.answer, false));
    }
}

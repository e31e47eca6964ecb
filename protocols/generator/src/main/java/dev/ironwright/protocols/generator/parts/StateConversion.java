package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.steps.HostCode;
import dev.ironwright.protocols.generator.steps.TypeNames;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Generates the host methods that convert between mutable fields and the immutable state
/// record.
///
/// @param types the type names inside the host class
/// @param bounds the name of the bounds type
record StateConversion(HostCode code, TypeNames types, String bounds) {

    /// Returns the `perform` and `startOf` methods, each only if the host calls it.
    List<String> outcomeMethods() {
        var methods = new ArrayList<String>();
        if (code.performs()) {
            methods.add(performMethod());
        }
        if (code.start().performs()) {
            methods.add(startOfMethod());
        }
        return methods;
    }

    private String performMethod() {
        var role = code.role();
        return """
        /// Applies an action's outcome to this host.
        private @Step@ perform(Outcome<@State@> outcome, @Choice@ choice) {
            return switch (outcome) {
                case Outcome.Skip<@State@>(var reason) -> @Step@.skipped(reason);
                case Outcome.Stay<@State@>() -> @Step@.taken();
                case Outcome.OneOf<@State@>(var moves) when moves.isEmpty() ->
                        @Step@.skipped("nothing is possible");
                case Outcome.OneOf<@State@>(var moves) ->
                        perform(moves.get(choice.among(moves.size())), choice);
                case Outcome.Move<@State@>(var next, var sent) -> {
                    @become@
                    sent.forEach(send -> @out@.send(send.to(), send.message()));
                    yield @Step@.taken();
                }
            };
        }\
        """
                .replace("@become@", role.hasFields() ? "become(next);" : role.whole() + " = next;")
                .replace("@Step@", types.runtime("Step"))
                .replace("@Choice@", types.runtime("Choice"))
                .replace("@State@", role.stateType())
                .replace("@out@", role.out());
    }

    private String startOfMethod() {
        var role = code.role();
        var parameters = new ArrayList<>(List.of("Local " + role.at()));
        var constructorArguments = new ArrayList<>(List.of(role.at()));
        if (code.sends()) {
            parameters.add(outboxParameter());
            constructorArguments.add(role.out());
        }
        if (role.looksAtBounds(bounds)) {
            parameters.add(bounds + " " + role.bounds());
            constructorArguments.add(role.bounds());
        }
        var recursiveArguments = new ArrayList<>(constructorArguments);
        if (!code.sends()) {
            parameters.add(outboxParameter());
            recursiveArguments.add(role.out());
        }
        return startOfMethod(
                String.join(", ", parameters),
                String.join(", ", constructorArguments),
                String.join(", ", recursiveArguments));
    }

    private String outboxParameter() {
        return types.runtime("Outbox") + " " + code.role().out();
    }

    /// Generates the `startOf` method, which creates a host from the outcome that defines its
    /// initial state. Each argument is a comma-separated list in Java syntax.
    private String startOfMethod(
            String parameters, String constructorArguments, String recursiveArguments) {
        var role = code.role();
        return """
        /// Creates a host from the outcome that defines its initial state.
        private static @Host@ startOf(
                @given@, Outcome<@State@> outcome, @Choice@ choice) {
            return switch (outcome) {
                case Outcome.Skip<@State@>(var reason) ->
                        throw new IllegalStateException(reason);
                case Outcome.Stay<@State@>() ->
                        throw new IllegalStateException("stay() is not an initial state; use to(state)");
                case Outcome.OneOf<@State@>(var moves) ->
                        startOf(@again@, moves.get(choice.among(moves.size())), choice);
                case Outcome.Move<@State@>(var next, var sent) -> {
                    sent.forEach(send -> @out@.send(send.to(), send.message()));
                    yield new @Host@(@passed@, next);
                }
            };
        }\
        """
                .replace("@Host@", role.host())
                .replace("@given@", parameters)
                .replace("@again@", recursiveArguments)
                .replace("@passed@", constructorArguments)
                .replace("@Choice@", types.runtime("Choice"))
                .replace("@State@", role.stateType())
                .replace("@out@", role.out());
    }

    /// Returns `snapshot` and `become`, each only if the host calls it.
    List<String> stateMethods() {
        var methods = new ArrayList<String>();
        if (code.takesSnapshot()) {
            methods.add(snapshotMethod());
        }
        if (code.replacesState()) {
            methods.add(becomeMethod());
        }
        return methods;
    }

    private String snapshotMethod() {
        var role = code.role();
        return "private %s snapshot() {\n    return new %s(%s);\n}"
                .formatted(role.stateType(), role.stateType(), String.join(", ", role.fields()));
    }

    private String becomeMethod() {
        var role = code.role();
        var assignments =
                role.fields().stream()
                        .map(field -> "    this.%s = next.%s();".formatted(field, field))
                        .collect(Collectors.joining("\n"));
        return "private void become(%s next) {\n%s\n}".formatted(role.stateType(), assignments);
    }
}

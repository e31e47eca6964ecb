package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.steps.HostCode;
import dev.ironwright.protocols.generator.steps.TypeNames;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Generates the host methods that convert between mutable fields and the immutable state
/// record.
///
/// @param typeNames the type names inside the host class
record StateConversion(HostCode hostCode, TypeNames typeNames, ModelSource model) {

    /// Returns the `perform` and `startOf` methods, each only if the host calls it.
    List<String> outcomeHandlingMethods() {
        var methodTexts = new ArrayList<String>();
        if (hostCode.performs()) {
            methodTexts.add(performMethodCode());
        }
        if (hostCode.start().performs()) {
            methodTexts.add(startOfMethodCode());
        }
        return methodTexts;
    }

    private String performMethodCode() {
        var role = hostCode.role();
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
                .replace("@Step@", typeNames.runtime("Step"))
                .replace("@Choice@", typeNames.runtime("Choice"))
                .replace("@State@", role.stateType())
                .replace("@out@", role.out());
    }

    private String startOfMethodCode() {
        var role = hostCode.role();
        var parameters = new ArrayList<>(List.of("Local " + role.at()));
        var constructorArguments = new ArrayList<>(List.of(role.at()));
        if (hostCode.sends()) {
            parameters.add(outboxParameter());
            constructorArguments.add(role.out());
        }
        if (role.readsBounds(model)) {
            parameters.add(model.bounds() + " " + role.bounds());
            constructorArguments.add(role.bounds());
        }
        var recursiveCallArguments = new ArrayList<>(constructorArguments);
        if (!hostCode.sends()) {
            parameters.add(outboxParameter());
            recursiveCallArguments.add(role.out());
        }
        return startOfMethodCode(
                String.join(", ", parameters),
                String.join(", ", constructorArguments),
                String.join(", ", recursiveCallArguments));
    }

    private String outboxParameter() {
        return typeNames.runtime("Outbox") + " " + hostCode.role().out();
    }

    /// Generates the `startOf` method, which creates a host object from the `Outcome` that
    /// describes the host's initial state. Each of the three strings is a comma-separated list
    /// that is inserted into the generated code.
    private String startOfMethodCode(
            String parameters, String constructorArguments, String recursiveCallArguments) {
        var role = hostCode.role();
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
                .replace("@again@", recursiveCallArguments)
                .replace("@passed@", constructorArguments)
                .replace("@Choice@", typeNames.runtime("Choice"))
                .replace("@State@", role.stateType())
                .replace("@out@", role.out());
    }

    /// Returns `snapshot` and `become`, each only if the host calls it.
    List<String> stateConversionMethods() {
        var methodTexts = new ArrayList<String>();
        if (hostCode.takesSnapshot()) {
            methodTexts.add(snapshotMethodCode());
        }
        if (hostCode.replacesState()) {
            methodTexts.add(becomeMethodCode());
        }
        return methodTexts;
    }

    private String snapshotMethodCode() {
        var role = hostCode.role();
        return "private %s snapshot() {\n    return new %s(%s);\n}"
                .formatted(role.stateType(), role.stateType(), String.join(", ", role.fields()));
    }

    private String becomeMethodCode() {
        var role = hostCode.role();
        var assignments =
                role.fields().stream()
                        .map(fieldName ->
                                "    this.%s = %s;"
                                        .formatted(fieldName, role.storedValue("next", fieldName)))
                        .collect(Collectors.joining("\n"));
        return "private void become(%s next) {\n%s\n}".formatted(role.stateType(), assignments);
    }
}

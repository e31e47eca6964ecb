package dev.ironwright.operations.generate;

import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.generator.internal.ServerClocks;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.system.AssumedSkew;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Decides whether a proof that assumes a limited skew covers the servers' clocks.
///
/// @param running the model with the servers' parameters
record SkewCoverage(ServerCoverage servers, Instance running, AssumedSkew skew) {

    private static final Pattern NAME =
            Pattern.compile("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*");

    /// Returns the reason why even accurate system clocks do not make the proof cover the servers.
    Optional<String> gapOf(ClaimType claim) {
        return running.model().actions().stream()
                .flatMap(action -> gapOf(action).stream())
                .findFirst()
                .or(() -> clientGapOf(claim))
                .or(this::serverGap);
    }

    /// Returns the condition on clocks under which a claim without a gap is covered.
    String condition() {
        int ticks = running.setup().faults().clocks().orElseThrow().skew();
        return "every server's system clock has always been within %s ms of true time"
                .formatted(ServerClocks.maxErrorMillis(ticks));
    }

    private Optional<String> gapOf(ActionType action) {
        if (action.readsClock() && running.setup().isOutside(action.state())) {
            return Optional.of(
                    action.name() + " reads a client's clock, but only servers have ticks");
        }
        return Records.components(action.record()).stream()
                .filter(component -> component.isAnnotationPresent(Now.class))
                .findFirst()
                .map(_ -> action.name() + " reads a real clock with @Now; use a Clock component");
    }

    private Optional<String> clientGapOf(ClaimType claim) {
        return running.setup().serves() && readsEnvironment(claim)
                ? Optional.of("the claim may read a client's clock, but only servers have ticks")
                : Optional.empty();
    }

    private static boolean readsEnvironment(ClaimType claim) {
        return claim.components().stream()
                .anyMatch(it ->
                        it instanceof Component.TheEnvironment
                                || (it instanceof Component.Abstraction view
                                        && readsEnvironment(view.refinement())));
    }

    private Optional<String> serverGap() {
        if (servers.generated().server().isEmpty()) {
            var cause =
                    servers.generated()
                            .missingServerNotice()
                            .map(it -> ". " + it.replaceFirst("\\.$", ""));
            return Optional.of(
                    "only servers have clocks that preserve the skew" + cause.orElse(""));
        }
        if (!ServerClocks.preserveSkew(servers.generated())) {
            return Optional.of("the servers' clocks do not preserve the skew of the proof");
        }
        if (skew.expression().filter(this::namesOnlyParameters).isEmpty()) {
            return Optional.of(
                    "the skew is not a setting of the servers; use a constant or one of their"
                            + " parameters");
        }
        return ServerClocks.firstEditedFile(servers.generated(), servers.editedFiles())
                .map(name ->
                        "the edited "
                                + name
                                + " may use a clock that does not preserve the skew; move it away"
                                + " to have it regenerated");
    }

    private boolean namesOnlyParameters(String expression) {
        return NAME.matcher(expression)
                .results()
                .map(MatchResult::group)
                .allMatch(servers.serverSettings()::containsKey);
    }
}

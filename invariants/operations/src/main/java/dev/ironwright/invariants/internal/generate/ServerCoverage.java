package dev.ironwright.invariants.internal.generate;

import dev.ironwright.invariants.internal.status.ClaimEvidence;
import dev.ironwright.invariants.report.ModelDescriptions;
import dev.ironwright.invariants.report.SearchBounds;
import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the ways in which exported servers exceed what a search or a proof covers.
///
/// @param checked the instance of the search
/// @param serverSettings the servers' parameters; their host counts are the model's defaults
record ServerCoverage(
        Loaded loaded,
        Instance checked,
        Map<String, String> serverSettings,
        List<String> uncheckedSettings) {

    /// Returns the limits of the search, which servers ignore.
    List<String> searchLimits() {
        var names = Values.map(new SearchBounds(checked).activeBounds(), SearchBounds.Bound::name);
        boolean hasCapacity =
                checked.setup().assumptions().stream().anyMatch(Capacity.class::isInstance);
        return hasCapacity ? Values.append(names, "the network's capacity") : names;
    }

    /// Returns a reason why the search does not cover the servers, if there is one.
    Optional<String> searchGap() {
        if (!uncheckedSettings.isEmpty()) {
            return Optional.of("the search used other settings");
        }
        if (!searchLimits().isEmpty()) {
            return Optional.of("servers ignore the limits of the search");
        }
        return checked.setup().serves()
                ? Optional.of("the search had a bounded number of clients and requests")
                : clockGap();
    }

    private Optional<String> clockGap() {
        return loaded.model().actions().stream()
                .filter(ActionType::readsClock)
                .findFirst()
                .map(action -> action.name() + " reads a real clock, whose values the model lacks");
    }

    /// Returns a reason why the proof of a claim does not cover the servers, if there is one.
    Optional<String> proofGap(ClaimEvidence.Proof proof, ClaimType claim) {
        if (claim.is(Temporal.class)) {
            return Optional.of("servers do not guarantee the model's fairness");
        }
        var scope = proof.scope();
        var model =
                loaded.model().claim(claim.name()).isPresent()
                        ? loaded.model()
                        : loaded.model().withAdditionalClaims(List.of(claim.record()));
        Instance running;
        try {
            // This enforces the ranges and the other conditions on bounds, which a proof assumes.
            running = model.within(serverSettings, Optional.empty());
        } catch (IllegalArgumentException | MistakeException _) {
            return Optional.of("the model rejects the servers' parameters");
        }
        var values = ModelDescriptions.boundValues(running);
        for (var bound : model.bounds().bounds()) {
            var fixed = scope.fixedBounds().get(bound.name());
            if (fixed != null && !bound.parse(fixed).equals(values.get(bound.name()))) {
                return Optional.of(
                        "servers do not use %s=%s; change its @Default instead"
                                .formatted(bound.name(), fixed));
            }
        }
        var exported = model.within(Map.of(), Optional.empty());
        if (!ServerDefaults.serverHosts(running).equals(ServerDefaults.serverHosts(exported))) {
            return Optional.of("the hosts in cluster.conf do not match the servers' parameters");
        }
        if (scope.network().orElse(running.setup().network()) != exported.setup().network()) {
            return Optional.of("servers use the model's default network");
        }
        if (running.model().claim(claim.name()).isEmpty()) {
            return Optional.of("its @When condition is false for the servers");
        }
        return running.setup().excluding(List.of()).isPresent()
                ? Optional.of("servers ignore `where` conditions")
                : clockGap()
                        .filter(_ ->
                                !proof.report().coversAnyClock() || !hasAllClockActions(running));
    }

    /// An action whose clock has no readings in the model takes no steps in a proof.
    private static boolean hasAllClockActions(Instance instance) {
        var names = Values.map(instance.actions(), it -> it.type().name());
        return instance.model().actions().stream()
                .filter(ActionType::readsClock)
                .allMatch(it -> names.contains(it.name()));
    }

    /// Returns what every result assumes of a deployment.
    List<String> assumptions() {
        var parameters =
                "that parameters, even those marked @Tuning, never change and are equal on all"
                        + " servers";
        var assumptions = new ArrayList<>(List.of(parameters));
        if (checked.setup().serves()) {
            assumptions.add("that real clients send only what the model's clients can send");
        }
        if (loaded.model().type().isAnnotationPresent(Replicated.class)) {
            assumptions.add(
                    "any replacement of a server that lost its disk, which is not a step of the"
                            + " model");
        }
        return assumptions;
    }
}

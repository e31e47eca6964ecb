package dev.ironwright.invariants.internal.generate;

import dev.ironwright.invariants.internal.status.ClaimEvidence;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.StepLimit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether a search or a proof covers the settings with which exported servers start.
///
/// @param checked the instance of the search
/// @param serverSettings the servers' parameters; their host counts are the model's defaults
record ServerCoverage(
        Loaded loaded,
        Instance checked,
        Map<String, String> serverSettings,
        List<String> uncheckedSettings) {

    /// Returns the names of the constraints and step constraints.
    List<String> searchLimits() {
        var model = checked.model();
        var constraints =
                model.claims().stream()
                        .filter(it -> ClaimKind.of(it) == ClaimKind.CONSTRAINT)
                        .map(ClaimType::name);
        return Stream.concat(constraints, model.limits().stream().map(StepLimit::name)).toList();
    }

    /// Real clients and clocks exceed those of any search.
    boolean isCoveredBySearch() {
        return uncheckedSettings.isEmpty()
                && searchLimits().isEmpty()
                && !checked.setup().serves()
                && checked.model().actions().stream().noneMatch(ActionType::readsClock);
    }

    boolean isCoveredBy(ClaimEvidence.Proof proof, ClaimType claim) {
        var model = loaded.model();
        var defaults = model.within(Map.of(), Optional.empty()).setup();
        boolean isEnabled =
                !claim.record().isAnnotationPresent(When.class)
                        || (uncheckedSettings.isEmpty()
                                && checked.model().claim(claim.name()).isPresent());
        boolean hasSameNetwork =
                proof.scope().network().stream().allMatch(defaults.network()::equals);
        if (!isEnabled || !hasSameNetwork || defaults.excluding(List.of()).isPresent()) {
            return false;
        }
        var fixedSettings = new HashMap<>(serverSettings);
        loaded.variant().ifPresent(variant -> fixedSettings.putAll(variant.settings()));
        fixedSettings.putAll(proof.scope().fixedBounds());
        try {
            // Reading enforces the ranges and the constructor's conditions, which a proof assumes.
            return model.bounds().read(serverSettings).equals(model.bounds().read(fixedSettings));
        } catch (IllegalArgumentException | MistakeException _) {
            return false;
        }
    }
}

package dev.ironwright.operations.generate;

import dev.ironwright.operations.generate.ServerDifference.Effect;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.HandWritten;
import dev.ironwright.protocols.generator.internal.ClusterFile;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.SearchBounds;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides from the [differences][ServerDifference] whether a result covers the exported servers.
///
/// @param checked the instance of the search
/// @param generated the project without the edited files
/// @param serverSettings the servers' parameters. Their host counts are the model's defaults.
record ServerCoverage(
        Loaded loaded,
        Instance checked,
        GeneratedProject generated,
        HandWritten editedFiles,
        CodeVerdict code,
        Map<String, String> serverSettings) {

    /// Returns the servers' settings that differ from those of the search.
    List<String> uncheckedSettings() {
        return generated.server().isPresent()
                ? ServerDefaults.describeDifferences(checked, serverSettings())
                : List.of();
    }

    boolean hasEditedHosts() {
        return !ClusterFile.of(generated)
                .hosts()
                .equals(ClusterFile.of(editedFiles.in(generated)).hosts());
    }

    /// Returns the limits of the search, which servers ignore.
    List<String> searchLimits() {
        var names = Values.map(new SearchBounds(checked).activeBounds(), SearchBounds.Bound::name);
        boolean hasCapacity =
                checked.setup().assumptions().stream().anyMatch(Capacity.class::isInstance);
        return hasCapacity ? Values.append(names, "the network's capacity") : names;
    }

    /// Returns the reason why a claim's proof, or else the search, does not cover the servers.
    Optional<Gap> gapOf(ClaimType claim, Optional<ClaimEvidence.Proof> proof) {
        return comparisonOf(claim, proof)
                .map(ClaimComparison::firstGap)
                .orElse(Optional.of(Gap.of("the model rejects the servers' parameters")));
    }

    /// Returns the reason why servers can leave the checked states even at the checked bounds.
    Optional<Gap> gapAtCheckedBounds(ClaimType claim) {
        return comparisonOf(claim, Optional.empty())
                .filter(_ -> generated.server().isPresent())
                .flatMap(it -> it.firstGapAmong(ServerDifference.INBOXES));
    }

    private Optional<ClaimComparison> comparisonOf(
            ClaimType claim, Optional<ClaimEvidence.Proof> proof) {
        var model =
                loaded.model().claim(claim.name()).isPresent()
                        ? loaded.model()
                        : loaded.model().withAdditionalClaims(List.of(claim.record()));
        Instance modelled;
        try {
            // This enforces the ranges and the other conditions on bounds, which a proof assumes.
            modelled =
                    proof.map(it -> model.within(serverSettings(), it.scope().network()))
                            .orElse(checked);
        } catch (IllegalArgumentException | MistakeException _) {
            return Optional.empty();
        }
        return Optional.of(new ClaimComparison(this, claim, proof, modelled, exported()));
    }

    private Instance exported() {
        return loaded.model().within(Map.of(), Optional.empty());
    }

    /// Returns the condition under which a result without a gap covers the servers.
    Optional<String> conditionOf(ClaimType claim, Optional<ClaimEvidence.Proof> proof) {
        var clockCondition =
                proof.filter(it -> it.report().assumesLimitedSkew())
                        .flatMap(_ -> comparisonOf(claim, proof))
                        .flatMap(ClaimComparison::clockCondition);
        return Stream.concat(clockCondition.stream(), statementsOf(Effect.CONDITION))
                .reduce((first, next) -> first + ", and " + next);
    }

    /// Returns what every result assumes of a deployment.
    List<String> assumptions() {
        return Stream.concat(
                        statementsOf(Effect.TRUSTED),
                        statementsOf(Effect.CONDITION).map("that "::concat))
                .toList();
    }

    private Stream<String> statementsOf(Effect effect) {
        return Stream.of(ServerDifference.values())
                .filter(it -> it.effect == effect)
                .flatMap(it -> statementOf(it).stream());
    }

    private Optional<String> statementOf(ServerDifference difference) {
        return switch (difference) {
            case CLIENT_BEHAVIOUR ->
                    Stream.concat(
                                    Stream.of(exported().setup())
                                            .filter(Setup::serves)
                                            .map(ServerCoverage::clientCondition),
                                    applicationCondition().stream())
                            .reduce((first, next) -> first + ", and " + next);
            case EDITED_CODE ->
                    Optional.of("the edited code always behaves like the generated code")
                            .filter(_ ->
                                    !code.testedEdits().isEmpty()
                                            || (code.isEdited() && !code.proof().provesHosts()));
            case RECONFIGURATION ->
                    Optional.of(
                            "that parameters, even those marked @Tuning, never change and are equal"
                                    + " on all servers");
            case STORED_DATA ->
                    Optional.of(
                            "that each server restarts with its latest data, which this version of"
                                    + " the model wrote");
            case REPLACEMENT ->
                    Optional.of(
                                    "any replacement of a server that lost its disk, which is not a"
                                            + " step of the model")
                            .filter(_ ->
                                    loaded.model().type().isAnnotationPresent(Replicated.class));
            default -> throw new AssertionError(difference + " has no statement");
        };
    }

    private Optional<String> applicationCondition() {
        var model = loaded.model();
        return model.actions().stream()
                .filter(action -> Trigger.of(action.record()) == Trigger.APPLICATION)
                .flatMap(action -> action.parameters().stream())
                .filter(it -> !BoundsType.isPart(model.bounds().record(), it.type()))
                .findAny()
                .map(_ -> "applications pass only arguments that the model's actions can take");
    }

    private static String clientCondition(Setup setup) {
        return "real clients send only what the model's clients can send"
                + (setup.boundsSessions() ? " (their request numbers have gaps)" : "")
                + " and handle replies as those do";
    }
}

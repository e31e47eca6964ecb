package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Slices a model for induction. Removes the claims that were not requested, and the ghost
/// variables if no requested claim reads them.
record ModelSlicer(Instance fullInstance) {

    /// @param keepsRefinements whether to keep the refinements that need no further ghost variables
    Instance sliceTo(
            List<String> invariantNames, List<String> propertyNames, boolean keepsRefinements) {
        var claimNames =
                new ArrayList<>(
                        Stream.concat(invariantNames.stream(), propertyNames.stream())
                                .distinct()
                                .toList());
        if (claimNames.isEmpty()) {
            throw new InductionException(
                    "the model has no state invariants. Add a claim that implements Invariant.");
        }
        var requestedModel = withOnlyClaims(claimNames);
        invariantNames.forEach(
                name -> requireStateInvariant(requestedModel.claim(name).orElseThrow()));
        propertyNames.stream()
                .map(name -> requestedModel.claim(name).orElseThrow())
                .filter(claim -> !claim.is(Refinement.class))
                .forEach(ModelSlicer::requireStateInvariant);
        boolean needsGhost = requestedModel.claims().stream().anyMatch(ModelSlicer::readsGhost);
        fullInstance.model().claims().stream()
                .filter(claim -> keepsRefinements && claim.is(Refinement.class))
                .filter(claim -> needsGhost || !readsGhost(claim))
                .forEach(claim -> claimNames.add(claim.name()));
        if (needsGhost
                && (fullInstance.setup().ghosts().size() > 1
                        || Ghosts.readHostState(fullInstance.setup()))) {
            throw new InductionException(
                    "induction supports only one ghost, which must not read a host's state. Use "
                            + Advice.PROVER_NAME.text()
                            + ", or name claims that read no ghost.");
        }
        var setup = needsGhost ? fullInstance.setup() : fullInstance.setup().withoutGhost();
        return new Instance(
                withOnlyClaims(claimNames),
                fullInstance.bounds(),
                setup,
                fullInstance.hosts(),
                fullInstance.actions(),
                fullInstance.domains());
    }

    /// Returns a copy of the model that keeps only the named claims. This also applies to
    /// `Final` claims, which declare valid terminal states, because they may read ghost
    /// variables.
    private Model withOnlyClaims(List<String> claimNames) {
        var model = fullInstance.model().claiming(claimNames);
        return new Model(
                model.type(),
                model.bounds(),
                model.actions(),
                model.claims().stream()
                        .filter(claim ->
                                !claim.is(Final.class) || claimNames.contains(claim.name()))
                        .toList(),
                model.limits(),
                List.of(),
                model.protocol());
    }

    private static void requireStateInvariant(ClaimType claim) {
        if (!claim.is(Invariant.class) && !claim.is(Witnessed.class)) {
            throw new InductionException(
                    ("induction supports only state invariants, and %s is not one."
                                    + " Name a claim that implements Invariant or Witnessed.")
                            .formatted(claim.name()));
        }
    }

    private static boolean readsGhost(ClaimType claim) {
        return claim.components().stream()
                .anyMatch(component ->
                        component instanceof Component.GhostVariables
                                || component instanceof Component.Abstraction(var _, var refinement)
                                        && readsGhost(refinement));
    }
}

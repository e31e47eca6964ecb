package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.List;
import java.util.stream.Stream;

/// Slices a model for an induction check. Removes the claims that were not requested, and the
/// ghost variables if no remaining claim reads them.
record RelevantModel(Instance whole) {

    Instance to(InductionRequest question) {
        var names =
                Stream.concat(question.invariants().stream(), question.properties().stream())
                        .distinct()
                        .toList();
        var model = asking(names);
        names.forEach(name -> check(model.claim(name).orElseThrow()));
        boolean ghost =
                model.claims().stream()
                        .flatMap(claim -> claim.components().stream())
                        .anyMatch(RelevantModel::readsGhost);
        var setup = ghost ? whole.setup() : whole.setup().withoutGhost();
        return new Instance(
                model, whole.bounds(), setup, whole.hosts(), whole.actions(), whole.domains());
    }

    /// Final states are of no interest either, nor the ghost variables that they may read.
    private Model asking(List<String> names) {
        var model = whole.model().claiming(names);
        return new Model(
                model.type(),
                model.bounds(),
                model.actions(),
                model.claims().stream().filter(claim -> !claim.is(Final.class)).toList(),
                model.limits());
    }

    private static void check(ClaimType claim) {
        if (!claim.is(Invariant.class) && !claim.is(Witnessed.class)) {
            throw new InductionException(
                    ("induction supports only state invariants, and %s is not one."
                                    + " Name a claim that implements Invariant or Witnessed.")
                            .formatted(claim.name()));
        }
    }

    private static boolean readsGhost(Component component) {
        return switch (component) {
            case Component.GhostVariables _ -> true;
            case Component.Abstraction(var _, var refinement) ->
                    refinement.components().stream().anyMatch(RelevantModel::readsGhost);
            case Component.OfState _, Component.TheBounds _, Component.Values _ -> false;
        };
    }
}

package dev.ironwright.prover;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.NowClocks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides whether a proof binds `@Now` components to clocks. That excludes executions of the
/// checked model, so such a proof establishes only claims that rest on a [Timely] assumption.
final class NowBinding {
    static final String ASSUMPTION =
            "A @Now component reads its host's clock instead of its domain. That clock starts at"
                    + " 0, and one tick is one unit of @Now.";

    private NowBinding() {}

    /// Returns the model to prove instead of the declared one. The ticks of declared clocks
    /// have a unit of their own, so nothing is bound to them.
    ///
    /// @throws ProofRequestException if only some of the requested claims need the binding
    static Optional<Model> modelFor(ClaimSelection selection, Model model, Setup setup) {
        var timed = Values.filter(selection.requestedClaims(), it -> !it.timeLimits().isEmpty());
        if (timed.isEmpty()
                || setup.faults().clocks().isPresent()
                || model.actions().stream().noneMatch(ActionType::readsClock)) {
            return Optional.empty();
        }
        for (var claim : selection.requestedClaims()) {
            if (!timed.contains(claim)) {
                var remedy = "to prove one of them alone, " + Advice.SELECT_CLAIM.text();
                throw new ProofRequestException(
                        ("%s and %s cannot share a proof, because only the first rests on a"
                                        + " Timely assumption, under which @Now reads a clock; %s")
                                .formatted(timed.getFirst().name(), claim.name(), remedy));
            }
        }
        return Optional.of(NowClocks.bind(model));
    }

    /// Returns false for a lemma of a bound model that other readings may violate.
    static boolean isReported(ClaimType claim, Model model) {
        return !NowClocks.isBound(model) || !claim.timeLimits().isEmpty();
    }

    /// Omits the lemmas of a bound model that are not [reported][#isReported].
    ///
    /// @param omittedClaims receives the reason for each of them
    static List<String> reportedAmong(
            Set<String> provedNames,
            TranslatedModel translated,
            Map<String, String> omittedClaims) {
        var model = translated.sizes().model();
        if (!NowClocks.isBound(model)) {
            return List.copyOf(provedNames);
        }
        var timed =
                Values.filter(translated.selection().livenessClaims(), it -> isReported(it, model));
        var timedNames = Values.map(timed, ClaimType::name);
        provedNames.stream()
                .filter(it -> !timedNames.contains(it))
                .forEach(it -> omittedClaims.put(it, ClaimSelection.NOT_REQUESTED));
        return provedNames.stream().filter(timedNames::contains).toList();
    }
}

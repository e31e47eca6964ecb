package dev.ironwright.prover;

import dev.ironwright.invariants.liveness.AssumptionWitness;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.WitnessWalks;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.liveness.Remark;
import dev.ironwright.prover.validation.ModelSizes;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Searches for witnesses: executions that satisfy the assumptions of a liveness claim and trigger
/// it. The solver also proves a claim whose assumptions are impossible, so only a witness shows
/// that the proof means something.
final class WitnessSearch {
    /// The limit at bounds that were chosen for their witness.
    private static final long MAX_STATES = 1_000_000;

    private static final long MAX_STATES_AT_SMALLEST = 100_000;

    private final ProofPlans plans;
    private final ModelSizes sizes;
    private final ShortLassoSearch lassos;
    private final TimelySearch timelySearch;
    private final List<ClaimType> witnessedClaims = new ArrayList<>();
    private final Map<ClaimType, Remark> remarks = new HashMap<>();

    WitnessSearch(TranslatedModel translated, ShortLassoSearch lassos, TimelySearch timelySearch) {
        plans = translated.plans();
        sizes = translated.sizes();
        this.lassos = lassos;
        this.timelySearch = timelySearch;
    }

    /// Returns a remark if a claim was searched in vain.
    Optional<Remark> remarkOn(ClaimType claim) {
        return Optional.ofNullable(remarks.get(claim));
    }

    /// Searches for a fair execution, and returns a violation if it meets one instead.
    ///
    /// @param atBase the search at the default bounds
    Optional<ProofOutcome> searchFair(ClaimType claim, Optional<LivenessReport> atBase) {
        if (claim.assumptions().isEmpty() || hasWitness(atBase, AssumptionWitness.FOUND)) {
            witnessedClaims.add(claim);
            return Optional.empty();
        }
        boolean isVacuousAtBase = hasWitness(atBase, AssumptionWitness.NONE);
        var walked =
                Values.concat(
                        likelySizesFor(claim), isVacuousAtBase ? List.of() : List.of(sizes.base()));
        if (walked.stream().anyMatch(it -> hasWitnessingWalk(it, claim))) {
            witnessedClaims.add(claim);
            return Optional.empty();
        }
        var named = sizesNamedBy(List.of(claim));
        for (var size : isVacuousAtBase ? named : Values.append(named, sizes.smallest())) {
            var search =
                    lassos.run(
                            claim,
                            size,
                            named.contains(size) ? MAX_STATES : MAX_STATES_AT_SMALLEST);
            var violation = search.flatMap(it -> lassos.violationIn(it, claim, size));
            if (violation.isPresent()) {
                return violation;
            }
            if (hasWitness(search, AssumptionWitness.FOUND)) {
                witnessedClaims.add(claim);
                return Optional.empty();
            }
        }
        remarks.put(
                claim,
                isVacuousAtBase
                        ? Remark.vacuous(
                                "at the default bounds, no fair execution satisfies its assumptions"
                                        + " and triggers it")
                        : Remark.noWitness(
                                "short searches found no fair execution that satisfies its"
                                        + " assumptions and triggers it"));
        return Optional.empty();
    }

    /// Searches for a timely execution.
    void searchTimely(ClaimType claim) {
        timelySearch
                .witnessRemarkOf(claim, Values.map(likelySizesFor(claim), SizedInstance::instance))
                .ifPresentOrElse(it -> remarks.put(claim, it), () -> witnessedClaims.add(claim));
    }

    /// No search applies to a choice, so another claim must have shown its assumptions possible.
    void borrowFor(ClaimType choice) {
        if (!choice.assumptions().isEmpty()
                && witnessedClaims.stream()
                        .noneMatch(it -> it.assumptions().containsAll(choice.assumptions()))) {
            remarks.put(
                    choice,
                    Remark.noWitness(
                            "no other requested claim shows that its assumptions are possible"));
        }
    }

    /// A lemma that names no bounds is likely to have a witness where some theorem has one.
    private List<SizedInstance> likelySizesFor(ClaimType claim) {
        var own = sizesNamedBy(List.of(claim));
        var similar =
                Values.filter(
                        sizes.model().claims(),
                        it -> it.timeLimits().isEmpty() == claim.timeLimits().isEmpty());
        return own.isEmpty() ? sizesNamedBy(similar) : own;
    }

    private List<SizedInstance> sizesNamedBy(List<ClaimType> claims) {
        return plans.witnessSettingsOf(claims).stream()
                .flatMap(it -> sizes.with(it).stream())
                .toList();
    }

    private boolean hasWitnessingWalk(SizedInstance size, ClaimType claim) {
        return size.instance().model().claims().contains(claim)
                && !sizes.hasTooManyClocks(size)
                && WitnessWalks.find(size.instance(), claim, Translation::checkDeadline);
    }

    private static boolean hasWitness(Optional<LivenessReport> search, AssumptionWitness witness) {
        return search.stream()
                .flatMap(it -> it.claimResults().stream())
                .anyMatch(it -> it.assumptionWitness() == witness);
    }
}

package dev.ironwright.prover;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.Obligations.Attempt;
import dev.ironwright.prover.Obligations.Failure;
import dev.ironwright.prover.solver.ObligationSolver.Effort;
import dev.ironwright.prover.system.GuessedInvariant;
import dev.ironwright.prover.system.SymbolicClaim;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds an order in which a model's claims can be proved.
///
/// Each claim is either *inductive*, assuming all claims before the step, or *implied* in the same
/// state by the inductive claims and by claims that were shown to be implied earlier. A guess or a
/// lemma that is neither is dropped, and everything that assumed it is proved again.
///
/// A claim that names its lemmas gets only those. If they imply it, the search never uses it to imply
/// another claim, so implications cannot form a cycle.
final class ProofSearch {
    private static final Attempt WITHOUT_CLAIMS = new Attempt(List.of(), Effort.LOW);

    private final Obligations obligations;
    private final ProofPlans plans;
    private final Set<SymbolicClaim> requiredClaims;
    private final List<SymbolicClaim> claims;
    private final List<List<GuessedInvariant>> guessGroups = new ArrayList<>();
    private final Map<String, OpenObligation> droppedLemmas = new LinkedHashMap<>();

    /// Creates a search.
    ///
    /// @param claims the required claims and the lemmas, in declaration order
    /// @param guessGroups groups of alternative guesses, strongest first
    ProofSearch(
            Obligations obligations,
            List<SymbolicClaim> claims,
            Set<SymbolicClaim> requiredClaims,
            List<List<GuessedInvariant>> guessGroups,
            ProofPlans plans) {
        this.plans = plans;
        this.obligations = obligations;
        this.claims = new ArrayList<>(claims);
        this.requiredClaims = requiredClaims;
        guessGroups.forEach(group -> this.guessGroups.add(new ArrayList<>(group)));
    }

    /// Returns the claims that have not been dropped.
    List<SymbolicClaim> claims() {
        return List.copyOf(claims);
    }

    /// Returns the guesses that have not been dropped.
    List<GuessedInvariant> guesses() {
        return guessGroups.stream().flatMap(group -> group.stream().limit(1)).toList();
    }

    void dropGuesses(Set<String> names) {
        guessGroups.forEach(group -> group.removeIf(it -> names.contains(it.name())));
    }

    /// Returns the obligation that each dropped lemma failed, by name.
    Map<String, OpenObligation> droppedLemmas() {
        return droppedLemmas;
    }

    /// Returns true if all remaining claims and guesses are proved.
    ///
    /// @param onFailure receives each obligation that prevents a proof, and returns whether to look
    ///     for further ones
    boolean run(Predicate<Failure> onFailure) {
        // An initializer that throws would otherwise be reported as a claim that fails initially.
        return hasNone(obligations.proveSetupErrorFree().stream(), onFailure)
                && proveClaims(onFailure);
    }

    /// Like [#run], but attempts only the required claims, and assumes the lemmas without proof.
    ///
    /// @param needsAllGuesses whether a liveness proof follows, which a false guess could make vacuous
    boolean runAssumingLemmas(boolean needsAllGuesses, Predicate<Failure> onFailure) {
        proveGuesses(isFullyPlanned() && !needsAllGuesses ? relatedGuesses() : _ -> true);
        var inductiveClaims = new ArrayList<>(claims);
        var failures =
                claims.stream()
                        .filter(requiredClaims::contains)
                        .flatMap(claim -> failuresOf(claim, inductiveClaims));
        return hasNone(failures, onFailure);
    }

    private static boolean hasNone(Stream<Failure> failures, Predicate<Failure> onFailure) {
        var seen = new ArrayList<Failure>();
        return failures.allMatch(failure -> seen.add(failure) && onFailure.test(failure))
                && seen.isEmpty();
    }

    private boolean proveClaims(Predicate<Failure> onFailure) {
        while (true) {
            proveGuesses(_ -> true);
            var inductiveClaims = withoutImpliedClaims();
            var failedLemmas = new ArrayList<SymbolicClaim>();
            boolean hasFailed = false;
            for (var claim :
                    Values.filter(
                            claims, it -> inductiveClaims.contains(it) || isDeclaredImplied(it))) {
                var failure = failuresOf(claim, inductiveClaims).findFirst();
                if (failure.isPresent() && requiredClaims.contains(claim)) {
                    hasFailed = true;
                    if (!failuresOf(claim, inductiveClaims).allMatch(onFailure)) {
                        return false;
                    }
                } else if (failure.isPresent()) {
                    failedLemmas.add(claim);
                    droppedLemmas.put(claim.name(), failure.get().obligation());
                }
            }
            if (hasFailed || !claims.removeAll(failedLemmas)) {
                boolean isProved =
                        hasNone(
                                        obligations.stepFailures(
                                                attemptsForErrors(inductiveClaims)),
                                        onFailure)
                                && !hasFailed;
                if (isProved) {
                    obligations.requireConsistent(claims);
                }
                return isProved;
            }
        }
    }

    /// Returns the open obligations of a claim. If the claim is not inductive but the other
    /// inductive claims imply it, it has none, and is removed from them.
    private Stream<Failure> failuresOf(SymbolicClaim claim, List<SymbolicClaim> inductiveClaims) {
        var plan = plans.of(claim.type());
        if (plan.isPresent()) {
            return plannedFailuresOf(claim, plan.get());
        }
        var attempts = attemptsWith(inductiveClaims);
        if (obligations.proveInductive(claim, attempts)) {
            return Stream.empty();
        }
        var others =
                Values.filter(
                        inductiveClaims,
                        premise -> !premise.equals(claim) && !isDeclaredImplied(premise));
        if (claim.isStateInvariant() && obligations.proveImplied(claim, others)) {
            inductiveClaims.remove(claim);
            return Stream.empty();
        }
        return obligations.inductionFailures(claim, attempts);
    }

    private boolean isDeclaredImplied(SymbolicClaim claim) {
        return plans.of(claim.type()).filter(ProofPlans.Plan::isImplication).isPresent();
    }

    private Stream<Failure> plannedFailuresOf(SymbolicClaim claim, ProofPlans.Plan plan) {
        var lemmas = Values.filter(claims, it -> plan.lemmas().contains(it.type()));
        if (plan.isImplication()) {
            return obligations.implicationFailure(claim, lemmas, plan.isByInduction()).stream();
        }
        Function<String, List<SymbolicClaim>> visible =
                step -> Values.filter(lemmas, it -> plan.namesDuring(step, it.type().record()));
        return obligations.inductionFailures(
                claim,
                step -> attemptsFor(claim, visible.apply(step), plan.isByStep()),
                claim.isStateInvariant() ? _ -> List.of() : visible);
    }

    private static List<Attempt> attemptsFor(
            SymbolicClaim claim, List<SymbolicClaim> lemmas, boolean areForThisStep) {
        var full = new Attempt(Values.append(lemmas, claim), Effort.FULL);
        // Most steps preserve a claim about quorums without any other.
        boolean comparesSizes =
                claim.countsElements() && lemmas.stream().anyMatch(SymbolicClaim::countsElements);
        if (!comparesSizes || !claim.isStateInvariant()) {
            return List.of(full);
        }
        var alone = new Attempt(List.of(claim), Effort.LOW);
        // The last attempt must have all premises. Its repetition is answered from the cache.
        return areForThisStep ? List.of(full, alone, full) : List.of(alone, full);
    }

    /// The declared lemmas come first, because every claim rests on the premises that are used.
    private List<Attempt> attemptsForErrors(List<SymbolicClaim> inductiveClaims) {
        var attempts = new ArrayList<>(List.of(WITHOUT_CLAIMS));
        var declared = actionLemmas();
        if (!declared.isEmpty()) {
            attempts.add(new Attempt(declared, Effort.FULL));
        }
        return Values.concat(attempts, attemptsWith(inductiveClaims));
    }

    private List<SymbolicClaim> actionLemmas() {
        return Values.filter(claims, it -> plans.actionPlan().lemmas().contains(it.type()));
    }

    /// Every claim rests on the lemmas of the actions anyway.
    private List<Attempt> withActionLemmas(GuessedInvariant guess, List<Attempt> attempts) {
        return guess.mayNeedLemmas() && isFullyPlanned() && !actionLemmas().isEmpty()
                ? Values.append(attempts, new Attempt(actionLemmas(), Effort.LOW))
                : attempts;
    }

    private boolean isFullyPlanned() {
        return plans.cover(Values.map(claims, SymbolicClaim::type));
    }

    /// Selects the guesses that the obligations of the required claims assume.
    private Predicate<GuessedInvariant> relatedGuesses() {
        obligations.assumeGuesses(guesses());
        var required = Values.filter(claims, requiredClaims::contains);
        var lemmas =
                required.stream()
                        .flatMap(it -> plans.of(it.type()).orElseThrow().lemmas().stream())
                        .toList();
        return obligations.guessesRelatedTo(
                Values.filter(required, it -> !isDeclaredImplied(it)),
                Values.filter(claims, it -> required.contains(it) || lemmas.contains(it.type())));
    }

    /// Drops the selected guesses that cannot be proved. The others are assumed.
    private void proveGuesses(Predicate<GuessedInvariant> isSelected) {
        List<GuessedInvariant> failedGuesses;
        do {
            obligations.assumeGuesses(guesses());
            var attempts =
                    isFullyPlanned()
                            ? List.of(WITHOUT_CLAIMS)
                            : List.of(
                                    new Attempt(claimsWithoutCounting(), Effort.LOW),
                                    new Attempt(claims(), Effort.LOW));
            failedGuesses =
                    Values.filter(
                            guesses(),
                            guess ->
                                    isSelected.test(guess)
                                            && !obligations.proveInductive(
                                                    guess, withActionLemmas(guess, attempts)));
            for (var group : guessGroups) {
                group.removeAll(failedGuesses);
            }
        } while (!failedGuesses.isEmpty());
    }

    /// Fewer premises make a query easier, so the claims that count are added only when needed.
    private List<Attempt> attemptsWith(List<SymbolicClaim> inductiveClaims) {
        return List.of(
                new Attempt(claimsWithoutCounting(), Effort.LOW),
                new Attempt(List.copyOf(inductiveClaims), Effort.FULL),
                new Attempt(claims(), Effort.LOW));
    }

    private List<SymbolicClaim> claimsWithoutCounting() {
        return Values.filter(claims, claim -> !claim.isStateInvariant() || !claim.countsElements());
    }

    /// Proves as many of the invariants that count as possible to be implied, because they are
    /// costly as premises, and returns the other claims. Paxos's agreement is such an invariant.
    private List<SymbolicClaim> withoutImpliedClaims() {
        var candidates = Values.filter(claims, it -> !isDeclaredImplied(it));
        var inductiveClaims = new HashSet<>(claimsWithoutCounting());
        candidates.stream()
                .filter(it -> plans.of(it.type()).isPresent())
                .forEach(inductiveClaims::add);
        var impliedClaims = new HashSet<SymbolicClaim>();
        while (true) {
            var pendingClaims =
                    Values.filter(
                            candidates,
                            claim ->
                                    !inductiveClaims.contains(claim)
                                            && !impliedClaims.contains(claim));
            var knownClaims = Values.filter(candidates, claim -> !pendingClaims.contains(claim));
            boolean hasProgressed =
                    addFirstMatch(
                                    pendingClaims,
                                    claim -> isInductiveWith(claim, inductiveClaims, Effort.LOW),
                                    inductiveClaims)
                            || addFirstMatch(
                                    pendingClaims,
                                    claim -> obligations.proveImplied(claim, knownClaims),
                                    impliedClaims)
                            || addFirstMatch(
                                    pendingClaims,
                                    claim -> isInductiveWith(claim, inductiveClaims, Effort.FULL),
                                    inductiveClaims);
            if (!hasProgressed) {
                return new ArrayList<>(
                        Values.filter(candidates, claim -> !impliedClaims.contains(claim)));
            }
        }
    }

    private boolean isInductiveWith(
            SymbolicClaim claim, Set<SymbolicClaim> assumedClaims, Effort effort) {
        var premises =
                Values.filter(
                        claims,
                        premise -> premise.equals(claim) || assumedClaims.contains(premise));
        return obligations.proveInductive(claim, List.of(new Attempt(premises, effort)));
    }

    private static boolean addFirstMatch(
            List<SymbolicClaim> candidates,
            Predicate<SymbolicClaim> condition,
            Set<SymbolicClaim> destination) {
        return candidates.stream()
                .filter(condition)
                .findFirst()
                .map(destination::add)
                .orElse(false);
    }
}

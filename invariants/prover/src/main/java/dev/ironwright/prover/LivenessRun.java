package dev.ironwright.prover;

import com.google.common.collect.Sets;
import com.google.common.collect.Streams;

import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.NowClocks;
import dev.ironwright.prover.liveness.EventualFact;
import dev.ironwright.prover.liveness.HelpfulStep;
import dev.ironwright.prover.liveness.LivenessProof;
import dev.ironwright.prover.liveness.LivenessResult;
import dev.ironwright.prover.liveness.Queries;
import dev.ironwright.prover.liveness.SymbolicFairness;
import dev.ironwright.prover.liveness.TemporalClaim;
import dev.ironwright.prover.liveness.TimeBoundText;
import dev.ironwright.prover.solver.ModelFinder;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.solver.QueryFolder;
import dev.ironwright.prover.system.GuessedInvariant;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.validation.CounterexampleReader;
import dev.ironwright.prover.validation.LivenessValidator;
import dev.ironwright.prover.validation.ModelSizes;
import dev.ironwright.prover.validation.Samples;
import dev.ironwright.prover.value.Rejections;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The liveness part of a proof: its validation, the attempt that follows the invariants, and the
/// explanation of a failure. Another thread may read the results.
final class LivenessRun {
    private static final long SHORT_CHECK_STATES = 10_000;
    private static final long MAX_STATES = 100_000;
    private static final int MAX_NEARBY_INSTANCES = 6;
    private static final List<Integer> LARGE_SIZES = List.of(9, 20);

    private final TranslatedModel translated;
    private final TransitionSystem system;
    private final LivenessPlan plan;
    private final List<ClaimType> claims;
    private final TimeBudget budget;
    private final Consumer<String> progressListener;
    private final SymbolicFairness fairness;
    private final LivenessValidator validator;
    private final ShortLassoSearch lassos;
    private final TimelySearch timelySearch;
    private final WitnessSearch witnesses;

    /// A conditional verdict is no proof, so it needs no witness.
    private final boolean seeksWitnesses;

    private final TimeBoundText timeBounds;
    private final Map<ClaimType, TemporalClaim> translations = new LinkedHashMap<>();

    private final List<LivenessResult.Proved> proofs = new CopyOnWriteArrayList<>();
    private final List<QueryFolder.Entry> entries = new CopyOnWriteArrayList<>();
    private final Map<String, Set<Class<?>>> contractsByClaim = new LinkedHashMap<>();
    private final List<ProofFindings.LivenessFailure> failures = new CopyOnWriteArrayList<>();

    /// Translates the fairness and the claims.
    LivenessRun(
            TranslatedModel translated,
            Samples samples,
            TimeBudget budget,
            Consumer<String> progressListener) {
        this.translated = translated;
        this.budget = budget;
        this.progressListener = progressListener;
        system = translated.model().system().withoutOrder();
        plan = translated.livenessPlan();
        claims = plan.inOrder();
        lassos = new ShortLassoSearch(translated.sizes(), budget, progressListener);
        fairness = locatedAt(system.model().type(), () -> new SymbolicFairness(system));
        timelySearch = new TimelySearch(translated.sizes(), fairness.fairSteps(), budget);
        witnesses = new WitnessSearch(translated, lassos, timelySearch);
        seeksWitnesses = !translated.request().strategy().assumesLemmas();
        timeBounds = new TimeBoundText(system.evaluator().sources().methods());
        for (var types : List.of(claims, plan.unprovedLemmas(), plan.assumptions())) {
            types.forEach(it ->
                    translations.put(it, locatedAt(it.record(), () -> translate(system, it))));
        }
        validator =
                new LivenessValidator(
                        system, fairness, List.copyOf(translations.values()), samples);
    }

    /// Translates the same code as the constructor, and continues after each rejection.
    static void collectRejections(TranslatedModel translated) {
        var system = translated.model().system();
        var plan = translated.livenessPlan();
        BiConsumer<Class<?>, Supplier<Object>> attempt =
                (type, task) ->
                        system.evaluator()
                                .sources()
                                .locatedAt(type, () -> Rejections.recover(task, () -> false));
        attempt.accept(system.model().type(), () -> new SymbolicFairness(system));
        for (var types : List.of(plan.inOrder(), plan.unprovedLemmas(), plan.assumptions())) {
            types.forEach(it -> attempt.accept(it.record(), () -> translate(system, it)));
        }
    }

    private static TemporalClaim translate(TransitionSystem system, ClaimType type) {
        var claim = new TemporalClaim(system, type, Map.of());
        var _ = claim.fails(system.arbitraryState("", Map.of()));
        return claim;
    }

    private <T> T locatedAt(Class<?> type, Supplier<T> task) {
        return system.evaluator().sources().locatedAt(type, task);
    }

    /// Returns the number of comparisons with the compiled model.
    int validate() {
        return locatedAt(claims.getFirst().record(), validator::validate);
    }

    List<String> assumptions() {
        var sentences = new ArrayList<String>();
        sentences.add("Executions are fair as the setup declares.");
        sentences.add(
                "Liveness is proved for the model without its constraints, and for integers"
                        + " without a largest value.");
        sentences.addAll(fairness.describeConditions());
        Values.filter(plan.assumptions(), it -> it.is(Timely.class))
                .forEach(it -> sentences.add(timeBounds.limitsOf(it)));
        Values.filter(plan.assumptions(), it -> it.is(LimitedSkew.class))
                .forEach(it -> sentences.add(timeBounds.skewOf(it)));
        for (var choice : Values.filter(claims, it -> it.is(Chooses.class))) {
            sentences.add(
                    choice.name()
                            + " is a choice, so it holds only for some value of its unknown.");
        }
        if (NowClocks.isBound(system.model()) && claims.stream().anyMatch(HelpfulStep::isTickOf)) {
            sentences.add("The clocks that @Now reads tick forever.");
        }
        if (system.domains().allowsAnyClock()
                && claims.stream().anyMatch(HelpfulStep::isDeclaredBy)) {
            sentences.add(
                    "Time passes: a clock eventually stays beyond any time for which a @Helpful"
                            + " step waits.");
        }
        return sentences;
    }

    List<LivenessResult.Proved> proofs() {
        return Values.filter(proofs, it -> NowBinding.isReported(it.type(), system.model()));
    }

    /// Returns the contracts on which each attempted claim rests.
    Map<String, Set<Class<?>>> contractsByClaim() {
        return contractsByClaim;
    }

    List<QueryFolder.Entry> entries() {
        return List.copyOf(entries);
    }

    List<ProofFindings.LivenessFailure> failures() {
        return List.copyOf(failures);
    }

    /// Returns a violation of a requested claim at the default bounds, if a short search finds one.
    Optional<ProofOutcome> shortCheck() {
        var base = translated.sizes().base();
        for (var claim : Values.filter(claims, it -> isRequested(it) && it.isSearchable())) {
            var search = lassos.run(claim, base, SHORT_CHECK_STATES);
            var violation =
                    search.flatMap(it -> lassos.violationIn(it, claim, base))
                            .or(() ->
                                    seeksWitnesses
                                            ? witnesses.searchFair(claim, search)
                                            : Optional.empty());
            if (violation.isPresent()) {
                return violation;
            }
        }
        var violation = shortTimelyCheck();
        Values.filter(claims, it -> isRequested(it) && !it.isSearchable() && !needsTiming(it))
                .forEach(witnesses::borrowFor);
        return violation;
    }

    /// Also tests the lemmas, but prefers the violation of a claim that rests on them.
    private Optional<ProofOutcome> shortTimelyCheck() {
        for (var claim : Values.filter(claims, LivenessRun::needsTiming).reversed()) {
            progressListener.accept("testing " + claim.name() + " in timely executions");
            var violation = timelySearch.shortCheck(claim);
            if (violation.isPresent()) {
                return violation;
            }
            if (seeksWitnesses && isRequested(claim)) {
                witnesses.searchTimely(claim);
            }
        }
        return Optional.empty();
    }

    /// A lasso ignores time limits, so it does not refute such a claim.
    private static boolean needsTiming(ClaimType claim) {
        return !claim.timeLimits().isEmpty();
    }

    private boolean isRequested(ClaimType claim) {
        return translated.selection().requestedClaims().contains(claim);
    }

    /// Proves the claims from the invariants of a finished search. Returns empty if that succeeds.
    /// A claim is attempted even if one of its lemmas is open, so that one run lists all open claims.
    ///
    /// @param finder is present if a failure is to be explained
    Optional<ProofOutcome> prove(
            ProofSearch invariants,
            Obligations obligations,
            ObligationSolver solver,
            Optional<ModelFinder> finder) {
        var roles = GuessedInvariant.rolesByPath(invariants.guesses());
        var openClaims = new ArrayList<ClaimType>();
        for (var type : claims) {
            progressListener.accept("trying to prove " + type.name());
            var claim = new TemporalClaim(system, type, roles);
            var named = translated.plans().of(type);
            var lemmas =
                    Values.filter(
                            invariants.claims(),
                            it -> named.isEmpty() || named.get().lemmas().contains(it.type()));
            var contracts = translated.contractsFor(type);
            var queries =
                    new Queries(
                            system,
                            claim,
                            obligations.asInvariants(lemmas),
                            solver.assuming(contracts::axiomsFor));
            var result = locatedAt(type.record(), () -> attempt(claim, queries));
            entries.addAll(queries.entries());
            var used = Sets.union(contracts.used(), obligations.contractsUnder(lemmas));
            contractsByClaim.put(type.name(), new HashSet<>(used));
            switch (result) {
                case LivenessResult.Proved proof ->
                        proofs.add(proof.withBound(timeBounds.boundOf(type)));
                case LivenessResult.Open open -> {
                    var name = obligationOf(type).description();
                    entries.add(new QueryFolder.Entry(name, "unknown", List.of(), List.of()));
                    var reader =
                            new CounterexampleReader(
                                    translated.model(),
                                    translated.sizes(),
                                    obligations.unorderedState(),
                                    lemmas,
                                    Set.of());
                    var state =
                            finder.filter(_ -> !open.state().isEmpty())
                                    .flatMap(it ->
                                            it.find(
                                                    open.state(),
                                                    solution ->
                                                            reader.show(
                                                                    solution, claim.constants())));
                    failures.add(describe(type, open, state));
                    openClaims.add(type);
                }
            }
        }
        inheritFromLemmas();
        return openClaims.isEmpty()
                ? Optional.empty()
                : Optional.of(explain(openClaims, finder.isPresent() && !translated.isDraft()));
    }

    private LivenessResult attempt(TemporalClaim claim, Queries queries) {
        var type = claim.type();
        var limited = fairness.limitedBy(plan.fairnessLimitsOf(type));
        var proof =
                new LivenessProof(
                        queries,
                        limited,
                        factsOf(plan.premisesOf(type), claim),
                        plan.isOnCycle(type));
        var links = validator.exampleLinksOf(type);
        var result = plan.isLemma(type) ? proof.attemptAsLemma(links) : proof.attempt(links);

        return result instanceof LivenessResult.Proved proved && isRequested(type)
                ? proof.notingVacuity(proved, factsOf(system.model().assumptionsOf(type), claim))
                : result;
    }

    private List<EventualFact> factsOf(List<ClaimType> lemmas, TemporalClaim claim) {
        return Values.map(
                lemmas,
                it ->
                        new EventualFact(
                                system, Objects.requireNonNull(translations.get(it)), claim));
    }

    /// Adds what the lemmas of each claim rest on, so that the verdict can state it. That takes
    /// several passes if lemmas form a cycle.
    private void inheritFromLemmas() {
        boolean hasChanged = true;
        while (hasChanged) {
            hasChanged = false;
            for (int i = 0; i < proofs.size(); i++) {
                var proof = proofs.get(i);
                var names = Values.map(plan.lemmasOf(proof.type()), ClaimType::name);
                var lemmas = Values.filter(proofs, it -> names.contains(it.claim()));
                proofs.set(i, proof.restingOn(lemmas, !isRequested(proof.type())));
                hasChanged |= !proofs.get(i).equals(proof);
                var contracts = Objects.requireNonNull(contractsByClaim.get(proof.claim()));
                for (var name : names) {
                    hasChanged |= contracts.addAll(contractsByClaim.getOrDefault(name, Set.of()));
                }
            }
        }
        proofs.replaceAll(it -> witnesses.remarkOn(it.type()).map(it::withRemark).orElse(it));
    }

    private ProofFindings.LivenessFailure describe(
            ClaimType type,
            LivenessResult.Open open,
            Optional<CounterexampleReader.ShownState> state) {
        if (!open.isStop() || state.isEmpty()) {
            return new ProofFindings.LivenessFailure(
                    type.name(), open.problem(), open.advice(), state);
        }
        var fairActions =
                fairness.fairSteps().stream()
                        .flatMap(it -> it.actions().stream())
                        .map(ActionType::name)
                        .toList();
        var unfair = Values.filter(state.get().enabledActions(), it -> !fairActions.contains(it));
        var uncertain = Values.filter(state.get().enabledActions(), fairActions::contains);
        var advice =
                new StringBuilder(
                        "If the state shown is unreachable, a lemma is missing: add an invariant"
                                + " that excludes it.");
        if (!unfair.isEmpty()) {
            advice.append(
                    " Otherwise fairness may be missing for %s."
                            .formatted(String.join(" or ", unfair)));
        }
        if (!state.get().down().isEmpty()) {
            advice.append(" Without fairRestart, a crashed host may stay down.");
        }
        if (!uncertain.isEmpty()) {
            advice.append(
                    " %s does not count as enabled there: its fairness has a condition, a partition may last, or it depends on an order, on the reading of a clock or on opaque code."
                            .formatted(uncertain.getFirst()));
        }
        return new ProofFindings.LivenessFailure(
                type.name(),
                "the system may stop short of the conclusion",
                advice.toString(),
                state);
    }

    private List<ModelSizes.SizedInstance> suspectSizes(
            Optional<CounterexampleReader.ShownState> state) {
        var sizes = translated.sizes();
        return ModelSizes.distinct(
                Streams.concat(
                        sizes.nearby().stream().limit(MAX_NEARBY_INSTANCES),
                        state.map(CounterexampleReader.ShownState::size).stream(),
                        sizes.enlarged(LARGE_SIZES).stream()));
    }

    /// Returns a violation of an open claim, or else the outcome for the first.
    private ProofOutcome explain(List<ClaimType> openClaims, boolean searches) {
        var searched = new ArrayList<Instance>();
        for (int i = 0; searches && i < openClaims.size(); i++) {
            var claim = openClaims.get(i);
            var suspects = suspectSizes(failures.get(i).state());
            if (needsTiming(claim)) {
                var violation = timelySearch.search(claim, suspects);
                if (violation.isPresent()) {
                    return violation.get();
                }
                continue;
            }
            if (!claim.isSearchable()) {
                continue;
            }
            for (var size : suspects) {
                var search = lassos.run(claim, size, MAX_STATES);
                var violation = search.flatMap(it -> lassos.violationIn(it, claim, size));
                if (violation.isPresent()) {
                    return violation.get();
                }
                if (i == 0 && search.isPresent() && !budget.isExhausted()) {
                    searched.add(size.instance());
                }
            }
        }
        var first = obligationOf(openClaims.getFirst());
        return new ProofOutcome.Undecided(
                ProofOutcome.Undecided.Cause.SOLVER, Optional.of(first), searched);
    }

    static OpenObligation obligationOf(ClaimType claim) {
        return new OpenObligation(
                Optional.of(claim.name()),
                Optional.of(OpenObligation.LIVENESS),
                claim.is(Timed.class));
    }
}

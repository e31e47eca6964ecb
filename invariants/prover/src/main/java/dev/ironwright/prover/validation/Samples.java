package dev.ironwright.prover.validation;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.system.GuessedInvariant;
import dev.ironwright.prover.system.Property;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// States of the compiled model at several bounds, in which formulas can be evaluated.
public final class Samples {
    /// The prefix of the functions of a second state.
    static final String SUCCESSOR_PREFIX = "next!";

    private static final int SMALL_WALK_COUNT = 6;
    private static final int LARGE_WALK_COUNT = 2;
    private static final int WALK_LENGTH = 50;
    private static final int STATES_PER_GUESS = 500;
    private static final int MAX_PACKETS = 64;

    /// The number of small sizes above which they share the work, as in a model with many bounds.
    private static final int FULLY_SAMPLED_SIZES = 12;

    /// The sampler for one size.
    record SampledSize(ModelSizes.SizedInstance size, StateSampler sampler, boolean isLarge) {}

    private final TransitionSystem system;
    private final int smallSizeCount;
    private final Map<String, Boolean> plausibilityByName = new HashMap<>();
    private final List<SampledSize> sampledSizes = new ArrayList<>();
    private final List<Interpretation> reachedStates = new ArrayList<>();

    private final List<Interpretation> minimalStates = new ArrayList<>();
    private Optional<SampledError> notedError = Optional.empty();

    /// Takes random walks at each size.
    public Samples(TransitionSystem system, ModelSizes sizes) {
        this(system, sizes, false);
    }

    /// Takes random walks at each size, or fewer walks at only the small ones.
    public Samples(TransitionSystem system, ModelSizes sizes, boolean areFew) {
        this.system = system;
        var small = sizes.small();
        var minimal = areFew ? List.<ModelSizes.SizedInstance>of() : sizes.minimal();
        smallSizeCount = areFew ? Integer.MAX_VALUE : small.size() + minimal.size();
        small.forEach(size -> sample(size, false, reachedStates));
        minimal.forEach(size -> sample(size, false, minimalStates));
        if (!areFew) {
            sizes.large().forEach(size -> sample(size, true, reachedStates));
        }
    }

    private void sample(
            ModelSizes.SizedInstance size, boolean isLarge, List<Interpretation> states) {
        StateSampler sampler;
        try {
            sampler =
                    new StateSampler(
                            size.instance(),
                            isLarge ? LARGE_WALK_COUNT : shareOf(SMALL_WALK_COUNT),
                            WALK_LENGTH);
        } catch (MistakeException e) {
            if (sampledSizes.isEmpty()) {
                throw e;
            }
            if (SampledError.isCodeFailure(e.mistake())) {
                noteError(size, e.mistake().what());
            }
            return; // An initializer fails for these bounds.
        }
        var sampledSize = new SampledSize(size, sampler, isLarge);
        sampledSizes.add(sampledSize);
        sampler.reachedStates().stream()
                .distinct()
                .forEach(state ->
                        states.add(
                                interpret(sampledSize, new Aggregates(), Map.of("", state))
                                        .interpretation()));
    }

    /// Returns a test whether the compiled invariants hold in a state of this size.
    public static Predicate<GlobalState> testOf(
            ModelSizes.SizedInstance size, List<ClaimType> invariants) {
        var sampler = new StateSampler(size.instance(), 0, 0);
        return state -> {
            var trace = new Trace(sampler.completed(state), List.of());
            return invariants.stream().allMatch(it -> sampler.satisfies(it, trace));
        };
    }

    /// Returns a test of generated invariants, which only the translation can evaluate.
    public BiPredicate<ModelSizes.SizedInstance, GlobalState> testOf(
            List<GuessedInvariant> guesses) {
        return (size, state) -> {
            var sampled = new SampledSize(size, new StateSampler(size.instance(), 0, 0), true);
            var values = interpret(sampled, new Aggregates(), Map.of("", state)).interpretation();
            var arbitrary = system.arbitraryState("", Map.of());
            return guesses.stream().allMatch(it -> values.satisfies(it.holdsIn(arbitrary)));
        };
    }

    /// Records an error other than an overflow that occurred outside the walks of these samples.
    void noteError(ModelSizes.SizedInstance size, String problem) {
        if (notedError.isEmpty()) {
            notedError = Optional.of(new SampledError(size, problem));
        }
    }

    /// Returns an error of an initializer, a step or one of these claims in a sampled execution.
    public Optional<SampledError> firstError(List<ClaimType> claims) {
        for (var sampled : sampledSizes) {
            var error = sampled.sampler.firstError(claims);
            if (error.isPresent()) {
                return Optional.of(new SampledError(sampled.size, error.get().what()));
            }
        }
        return notedError;
    }

    /// Returns how many of so many walks or states each small size gets.
    int shareOf(int count) {
        return Math.clamp((long) count * FULLY_SAMPLED_SIZES / smallSizeCount, 1, count);
    }

    List<SampledSize> sampledSizes() {
        return sampledSizes;
    }

    /// Returns the bounds of each size, in command-line syntax.
    public List<String> descriptions() {
        return Values.map(sampledSizes, sampledSize -> sampledSize.size.description());
    }

    /// Returns false if a reached state violates a state invariant, which then cannot be proved.
    /// The minimal bounds are left to the solver, whose failure names the step.
    public boolean satisfy(Property invariant) {
        return allSatisfy(reachedStates, invariant);
    }

    /// Returns true if a state invariant is evaluated in some reached state.
    public boolean instantiate(SymbolicClaim claim) {
        var formula = claim.hasInstanceIn(system.arbitraryState("", Map.of()));
        return Values.concat(reachedStates, minimalStates).stream()
                .anyMatch(it -> it.satisfies(formula));
    }

    /// Returns the guesses of a group that are worth an attempt. A role must hold in all reached
    /// states, because validation relies on it.
    public List<GuessedInvariant> plausible(List<GuessedInvariant> guesses) {
        var states = Values.concat(minimalStates, reachedStates);
        return Values.filter(
                guesses,
                it ->
                        plausibilityByName.computeIfAbsent(
                                it.path() + " " + it.name(),
                                _ ->
                                        allSatisfy(
                                                it.role().isPresent()
                                                        ? states
                                                        : thinned(states, STATES_PER_GUESS),
                                                it)));
    }

    /// Thins out a full network, because a step's formula may be cubic in the number of packets.
    static GlobalState withFewPackets(GlobalState state) {
        return new GlobalState(
                state.hosts(),
                thinned(state.network(), MAX_PACKETS),
                state.shared(),
                state.ghost(),
                state.environment());
    }

    /// Returns at most `count` evenly spaced elements.
    static <T> List<T> thinned(List<T> list, int count) {
        int stride = Math.max(1, Math.ceilDiv(list.size(), count));
        return Values.map(Lists.partition(list, stride), List::getLast);
    }

    private boolean allSatisfy(List<Interpretation> states, Property invariant) {
        var formula = invariant.holdsIn(system.arbitraryState("", Map.of()));
        return states.stream()
                .allMatch(state -> {
                    Translation.checkDeadline();
                    return state.satisfies(formula);
                });
    }

    /// Returns the interpretation in which the functions with each prefix describe a state.
    RealCalls interpret(
            SampledSize sampledSize,
            Aggregates aggregates,
            Map<String, GlobalState> statesByPrefix) {
        var calls = new RealCalls(aggregates);
        var encoder = calls.encoder();
        encoder.encodeBounds(
                sampledSize.size.instance().bounds().getClass(), sampledSize.size.boundValues());
        new TreeMap<>(statesByPrefix)
                .forEach((prefix, state) -> encoder.encodeState(prefix, state, system));
        return calls;
    }
}

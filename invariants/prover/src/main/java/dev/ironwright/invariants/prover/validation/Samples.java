package dev.ironwright.invariants.prover.validation;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.prover.library.Library;
import dev.ironwright.invariants.prover.logic.Aggregates;
import dev.ironwright.invariants.prover.logic.Interpretation;
import dev.ironwright.invariants.prover.system.GuessedInvariant;
import dev.ironwright.invariants.prover.system.Property;
import dev.ironwright.invariants.prover.system.TransitionSystem;
import dev.ironwright.invariants.prover.value.Translation;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// States of the compiled model at several bounds, in which formulas can be evaluated.
public final class Samples {
    /// The prefix of the functions of a second state.
    static final String SUCCESSOR_PREFIX = "next!";

    private static final int SMALL_WALK_COUNT = 6;
    private static final int LARGE_WALK_COUNT = 2;
    private static final int WALK_LENGTH = 50;

    /// The sampler for one size.
    record SampledSize(ModelSizes.SizedInstance size, StateSampler sampler, boolean isLarge) {}

    private final TransitionSystem system;
    private final List<SampledSize> sampledSizes = new ArrayList<>();
    private final List<Interpretation> reachedStates = new ArrayList<>();

    private final List<Interpretation> minimalStates = new ArrayList<>();

    /// Takes random walks at each size.
    public Samples(TransitionSystem system, ModelSizes sizes) {
        this.system = system;
        sizes.small().forEach(size -> sample(size, false, reachedStates));
        sizes.minimal().forEach(size -> sample(size, false, minimalStates));
        sizes.large().forEach(size -> sample(size, true, reachedStates));
    }

    private void sample(
            ModelSizes.SizedInstance size, boolean isLarge, List<Interpretation> states) {
        StateSampler sampler;
        try {
            sampler =
                    new StateSampler(
                            size.instance(),
                            isLarge ? LARGE_WALK_COUNT : SMALL_WALK_COUNT,
                            WALK_LENGTH);
        } catch (MistakeException e) {
            if (sampledSizes.isEmpty()) {
                throw e;
            }
            return; // An initializer fails for these bounds, which the proof will show.
        }
        var sampledSize = new SampledSize(size, sampler, isLarge);
        sampledSizes.add(sampledSize);
        sampler.reachedStates().stream()
                .distinct()
                .forEach(state ->
                        states.add(interpret(sampledSize, new Aggregates(), Map.of("", state))));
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

    /// Returns true if a guess holds in all reached states, so that validation can rely on it.
    public boolean support(GuessedInvariant guess) {
        return allSatisfy(Values.concat(minimalStates, reachedStates), guess);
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
    Interpretation interpret(
            SampledSize sampledSize,
            Aggregates aggregates,
            Map<String, GlobalState> statesByPrefix) {
        var encoder = new StateEncoder(new Interpretation(aggregates, Library.computedFunctions()));
        encoder.encodeBounds(
                sampledSize.size.instance().bounds().getClass(), sampledSize.size.boundValues());
        new TreeMap<>(statesByPrefix)
                .forEach((prefix, state) ->
                        encoder.encodeState(prefix, state, system.sharedClass().isPresent()));
        return encoder.interpretation();
    }
}

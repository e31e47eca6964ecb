package dev.ironwright.invariants.prover.validation;

import com.google.common.base.Ascii;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.prover.system.SymbolicClaim;
import dev.ironwright.invariants.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.invariants.prover.value.Translation;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiPredicate;

/// Tests a finished safety proof on the compiled model, whatever the prover may have got wrong.
///
/// The proof says that no step leads from a state with all invariants to one without. That state
/// need not be reachable, so the audit moves the integers of sampled states, and the bounds, next
/// to the literals of the source. It keeps the states that satisfy the invariants, and takes a step.
public final class ProofAudit {

    private static final int MAX_OTHER_INSTANCES = 12;

    /// The limit of a bound that adds hosts or actions.
    private static final int MAX_GROWING_BOUND = 70;

    /// A `long` bound also gets this many values that no `int` has.
    private static final int WIDE_VALUES = 4;

    private static final int WALKS = 2;
    private static final int WALK_LENGTH = 12;
    private static final int MAX_TRIALS = 150;
    private static final int MAX_STEPS = 8;

    /// Work is counted in evaluations of an action at a host, or of a claim for a tuple.
    private static final long BASE_WORK = 60_000;

    private static final long WORK_PER_QUERY = 600;

    private final Random random = new Random(1);
    private final List<ClaimType> claims;
    private final SourceNumbers numbers;
    private final ModelSizes sizes;
    private final BiPredicate<SizedInstance, GlobalState> hasGuesses;
    private long work;

    /// @param claims all claims and lemmas of the proof
    /// @param hasGuesses tests the generated invariants that the proof includes
    public ProofAudit(
            List<ClaimType> claims,
            List<String> sources,
            ModelSizes sizes,
            BiPredicate<SizedInstance, GlobalState> hasGuesses) {
        this.claims = claims;
        this.sizes = sizes;
        this.hasGuesses = hasGuesses;
        numbers = new SourceNumbers(sources, random);
    }

    /// Describes a step that contradicts the proof, if one is found.
    ///
    /// @param queryCount the number of the proof's solver queries, which limits the work
    public Optional<String> refute(int queryCount) {
        long limit = BASE_WORK + WORK_PER_QUERY * queryCount;
        var settings = settingsNearLiterals();
        for (int i = 0; i <= settings.size() && work < limit; i++) {
            long share = (limit - work) / (settings.size() + 1 - i);
            var size = i == 0 ? Optional.of(sizes.base()) : withBound(settings.get(i - 1));
            var step = size.flatMap(it -> refuteAt(it, work + share));
            if (step.isPresent()) {
                return step;
            }
        }
        return Optional.empty();
    }

    private List<Map.Entry<String, Long>> settingsNearLiterals() {
        var settings = new LinkedHashSet<Map.Entry<String, Long>>();
        sizes.base()
                .boundValues()
                .forEach((name, value) -> {
                    if (value instanceof Integer || value instanceof Long) {
                        valuesFor(name, (Number) value)
                                .forEach(it -> settings.add(Map.entry(name, it)));
                    }
                });
        var shuffled = new ArrayList<>(settings);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, Math.min(shuffled.size(), MAX_OTHER_INSTANCES));
    }

    private List<Long> valuesFor(String bound, Number value) {
        var values = new ArrayList<Long>();
        numbers.literals().forEach(it -> values.addAll(List.of(it + 1, 2 * (it + 1))));
        if (value instanceof Long) {
            random.longs(WIDE_VALUES, 0, 1L << 60).forEach(values::add);
        }
        boolean keepsSize =
                !values.isEmpty()
                        && withBound(Map.entry(bound, value.longValue() + 1))
                                .filter(it -> it.branching() == sizes.base().branching())
                                .isPresent();
        return Values.filter(values, it -> keepsSize || it <= MAX_GROWING_BOUND);
    }

    private Optional<SizedInstance> withBound(Map.Entry<String, Long> setting) {
        return sizes.changed(
                sizes.base(),
                (name, old) -> name.equals(setting.getKey()) ? setting.getValue() : old);
    }

    private Optional<String> refuteAt(SizedInstance size, long workLimit) {
        long walkingWork = WALKS * WALK_LENGTH * size.branching();
        if (work + walkingWork > workLimit && !size.equals(sizes.base())) {
            return Optional.empty();
        }
        work += walkingWork;

        try {
            var sampler = new StateSampler(size.instance(), WALKS, WALK_LENGTH);
            for (int i = 0; i < MAX_TRIALS && work < workLimit; i++) {
                Translation.checkDeadline();

                var state = numbers.changed(Samples.withFewPackets(sampler.mixedState()));
                var step = state.flatMap(it -> breakingStep(sampler, size, it));
                if (step.isPresent() && hasGuesses.test(size, state.get())) {
                    var bounds = size.description();
                    var prefix = bounds.isEmpty() ? "" : "With " + bounds + ", ";
                    return Optional.of(
                            "%s%s from the state %s, in which all invariants hold"
                                    .formatted(prefix, step.get(), describe(state.get())));
                }
            }
        } catch (MistakeException _) {
            // The model rejects these bounds or values, or a proof assumes them to be absent.
        }
        return Optional.empty();
    }

    private static String describe(GlobalState state) {
        var parts = new ArrayList<Object>(state.hosts());
        state.shared().ifPresent(parts::add);
        parts.addAll(state.network());
        return Ascii.truncate(parts.toString(), 600, "…");
    }

    private Optional<String> breakingStep(
            StateSampler sampler, SizedInstance size, GlobalState state) {
        try {
            var before = new Trace(state, List.of());
            for (var claim : claims) {
                if (SymbolicClaim.isStateInvariant(claim) && !satisfies(sampler, claim, before)) {
                    return Optional.empty();
                }
            }

            work += size.branching();
            var steps = new ArrayList<>(sampler.changesFrom(state).orElse(List.of()));
            Collections.shuffle(steps, random);
            for (var step : steps.subList(0, Math.min(steps.size(), MAX_STEPS))) {
                var trace = step.traceFrom(state);
                for (var claim : claims) {
                    if (!satisfies(sampler, claim, trace)
                            && sampler.errorOf(claim, trace).isEmpty()) {
                        return Optional.of(step.stepName() + " breaks " + claim.name());
                    }
                }
            }
        } catch (StateSampler.OverflowException | IllegalArgumentException _) {
            // A proof does not cover an overflow, or a state that the instance cannot represent.
        }
        return Optional.empty();
    }

    private boolean satisfies(StateSampler sampler, ClaimType claim, Trace trace) {
        work += workOf(claim, trace.last());
        return sampler.satisfies(claim, trace);
    }

    /// Counts the encoding of the state, and the claim's tuples.
    private static long workOf(ClaimType claim, GlobalState state) {
        long tuples = 1;
        for (var component : claim.components()) {
            if (component instanceof Component.Hosts) {
                tuples *= state.hosts().size();
            } else if (component instanceof Component.Packets) {
                tuples *= Math.max(1, state.network().size());
            }
        }
        return state.hosts().size() + state.network().size() + tuples;
    }
}

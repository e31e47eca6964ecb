package dev.ironwright.prover.validation;

import com.google.common.base.Ascii;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.source.SourceConstants;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// Tests a finished safety proof on the compiled model, whatever the prover may have got wrong.
///
/// The proof says that no step leads from a state with all invariants to one without. That state
/// need not be reachable, so the audit moves the integers of sampled states, and the bounds, next
/// to the constants of the source. It keeps the states that satisfy the invariants, and takes a
/// step. The proof assumes that opaque code does not throw, so the audit also notes an exception.
///
/// On an ordered network, every other state instead has a channel with a small change.
///
/// The constants include computed ones, such as `1 << 9`. If the model has opaque code, the
/// audit also tries the lengths of strings and lists in the source, powers of two up to 2,048,
/// and large values of all bounds at once. It is limited by work, so its result is repeatable.
public final class ProofAudit {

    private static final int MAX_OTHER_INSTANCES = 12;

    /// The limit of a bound that adds hosts or actions.
    private static final int MAX_GROWING_BOUND = 70;

    /// A `long` bound also gets this many values that no `int` has.
    private static final int WIDE_VALUES = 4;

    private static final int WALKS = 2;
    private static final int WALKS_WITH_ORDER = 8;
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
    private final boolean hasOpaqueCode;
    private long work;
    private Optional<SizedInstance> refutedSize = Optional.empty();
    private Optional<ThrowingState> throwingState = Optional.empty();

    /// A state that satisfies all invariants, and in which a step or a claim after it fails.
    ///
    /// @param description a clause that names the error and the state
    public record ThrowingState(SizedInstance size, String description) {}

    /// Bounds that are changed to admit a threshold.
    private record Setting(Map<String, Long> bounds, OptionalLong threshold) {}

    /// @param claims all claims and lemmas of the proof
    /// @param hasGuesses tests the generated invariants that the proof includes
    public ProofAudit(
            List<ClaimType> claims,
            SourceConstants constants,
            boolean hasOpaqueCode,
            ModelSizes sizes,
            BiPredicate<SizedInstance, GlobalState> hasGuesses) {
        this.claims = claims;
        this.sizes = sizes;
        this.hasGuesses = hasGuesses;
        this.hasOpaqueCode = hasOpaqueCode;
        numbers = new SourceNumbers(constants, hasOpaqueCode, random);
    }

    /// Describes a step that contradicts the proof, if one is found.
    ///
    /// @param queryCount the number of the proof's solver queries, which limits the work
    public Optional<String> refute(int queryCount) {
        long limit = BASE_WORK + WORK_PER_QUERY * queryCount;
        var settings = new ArrayList<>(List.of(new Setting(Map.of(), OptionalLong.empty())));
        settings.addAll(settingsNearConstants());
        if (hasOpaqueCode) {
            settings.addAll(1, largeSettings());
        }
        for (int i = 0; i < settings.size() && work < limit; i++) {
            long share = (limit - work) / (settings.size() - i);
            var setting = settings.get(i);
            var size = i == 0 ? Optional.of(sizes.base()) : withBounds(setting.bounds);
            var step = size.flatMap(it -> refuteAt(it, setting.threshold, work + share));
            if (step.isPresent()) {
                refutedSize = size;
                return step;
            }
        }
        return Optional.empty();
    }

    /// Returns the bounds of the step that [#refute] has found.
    public Optional<SizedInstance> refutedSize() {
        return refutedSize;
    }

    /// Returns the first exception that [#refute] has met, if the model has opaque code.
    public Optional<ThrowingState> throwingState() {
        return throwingState;
    }

    private List<Setting> settingsNearConstants() {
        var settings = new ArrayList<Setting>();
        integerBounds().forEach((name, value) -> settings.addAll(settingsOf(name, value)));
        Collections.shuffle(settings, random);
        return settings.subList(0, Math.min(settings.size(), MAX_OTHER_INSTANCES));
    }

    /// Makes all bounds large at once that add no work, and then each of them alone, in case the
    /// model rejects the combination.
    private List<Setting> largeSettings() {
        var base = sizes.base();
        var large = new LinkedHashMap<String, Long>();
        integerBounds()
                .forEach((name, value) ->
                        withBounds(Map.of(name, value.longValue() + 1))
                                .filter(it -> !it.boundValues().equals(base.boundValues()))
                                .filter(it -> it.branching() == base.branching())
                                .filter(it -> domainSizeOf(it) == domainSizeOf(base))
                                .ifPresent(_ -> large.put(name, SourceNumbers.GREATEST_POWER + 2)));
        var alternatives =
                withBounds(large).isPresent()
                        ? Stream.<Map<String, Long>>of(large)
                        : large.entrySet().stream().map(it -> Map.of(it.getKey(), it.getValue()));
        return alternatives
                .filter(it -> !it.isEmpty())
                .limit(MAX_OTHER_INSTANCES)
                .map(it -> new Setting(it, OptionalLong.empty()))
                .toList();
    }

    /// Returns the number of values over which the components of the claims range.
    private int domainSizeOf(SizedInstance size) {
        try {
            return claims.stream()
                    .flatMap(it -> it.components().stream())
                    .mapToInt(it ->
                            it instanceof Component.Values(var parameter)
                                    ? size.instance()
                                            .domains()
                                            .find(parameter)
                                            .map(List::size)
                                            .orElse(0)
                                    : 0)
                    .sum();
        } catch (MistakeException _) {
            return -1;
        }
    }

    private Map<String, Number> integerBounds() {
        var bounds = new LinkedHashMap<String, Number>();
        sizes.base()
                .boundValues()
                .forEach((name, value) -> {
                    if (value instanceof Integer || value instanceof Long) {
                        bounds.put(name, (Number) value);
                    }
                });
        return bounds;
    }

    private List<Setting> settingsOf(String bound, Number value) {
        var thresholdsByValue = new LinkedHashMap<Long, OptionalLong>();
        for (long constant : numbers.constants()) {
            thresholdsByValue.put(constant + 1, OptionalLong.of(constant));
            thresholdsByValue.put(2 * (constant + 1), OptionalLong.of(constant));
        }
        if (value instanceof Long) {
            random.longs(WIDE_VALUES, 0, 1L << 60)
                    .forEach(it -> thresholdsByValue.put(it, OptionalLong.empty()));
        }
        boolean keepsSize =
                !thresholdsByValue.isEmpty()
                        && withBounds(Map.of(bound, value.longValue() + 1))
                                .filter(it -> it.branching() == sizes.base().branching())
                                .isPresent();
        return thresholdsByValue.entrySet().stream()
                .filter(it -> keepsSize || it.getKey() <= MAX_GROWING_BOUND)
                .map(it -> new Setting(Map.of(bound, it.getKey()), it.getValue()))
                .toList();
    }

    private Optional<SizedInstance> withBounds(Map<String, Long> values) {
        return sizes.changed(
                sizes.base(), (name, old) -> values.containsKey(name) ? values.get(name) : old);
    }

    private Optional<String> refuteAt(SizedInstance size, OptionalLong threshold, long workLimit) {
        boolean isOrdered = size.instance().setup().network().ordered();
        int walkCount = isOrdered ? WALKS_WITH_ORDER : WALKS;
        long walkingWork = (long) walkCount * WALK_LENGTH * size.branching();
        if (work + walkingWork > workLimit && !size.equals(sizes.base())) {
            return Optional.empty();
        }
        work += walkingWork;

        try {
            var sampler = new StateSampler(size.instance(), walkCount, WALK_LENGTH);
            for (int i = 0; i < MAX_TRIALS && work < workLimit; i++) {
                Translation.checkDeadline();

                var state =
                        isOrdered && i % 2 == 1
                                ? Optional.of(Samples.withFewPackets(sampler.reorderedState()))
                                : numbers.changed(
                                        Samples.withFewPackets(sampler.mixedState()), threshold);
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
            var changes = sampler.changesFrom(state);
            if (changes.isEmpty()) {
                sampler.errorOfStepsFrom(state).ifPresent(it -> noteError(it, size, state));
            }
            var steps = new ArrayList<>(changes.orElse(List.of()));
            Collections.shuffle(steps, random);
            for (var step : steps.subList(0, Math.min(steps.size(), MAX_STEPS))) {
                var trace = step.traceFrom(state);
                for (var claim : claims) {
                    if (!satisfies(sampler, claim, trace)) {
                        var error = sampler.errorOf(claim, trace);
                        if (error.isEmpty()) {
                            return Optional.of(step.stepName() + " breaks " + claim.name());
                        }
                        noteError(error.get(), size, state);
                    }
                }
            }
        } catch (StateSampler.OverflowException | IllegalArgumentException _) {
            // A proof does not cover an overflow, or a state that the instance cannot represent.
        }
        return Optional.empty();
    }

    private void noteError(Mistake error, SizedInstance size, GlobalState state) {
        if (hasOpaqueCode && throwingState.isEmpty() && hasGuesses.test(size, state)) {
            var bounds = size.description().isEmpty() ? "" : "with " + size.description() + ", ";
            throwingState =
                    Optional.of(
                            new ThrowingState(
                                    size,
                                    "%s%s from the state %s"
                                            .formatted(bounds, error.what(), describe(state))));
        }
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
            } else if (component instanceof Component.Packets
                    || component instanceof Component.QueuedPackets) {
                tuples *= Math.max(1, state.network().size());
            }
        }
        return state.hosts().size() + state.network().size() + tuples;
    }
}

package dev.ironwright.invariants.advice;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.Growth;
import dev.ironwright.invariants.advice.Advice.Gain;
import dev.ironwright.invariants.advice.Advice.Kind;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds changes that shrink the state space, such as symmetry or lower bounds, and measures
/// each with a short search before suggesting it.
final class Advisor {

    /// Changes with a smaller gain are not suggested.
    private static final double MIN_GAIN = 1.2;

    private static final int MAX_SUGGESTIONS = 6;

    private static final String TIMEOUT_NOTE =
            "The time limit was reached before all reductions were tried. Increase"
                    + " --max-time to try more.";

    /// The number of states that suffices to find out whether a reduction applies at all.
    private static final long PROBE_STATES = 10_000;

    private final Instance instance;
    private final Plan plan;
    private final Control control;
    private final Progress.Listener listener;
    private final Estimate estimate;
    private final List<Growth> growths;
    private final StateCount baseline;
    private final long deadline;
    private boolean timedOut;
    private final List<Advice> advice = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();

    /// @param plan the search options; its time limit applies to all trials together
    /// @param found the estimate of the unchanged model, without advice
    Advisor(
            Instance instance,
            Plan plan,
            Control control,
            Progress.Listener listener,
            SizeReport found) {
        this.instance = instance;
        this.plan = plan;
        this.control = control;
        this.listener = listener;
        estimate = found.whole();
        growths = found.growths();
        baseline = found.explored();
        deadline = System.nanoTime() + plan.maxTime().toNanos();
    }

    /// Returns the suggestions, largest gain first.
    List<Advice> advise() {
        adviseOnUnboundedFields();
        // Bounds with a measured growth come first, because their searches finish quickly.
        adviseOnBounds(this::hasMeasuredGrowth);
        adviseOnSymmetry();
        adviseOnPartialOrder();
        adviseOnUnreadParts();
        adviseOnBounds(name -> !hasMeasuredGrowth(name));
        return advice.stream().sorted(Advice.BEST_FIRST).limit(MAX_SUGGESTIONS).toList();
    }

    /// Returns the reasons why reductions could not be applied.
    List<String> obstacles() {
        return timedOut
                ? Stream.concat(obstacles.stream(), Stream.of(TIMEOUT_NOTE)).toList()
                : List.copyOf(obstacles);
    }

    private void add(
            Kind kind,
            String description,
            Gain gain,
            Optional<String> write,
            Optional<SearchOverride> change) {
        if (gain.factor() >= MIN_GAIN) {
            advice.add(new Advice(kind, description, gain, write, change));
        }
    }

    private void adviseOnUnboundedFields() {
        var growing = estimate.forecast().map(Forecast::growing).orElse(List.of());
        for (var part : estimate.complete() ? List.<String>of() : growing) {
            add(
                    Kind.LIMIT_FIELD,
                    "Limit " + part,
                    new Gain(Double.POSITIVE_INFINITY, false),
                    Optional.of("a guard in the action that increases it, or a Constraint"),
                    Optional.empty());
        }
    }

    private void adviseOnSymmetry() {
        double declaredGain = 1;
        if (!instance.setup().symmetries().isEmpty()) {
            var declared = new SearchOverride.Symmetry(Optional.empty());
            var gain = measureReduction("Symmetry reduction is not possible.", declared);
            if (gain.isEmpty()) {
                return; // additional symmetries would be rejected too
            }
            declaredGain = gain.get().factor();
            add(
                    Kind.REDUCE,
                    "Enable symmetry reduction",
                    gain.get(),
                    Optional.empty(),
                    Optional.of(declared));
        }
        for (var candidate : SymmetryCandidates.of(instance)) {
            var change = new SearchOverride.Symmetry(Optional.of(candidate.symmetry()));
            var description = "%s interchangeable".formatted(candidate.what());
            var obstaclePrefix =
                    candidate.symmetry() instanceof Setup.Symmetry.OfHosts
                            ? "Declaring " + description + " is not recommended."
                            : "";
            var gain = measureReduction(obstaclePrefix, change);
            if (gain.isPresent() && gain.get().factor() >= MIN_GAIN * declaredGain) {
                add(
                        Kind.DECLARE_SYMMETRY,
                        "Declare " + description,
                        gain.get(),
                        Optional.of(candidate.write()),
                        Optional.of(change));
            }
        }
    }

    private void adviseOnPartialOrder() {
        var change = new SearchOverride.PartialOrder();
        measureReduction("Partial-order reduction is not possible.", change)
                .ifPresent(gain ->
                        add(
                                Kind.REDUCE,
                                "Enable partial-order reduction",
                                gain,
                                Optional.empty(),
                                Optional.of(change)));
    }

    /// Measures the gain of a reduction. Returns empty if the search rejects it or time runs
    /// out.
    ///
    /// @param obstaclePrefix the sentence that introduces a rejection in the report; empty to omit
    ///   the rejection
    private Optional<Gain> measureReduction(String obstaclePrefix, SearchOverride change) {
        var refusal =
                baseline.complete()
                        ? Optional.<String>empty()
                        : count(
                                        change,
                                        instance,
                                        plan.withMaxStates(
                                                Math.min(PROBE_STATES, plan.maxStates())))
                                .flatMap(StateCount::refusal);
        var count =
                refusal.isPresent() ? Optional.<StateCount>empty() : count(change, instance, plan);
        refusal = refusal.or(() -> count.flatMap(StateCount::refusal));
        if (refusal.isEmpty() && count.isPresent() && !count.get().complete()) {
            refusal =
                    change instanceof SearchOverride.Symmetry
                            ? checkSymmetryAtSmallerBounds(change)
                            : refusal;
        }
        refusal.filter(_ -> !obstaclePrefix.isEmpty())
                .ifPresent(why -> obstacles.add(obstaclePrefix + " " + why));
        return refusal.isPresent() ? Optional.empty() : count.map(it -> it.over(baseline));
    }

    /// Checks a symmetry by complete searches at smaller bounds, and returns the reason if it
    /// is rejected. Asymmetry often appears only in deep states, so an undeclared symmetry is
    /// also rejected if no such search completes.
    private Optional<String> checkSymmetryAtSmallerBounds(SearchOverride change) {
        boolean verified = false;
        for (var growth : growths) {
            if (growth.factor().isPresent() && growth.to() < growth.value()) {
                var smaller = instance.with(growth.bound(), String.valueOf(growth.to()));
                var count = count(change, smaller, plan);
                if (count.flatMap(StateCount::refusal).isPresent()) {
                    return count.get().refusal();
                }
                verified |= count.filter(StateCount::complete).isPresent();
            }
        }
        boolean isDeclaredByModel =
                change instanceof SearchOverride.Symmetry(var declared) && declared.isEmpty();
        return verified || isDeclaredByModel
                ? Optional.empty()
                : Optional.of("The symmetry could not be verified within the time limit.");
    }

    private Optional<StateCount> count(SearchOverride change, Instance target, Plan limits) {
        if (isOutOfTime()) {
            return Optional.empty();
        }
        try {
            var shortPlan = limits.withMaxTime(timeShare(5));
            return Optional.of(StateCount.with(change, target, shortPlan, control, listener));
        } catch (MistakeException _) {
            return Optional.empty();
        }
    }

    private boolean isOutOfTime() {
        timedOut |= control.stopped() || System.nanoTime() - deadline > 0;
        return timedOut;
    }

    private Duration timeShare(int parts) {
        return plan.maxTime().dividedBy(parts).plusMillis(1);
    }

    private void adviseOnUnreadParts() {
        var unmentioned = estimate.unmentioned().orElse(List.of());
        var parts =
                estimate.contributions().stream()
                        .filter(it -> it.factor() >= MIN_GAIN && unmentioned.contains(it.part()))
                        .toList();
        if (isOutOfTime()) {
            return;
        }
        var names = parts.stream().map(Estimate.Contribution::part).toList();
        var unread = UnreadParts.among(names, instance, timeShare(4));
        for (var part : parts) {
            if (unread.contains(part.part())) {
                boolean packets = part.part().endsWith(" packets");
                add(
                        packets ? Kind.REMOVE_MESSAGE : Kind.REMOVE_FIELD,
                        "Remove %s, which no step and no claim reads".formatted(part.part()),
                        new Gain(part.factor(), estimate.complete()),
                        Optional.of(
                                packets
                                        ? "the actions without sending this message"
                                        : "the record without this field"),
                        Optional.empty());
            }
        }
    }

    private Optional<Growth> growth(String bound) {
        return growths.stream().filter(it -> it.bound().equals(bound)).findFirst();
    }

    private boolean hasMeasuredGrowth(String bound) {
        return growth(bound).filter(it -> it.factor().isPresent()).isPresent();
    }

    private void adviseOnBounds(Predicate<String> isSelected) {
        instance.model()
                .bounds()
                .values(instance.bounds())
                .forEach((name, value) -> {
                    if (isSelected.test(name)) {
                        smallerValue(value, growth(name))
                                .ifPresent(lowerValue -> adviseLowering(name, value, lowerValue));
                    }
                });
    }

    /// Returns the value to try for a bound. A number is lowered to the largest value that
    /// was fully explored, and by at least one. A list loses its last element.
    private static Optional<String> smallerValue(Object value, Optional<Growth> growth) {
        if (growth.isPresent()) {
            var measured = growth.get();
            return Optional.of(String.valueOf(Math.min(measured.to(), measured.value() - 1)));
        }
        return value instanceof List<?> list && list.size() > 1
                ? Optional.of(BoundsType.setting(list.subList(0, list.size() - 1)))
                : Optional.empty();
    }

    /// Suggests a smaller bound, unless it prevents some message type from being sent, which
    /// would change the protocol.
    private void adviseLowering(String name, Object value, String lowerValue) {
        if (isOutOfTime()) {
            return;
        }
        var change = new SearchOverride.Bound(name, lowerValue);
        var levels = new LevelTotals(listener);
        try {
            var shortPlan = plan.withMaxTime(timeShare(10));
            var other = Estimate.of(change.of(instance), shortPlan, control, levels);
            if (other.complete() && !messageTypes(other).containsAll(messageTypes(estimate))) {
                return;
            }
            add(
                    Kind.LOWER_BOUND,
                    "Lower %s from %s to %s".formatted(name, BoundsType.setting(value), lowerValue),
                    StateCount.of(other, levels.all()).over(baseline),
                    Optional.empty(),
                    Optional.of(change));
        } catch (IllegalArgumentException | MistakeException _) {
            // The model rejects this value of the bound.
        }
    }

    private static Set<String> messageTypes(Estimate estimate) {
        return estimate.shares().messages().keySet();
    }
}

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
    private final List<String> rejectionReasons = new ArrayList<>();

    /// @param plan the search options; its time limit applies to all trials together
    /// @param baselineReport the estimate of the unchanged model, without advice
    Advisor(
            Instance instance,
            Plan plan,
            Control control,
            Progress.Listener listener,
            SizeReport baselineReport) {
        this.instance = instance;
        this.plan = plan;
        this.control = control;
        this.listener = listener;
        estimate = baselineReport.whole();
        growths = baselineReport.growths();
        baseline = baselineReport.explored();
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
                ? Stream.concat(rejectionReasons.stream(), Stream.of(TIMEOUT_NOTE)).toList()
                : List.copyOf(rejectionReasons);
    }

    private void add(
            Kind kind,
            String description,
            Gain gain,
            Optional<String> codeToAdd,
            Optional<SearchOverride> change) {
        if (gain.factor() >= MIN_GAIN) {
            advice.add(new Advice(kind, description, gain, codeToAdd, change));
        }
    }

    private void adviseOnUnboundedFields() {
        var growingFields = estimate.forecast().map(Forecast::growing).orElse(List.of());
        for (var variable : estimate.complete() ? List.<String>of() : growingFields) {
            add(
                    Kind.LIMIT_FIELD,
                    "Limit " + variable,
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
            var rejectionPrefix =
                    candidate.symmetry() instanceof Setup.Symmetry.OfHosts
                            ? "Declaring " + description + " is not recommended."
                            : "";
            var gain = measureReduction(rejectionPrefix, change);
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

    /// Measures the factor by which a reduction shrinks the state space. Returns empty if the
    /// reduction is not applicable or time runs out.
    ///
    /// @param rejectionPrefix the text to report before the reason why the reduction is not
    /// applicable; empty to report nothing
    private Optional<Gain> measureReduction(String rejectionPrefix, SearchOverride change) {
        var rejection =
                baseline.complete()
                        ? Optional.<String>empty()
                        : countStates(
                                        change,
                                        instance,
                                        plan.withMaxStates(
                                                Math.min(PROBE_STATES, plan.maxStates())))
                                .flatMap(StateCount::refusal);
        var count =
                rejection.isPresent()
                        ? Optional.<StateCount>empty()
                        : countStates(change, instance, plan);
        rejection = rejection.or(() -> count.flatMap(StateCount::refusal));
        if (rejection.isEmpty() && count.isPresent() && !count.get().complete()) {
            rejection =
                    change instanceof SearchOverride.Symmetry
                            ? checkSymmetryAtSmallerBounds(change)
                            : rejection;
        }
        rejection
                .filter(_ -> !rejectionPrefix.isEmpty())
                .ifPresent(why -> rejectionReasons.add(rejectionPrefix + " " + why));
        return rejection.isPresent() ? Optional.empty() : count.map(it -> it.gainOver(baseline));
    }

    /// Validates a symmetry by exhaustive searches at smaller bounds. Returns the reason for
    /// rejecting it, or empty if it is accepted. Asymmetry often shows only in deep states, so
    /// a symmetry that the model does not declare needs at least one completed search.
    private Optional<String> checkSymmetryAtSmallerBounds(SearchOverride change) {
        boolean verified = false;
        for (var growth : growths) {
            if (growth.factor().isPresent() && growth.to() < growth.value()) {
                var smallerInstance = instance.with(growth.bound(), String.valueOf(growth.to()));
                var count = countStates(change, smallerInstance, plan);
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

    private Optional<StateCount> countStates(SearchOverride change, Instance target, Plan limits) {
        if (isOutOfTime()) {
            return Optional.empty();
        }
        try {
            var shortPlan = limits.withMaxTime(timeLimitDividedBy(5));
            return Optional.of(StateCount.with(change, target, shortPlan, control, listener));
        } catch (MistakeException _) {
            return Optional.empty();
        }
    }

    private boolean isOutOfTime() {
        timedOut |= control.stopped() || System.nanoTime() - deadline > 0;
        return timedOut;
    }

    private Duration timeLimitDividedBy(int divisor) {
        return plan.maxTime().dividedBy(divisor).plusMillis(1);
    }

    private void adviseOnUnreadParts() {
        var unmentionedVariables = estimate.unmentioned().orElse(List.of());
        var contributions =
                estimate.contributions().stream()
                        .filter(it ->
                                it.factor() >= MIN_GAIN && unmentionedVariables.contains(it.part()))
                        .toList();
        if (isOutOfTime()) {
            return;
        }
        var names = contributions.stream().map(Estimate.Contribution::part).toList();
        var unreadVariables = UnreadParts.among(names, instance, timeLimitDividedBy(4));
        for (var variable : contributions) {
            if (unreadVariables.contains(variable.part())) {
                boolean isMessageType = variable.part().endsWith(" packets");
                add(
                        isMessageType ? Kind.REMOVE_MESSAGE : Kind.REMOVE_FIELD,
                        "Remove %s, which no step and no claim reads".formatted(variable.part()),
                        new Gain(variable.factor(), estimate.complete()),
                        Optional.of(
                                isMessageType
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

    /// Returns a smaller value to try for a model parameter. A number is lowered by at least
    /// one, to at most the largest value whose state space was fully explored. A list loses
    /// its last element.
    private static Optional<String> smallerValue(Object value, Optional<Growth> growth) {
        if (growth.isPresent()) {
            var measuredGrowth = growth.get();
            return Optional.of(
                    String.valueOf(Math.min(measuredGrowth.to(), measuredGrowth.value() - 1)));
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
            var shortPlan = plan.withMaxTime(timeLimitDividedBy(10));
            var loweredEstimate = Estimate.of(change.of(instance), shortPlan, control, levels);
            if (loweredEstimate.complete()
                    && !messageTypes(loweredEstimate).containsAll(messageTypes(estimate))) {
                return;
            }
            add(
                    Kind.LOWER_BOUND,
                    "Lower %s from %s to %s".formatted(name, BoundsType.setting(value), lowerValue),
                    StateCount.of(loweredEstimate, levels.all()).gainOver(baseline),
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

package dev.ironwright.reports.advice;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.Growth;
import dev.ironwright.invariants.estimate.PartNames;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.advice.ReductionAdvice.Kind;
import dev.ironwright.reports.advice.ReductionAdvice.ReductionGain;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds changes that shrink the state space, such as symmetry or lower bounds, and measures
/// each with a short search before suggesting it.
final class ReductionAdvisor {

    /// Changes with a smaller gain are not suggested.
    private static final double MIN_GAIN_FACTOR = 1.2;

    private static final int MAX_SUGGESTIONS = 6;

    private static final String TIMEOUT_NOTE =
            "The time limit was reached before all reductions were tried. Increase"
                    + " --max-time to try more.";

    private static final String UNBOUNDED_NOTE =
            "Symmetry and partial-order reduction were not tried, because they cannot make an"
                    + " unbounded model finite.";

    /// The number of states that suffices to find out whether a reduction applies at all.
    private static final long PROBE_STATE_LIMIT = 10_000;

    private final Instance instance;
    private final Plan searchPlan;
    private final Control control;
    private final Progress.Listener listener;
    private final Estimate baselineEstimate;
    private final List<Growth> boundGrowths;
    private final StateCount baselineCount;
    private final long deadlineNanos;
    private boolean timedOut;
    private final List<ReductionAdvice> suggestions = new ArrayList<>();
    private final List<String> rejectionReasons = new ArrayList<>();

    /// @param searchPlan the search options; its time limit applies to all trials together
    /// @param baselineReport the estimate of the unchanged model, without advice
    ReductionAdvisor(
            Instance instance,
            Plan searchPlan,
            Control control,
            Progress.Listener listener,
            StateSpaceSizeReport baselineReport) {
        this.instance = instance;
        this.searchPlan = searchPlan;
        this.control = control;
        this.listener = listener;
        baselineEstimate = baselineReport.baselineEstimate();
        boundGrowths = baselineReport.boundGrowths();
        baselineCount = baselineReport.baselineCount();
        deadlineNanos = System.nanoTime() + searchPlan.maxTime().toNanos();
    }

    /// Returns the suggestions, largest gain first.
    List<ReductionAdvice> findSuggestions() {
        adviseOnUnboundedFields();
        // Bounds with a measured growth come first, because their searches finish quickly.
        adviseOnBounds(this::hasMeasuredGrowth);
        if (growingFieldsOf(baselineEstimate).isEmpty()) {
            adviseOnSymmetry();
            adviseOnPartialOrder();
        } else {
            rejectionReasons.add(UNBOUNDED_NOTE);
        }
        adviseOnUnreadVariables();
        adviseOnBounds(boundName -> !hasMeasuredGrowth(boundName));
        return suggestions.stream()
                .sorted(ReductionAdvice.LARGEST_GAIN_FIRST)
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    /// Returns the reasons why reductions could not be applied.
    List<String> rejectionReasons() {
        return timedOut
                ? Stream.concat(rejectionReasons.stream(), Stream.of(TIMEOUT_NOTE)).toList()
                : List.copyOf(rejectionReasons);
    }

    private void addSuggestion(
            Kind kind,
            String description,
            ReductionGain gain,
            Optional<String> codeToAdd,
            Optional<SearchOverride> searchOverride) {
        if (gain.factor() >= MIN_GAIN_FACTOR) {
            suggestions.add(
                    new ReductionAdvice(kind, description, gain, codeToAdd, searchOverride));
        }
    }

    private static List<String> growingFieldsOf(Estimate estimate) {
        return estimate.complete()
                ? List.of()
                : estimate.forecast().map(Forecast::growing).orElse(List.of());
    }

    private void adviseOnUnboundedFields() {
        for (var growingField : growingFieldsOf(baselineEstimate)) {
            addSuggestion(
                    Kind.LIMIT_FIELD,
                    "Limit " + growingField,
                    new ReductionGain(Double.POSITIVE_INFINITY, false),
                    Optional.of("a guard in the action that increases it, or a Constraint"),
                    Optional.empty());
        }
    }

    private void adviseOnSymmetry() {
        double declaredGainFactor = 1;
        if (!instance.setup().symmetries().isEmpty()) {
            var declaredOverride = new SearchOverride.Symmetry(Optional.empty());
            var gain = measureReduction("Symmetry reduction is not possible.", declaredOverride);
            if (gain.isEmpty()) {
                return; // additional symmetries would be rejected too
            }
            declaredGainFactor = gain.get().factor();
            addSuggestion(
                    Kind.REDUCE,
                    "Enable symmetry reduction",
                    gain.get(),
                    Optional.empty(),
                    Optional.of(declaredOverride));
        }
        for (var candidate : SymmetryCandidates.proposeFor(instance)) {
            var searchOverride = new SearchOverride.Symmetry(Optional.of(candidate.symmetry()));
            var description = "%s interchangeable".formatted(candidate.description());
            var rejectionPrefix =
                    candidate.symmetry() instanceof Setup.Symmetry.OfHosts
                            ? "Declaring " + description + " is not recommended."
                            : "";
            var gain = measureReduction(rejectionPrefix, searchOverride);
            if (gain.isPresent() && gain.get().factor() >= MIN_GAIN_FACTOR * declaredGainFactor) {
                addSuggestion(
                        Kind.DECLARE_SYMMETRY,
                        "Declare " + description,
                        gain.get(),
                        Optional.of(candidate.setupCode()),
                        Optional.of(searchOverride));
            }
        }
    }

    private void adviseOnPartialOrder() {
        var searchOverride = new SearchOverride.PartialOrder();
        measureReduction("Partial-order reduction is not possible.", searchOverride)
                .ifPresent(gain ->
                        addSuggestion(
                                Kind.REDUCE,
                                "Enable partial-order reduction",
                                gain,
                                Optional.empty(),
                                Optional.of(searchOverride)));
    }

    /// Measures the factor by which a reduction shrinks the state space. Returns empty if the
    /// reduction is not applicable or time runs out.
    ///
    /// @param rejectionPrefix the text to report before the reason why the reduction is not
    /// applicable; empty to report nothing
    private Optional<ReductionGain> measureReduction(
            String rejectionPrefix, SearchOverride searchOverride) {
        var rejectionReason =
                baselineCount.isComplete()
                        ? Optional.<String>empty()
                        : countStates(
                                        searchOverride,
                                        instance,
                                        searchPlan.withMaxStates(
                                                Math.min(
                                                        PROBE_STATE_LIMIT, searchPlan.maxStates())))
                                .flatMap(StateCount::rejectionReason);
        var stateCount =
                rejectionReason.isPresent()
                        ? Optional.<StateCount>empty()
                        : countStates(searchOverride, instance, searchPlan);
        rejectionReason = rejectionReason.or(() -> stateCount.flatMap(StateCount::rejectionReason));
        if (rejectionReason.isEmpty() && stateCount.isPresent() && !stateCount.get().isComplete()) {
            rejectionReason =
                    searchOverride instanceof SearchOverride.Symmetry
                            ? checkSymmetryAtSmallerBounds(searchOverride)
                            : rejectionReason;
        }
        rejectionReason
                .filter(_ -> !rejectionPrefix.isEmpty())
                .ifPresent(reason -> rejectionReasons.add(rejectionPrefix + " " + reason));
        return rejectionReason.isPresent()
                ? Optional.empty()
                : stateCount.map(it -> it.gainOver(baselineCount));
    }

    /// Tests a proposed symmetry by searching smaller instances of the model. Returns the
    /// reason for rejecting the symmetry, or empty if it is accepted. Unless the model
    /// declares the symmetry, at least one search must complete, because asymmetry often shows
    /// only in deep states.
    private Optional<String> checkSymmetryAtSmallerBounds(SearchOverride searchOverride) {
        boolean isSymmetryVerified = false;
        for (var growth : boundGrowths) {
            if (growth.factor().isPresent() && growth.to() < growth.value()) {
                var smallerInstance = instance.with(growth.bound(), String.valueOf(growth.to()));
                var stateCount = countStates(searchOverride, smallerInstance, searchPlan);
                if (stateCount.flatMap(StateCount::rejectionReason).isPresent()) {
                    return stateCount.get().rejectionReason();
                }
                isSymmetryVerified |= stateCount.filter(StateCount::isComplete).isPresent();
            }
        }
        boolean isDeclaredByModel =
                searchOverride instanceof SearchOverride.Symmetry(var assumedSymmetry)
                        && assumedSymmetry.isEmpty();
        return isSymmetryVerified || isDeclaredByModel
                ? Optional.empty()
                : Optional.of("The symmetry could not be verified within the time limit.");
    }

    private Optional<StateCount> countStates(
            SearchOverride searchOverride, Instance targetInstance, Plan searchLimits) {
        if (isOutOfTime()) {
            return Optional.empty();
        }
        try {
            var shortPlan = searchLimits.withMaxTime(timeLimitDividedBy(5));
            return Optional.of(
                    StateCount.countWithOverride(
                            searchOverride, targetInstance, shortPlan, control, listener));
        } catch (MistakeException _) {
            return Optional.empty();
        }
    }

    private boolean isOutOfTime() {
        timedOut |= control.stopped() || System.nanoTime() - deadlineNanos > 0;
        return timedOut;
    }

    private Duration timeLimitDividedBy(int divisor) {
        return searchPlan.maxTime().dividedBy(divisor).plusMillis(1);
    }

    private void adviseOnUnreadVariables() {
        var unmentionedVariables = baselineEstimate.unmentioned().orElse(List.of());
        var growingFields = growingFieldsOf(baselineEstimate);
        var contributions =
                baselineEstimate.contributions().stream()
                        .filter(it -> growingFields.isEmpty() || growingFields.contains(it.part()))
                        .filter(it ->
                                it.factor() >= MIN_GAIN_FACTOR
                                        && unmentionedVariables.contains(it.part()))
                        .toList();
        if (isOutOfTime()) {
            return;
        }
        var variableNames = contributions.stream().map(Estimate.Contribution::part).toList();
        var unreadVariables =
                UnreadVariableFinder.findUnreadWithTimeout(
                        variableNames, instance, timeLimitDividedBy(4));
        for (var contribution : contributions) {
            if (unreadVariables.contains(contribution.part())) {
                boolean isMessageType = PartNames.messageTypeOf(contribution.part()).isPresent();
                addSuggestion(
                        isMessageType ? Kind.REMOVE_MESSAGE : Kind.REMOVE_FIELD,
                        "Remove %s, which no step and no claim reads"
                                .formatted(contribution.part()),
                        new ReductionGain(contribution.factor(), baselineEstimate.complete()),
                        Optional.of(
                                isMessageType
                                        ? "the actions without sending this message"
                                        : "the record without this field"),
                        Optional.empty());
            }
        }
    }

    private Optional<Growth> growthOfBound(String boundName) {
        return boundGrowths.stream().filter(it -> it.bound().equals(boundName)).findFirst();
    }

    private boolean hasMeasuredGrowth(String boundName) {
        return growthOfBound(boundName).filter(it -> it.factor().isPresent()).isPresent();
    }

    private void adviseOnBounds(Predicate<String> isSelected) {
        instance.model()
                .bounds()
                .values(instance.bounds())
                .forEach((boundName, currentValue) -> {
                    if (isSelected.test(boundName)) {
                        smallerValue(currentValue, growthOfBound(boundName))
                                .ifPresent(lowerValue ->
                                        adviseLoweringBound(boundName, currentValue, lowerValue));
                    }
                });
    }

    /// Returns a smaller value to try for a model parameter. A number is lowered by at least
    /// one, to at most the largest value whose state space was fully explored. A list loses
    /// its last element.
    private static Optional<String> smallerValue(Object currentValue, Optional<Growth> growth) {
        if (growth.isPresent()) {
            var measuredGrowth = growth.get();
            return Optional.of(
                    String.valueOf(Math.min(measuredGrowth.to(), measuredGrowth.value() - 1)));
        }
        return currentValue instanceof List<?> list && list.size() > 1
                ? Optional.of(BoundsType.setting(list.subList(0, list.size() - 1)))
                : Optional.empty();
    }

    /// Suggests lowering a model parameter to `lowerValue`. Makes no suggestion if some
    /// message type would then never be sent, because part of the protocol would go unchecked.
    private void adviseLoweringBound(String boundName, Object currentValue, String lowerValue) {
        if (isOutOfTime()) {
            return;
        }
        var searchOverride = new SearchOverride.BoundOverride(boundName, lowerValue);
        var levelTotals = new StateCountRecorder(listener);
        try {
            var shortPlan = searchPlan.withMaxTime(timeLimitDividedBy(10));
            var loweredEstimate =
                    Estimate.of(searchOverride.applyTo(instance), shortPlan, control, levelTotals);
            if (loweredEstimate.complete()
                    && !messageTypes(loweredEstimate).containsAll(messageTypes(baselineEstimate))) {
                return;
            }
            // A factor between two unbounded searches would only compare their speeds.
            if (!loweredEstimate.complete() && !growingFieldsOf(baselineEstimate).isEmpty()) {
                return;
            }
            addSuggestion(
                    Kind.LOWER_BOUND,
                    "Lower %s from %s to %s"
                            .formatted(boundName, BoundsType.setting(currentValue), lowerValue),
                    StateCount.of(loweredEstimate, levelTotals.stateCountsByDepth())
                            .gainOver(baselineCount),
                    Optional.empty(),
                    Optional.of(searchOverride));
        } catch (IllegalArgumentException | MistakeException _) {
            // The model rejects this value of the bound.
        }
    }

    private static Set<String> messageTypes(Estimate baselineEstimate) {
        return baselineEstimate.shares().messages().keySet();
    }
}

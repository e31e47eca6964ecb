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

    /// What gains less is not worth an advice.
    private static final double WORTH = 1.2;

    private static final int MOST = 6;

    private static final String LATE =
            "The time limit was reached before all reductions were tried. Increase"
                    + " --max-time to try more.";

    /// So many states tell whether a reduction is possible at all.
    private static final long FEW = 10_000;

    private final Instance instance;
    private final Plan plan;
    private final Control control;
    private final Progress.Listener listener;
    private final Estimate estimate;
    private final List<Growth> growths;
    private final StateCount whole;
    private final long end;
    private boolean late;
    private final List<Advice> advice = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();

    /// @param plan all attempts together take about as long as it allows
    /// @param found the estimate of the protocol as it is, without advice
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
        whole = found.explored();
        end = System.nanoTime() + plan.maxTime().toNanos();
    }

    /// What to do, in order of gain.
    List<Advice> advise() {
        growing();
        // What is quick comes first: with these bounds all states were found in a part of the time.
        bounds(this::isKnown);
        symmetry();
        partialOrder();
        unread();
        bounds(name -> !isKnown(name));
        return advice.stream().sorted(Advice.BEST_FIRST).limit(MOST).toList();
    }

    /// Why a reduction is not possible.
    List<String> obstacles() {
        return late
                ? Stream.concat(obstacles.stream(), Stream.of(LATE)).toList()
                : List.copyOf(obstacles);
    }

    private void add(
            Kind kind,
            String what,
            Gain gain,
            Optional<String> write,
            Optional<SearchOverride> change) {
        if (gain.factor() >= WORTH) {
            advice.add(new Advice(kind, what, gain, write, change));
        }
    }

    private void growing() {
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

    private void symmetry() {
        double reached = 1;
        if (!instance.setup().symmetries().isEmpty()) {
            var declared = new SearchOverride.Symmetry(Optional.empty());
            var gain = reduction("Symmetry reduction is not possible.", declared);
            if (gain.isEmpty()) {
                return; // more of it would be refused, too
            }
            reached = gain.get().factor();
            add(
                    Kind.REDUCE,
                    "Enable symmetry reduction",
                    gain.get(),
                    Optional.empty(),
                    Optional.of(declared));
        }
        for (var candidate : SymmetryCandidates.of(instance)) {
            var change = new SearchOverride.Symmetry(Optional.of(candidate.symmetry()));
            var what = "%s interchangeable".formatted(candidate.what());
            var refused =
                    candidate.symmetry() instanceof Setup.Symmetry.OfHosts
                            ? "Declaring " + what + " is not recommended."
                            : "";
            var gain = reduction(refused, change);
            if (gain.isPresent() && gain.get().factor() >= WORTH * reached) {
                add(
                        Kind.DECLARE_SYMMETRY,
                        "Declare " + what,
                        gain.get(),
                        Optional.of(candidate.write()),
                        Optional.of(change));
            }
        }
    }

    private void partialOrder() {
        var change = new SearchOverride.PartialOrder();
        reduction("Partial-order reduction is not possible.", change)
                .ifPresent(gain ->
                        add(
                                Kind.REDUCE,
                                "Enable partial-order reduction",
                                gain,
                                Optional.empty(),
                                Optional.of(change)));
    }

    /// The gain of a reduction; empty when it is refused, or nobody can tell in this time.
    ///
    /// @param refused a sentence that a refusal is told after; empty when it is not told
    private Optional<Gain> reduction(String refused, SearchOverride change) {
        var refusal =
                whole.complete()
                        ? Optional.<String>empty()
                        : count(
                                        change,
                                        instance,
                                        plan.withMaxStates(Math.min(FEW, plan.maxStates())))
                                .flatMap(StateCount::refusal);
        var count =
                refusal.isPresent() ? Optional.<StateCount>empty() : count(change, instance, plan);
        refusal = refusal.or(() -> count.flatMap(StateCount::refusal));
        if (refusal.isEmpty() && count.isPresent() && !count.get().complete()) {
            refusal = change instanceof SearchOverride.Symmetry ? refusalWithin(change) : refusal;
        }
        refusal.filter(_ -> !refused.isEmpty())
                .ifPresent(why -> obstacles.add(refused + " " + why));
        return refusal.isPresent() ? Optional.empty() : count.map(it -> it.over(whole));
    }

    /// Why symmetry that was verified in some states is refused in others, going by smaller bounds with
    /// which all are found. Asymmetry often shows late, so without such bounds nothing new is declared.
    private Optional<String> refusalWithin(SearchOverride change) {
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
        boolean said =
                change instanceof SearchOverride.Symmetry(var declared) && declared.isEmpty();
        return verified || said
                ? Optional.empty()
                : Optional.of("The symmetry could not be verified within the time limit.");
    }

    private Optional<StateCount> count(SearchOverride change, Instance within, Plan most) {
        if (late()) {
            return Optional.empty();
        }
        try {
            var brief = most.withMaxTime(share(5));
            return Optional.of(StateCount.with(change, within, brief, control, listener));
        } catch (MistakeException _) {
            return Optional.empty();
        }
    }

    private boolean late() {
        late |= control.stopped() || System.nanoTime() - end > 0;
        return late;
    }

    private Duration share(int parts) {
        return plan.maxTime().dividedBy(parts).plusMillis(1);
    }

    private void unread() {
        var unmentioned = estimate.unmentioned().orElse(List.of());
        var parts =
                estimate.contributions().stream()
                        .filter(it -> it.factor() >= WORTH && unmentioned.contains(it.part()))
                        .toList();
        if (late()) {
            return;
        }
        var names = parts.stream().map(Estimate.Contribution::part).toList();
        var unread = UnreadParts.among(names, instance, share(4));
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

    private boolean isKnown(String bound) {
        return growth(bound).filter(it -> it.factor().isPresent()).isPresent();
    }

    private void bounds(Predicate<String> wanted) {
        instance.model()
                .bounds()
                .values(instance.bounds())
                .forEach((name, value) -> {
                    if (wanted.test(name)) {
                        smaller(value, growth(name)).ifPresent(less -> lower(name, value, less));
                    }
                });
    }

    /// A number as far down as all states were found, or else by one; a list without its last element.
    private static Optional<String> smaller(Object value, Optional<Growth> growth) {
        if (growth.isPresent()) {
            var known = growth.get();
            return Optional.of(String.valueOf(Math.min(known.to(), known.value() - 1)));
        }
        return value instanceof List<?> list && list.size() > 1
                ? Optional.of(BoundsType.setting(list.subList(0, list.size() - 1)))
                : Optional.empty();
    }

    /// Advises a smaller bound, unless some message is never sent with it: that would be another protocol.
    private void lower(String name, Object value, String less) {
        if (late()) {
            return;
        }
        var change = new SearchOverride.Bound(name, less);
        var levels = new LevelTotals(listener);
        try {
            var brief = plan.withMaxTime(share(10));
            var other = Estimate.of(change.of(instance), brief, control, levels);
            if (other.complete() && !sends(other).containsAll(sends(estimate))) {
                return;
            }
            add(
                    Kind.LOWER_BOUND,
                    "Lower %s from %s to %s".formatted(name, BoundsType.setting(value), less),
                    StateCount.of(other, levels.all()).over(whole),
                    Optional.empty(),
                    Optional.of(change));
        } catch (IllegalArgumentException | MistakeException _) {
            // The model does not have this bound so low.
        }
    }

    private static Set<String> sends(Estimate estimate) {
        return estimate.shares().messages().keySet();
    }
}

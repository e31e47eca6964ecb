package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.atMost;
import static dev.ironwright.prover.logic.Terms.less;
import static dev.ironwright.prover.logic.Terms.not;
import static dev.ironwright.prover.logic.Terms.or;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.NowClocks;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.liveness.TimedProof.Obligation;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicDomains.Readings;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.SynchronyStart;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The bounded-time form of the rule WF1, which proves a [Deadline] without any history.
///
/// A state is *urgent* if work is pending, and the helpful step's whole time limit no longer fits
/// before the due tick. Work never starts out urgent. So each run of urgent states follows a state
/// in which the limit did fit. Since that state, one helpful step has been enabled and not taken,
/// and the due tick has not fallen. Therefore the clock has not passed it. If synchrony began only
/// later, the wait counts from a reading of at most its start, so the limit must fit after that too.
final class DeadlineRule {
    private static final String POSTPONE = "make `due()` later";
    private static final String CHANGE_STEP =
            "name another step with @Helpful, or narrow `pending()`";

    private final Queries queries;
    private final SymbolicFairness fairness;
    private final TransitionSystem system;
    private final SymbolicState state;
    private final TemporalClaim claim;
    private final TemporalClaim limits;
    private final SynchronyStart start;

    DeadlineRule(Queries queries, SymbolicFairness fairness) {
        this.queries = queries;
        this.fairness = fairness;
        system = queries.system();
        state = queries.state();
        claim = queries.claim();
        limits =
                new TemporalClaim(
                        system, Iterables.getOnlyElement(claim.type().timeLimits()), Map.of());
        start = new SynchronyStart(system, limits.type());
    }

    /// The clock of an unknown host stays at 0, so it would meet every deadline.
    Obligation clockExists() {
        return whilePending(
                "`clock()` is a host",
                "correct `clock()`",
                () -> system.layout().hosts().contains(clock(state)));
    }

    /// A claim ranges over the packets in flight, so losing or ignoring one would meet its deadline.
    List<Obligation> ownPacketsStay() {
        if (claim.arePacketsInFlight(state).equals(Terms.TRUE)) {
            return List.of();
        }
        return Obligation.ofSteps(
                queries,
                "keeps the claim's packet in flight while `pending()` is true",
                "exclude the loss of packets, or make each receipt do the work",
                step -> dropsPendingPacket(step.after()));
    }

    private Term dropsPendingPacket(SymbolicState after) {
        return Failures.and(
                not(claim.arePacketsInFlight(after)),
                () ->
                        and(
                                claim.isPending(state),
                                claim.call(after, Deadline.class, "pending").condition()));
    }

    List<Obligation> obligationsFor(HelpfulStep helpful) {
        var fairStep = helpful.fairStep();
        rejectUnrelatedReadings(fairStep);
        var obligations = new ArrayList<Obligation>();
        obligations.addAll(limitsAreUsable());
        obligations.add(
                new Obligation(
                        "it leaves enough time initially",
                        POSTPONE,
                        true,
                        () -> system.anyInitialState(at -> isUrgent(helpful, at))));
        if (helpful instanceof HelpfulStep.OfPacket) {
            obligations.add(
                    whilePending(
                            "a helpful packet is in flight",
                            CHANGE_STEP,
                            () -> not(packetsOf(helpful).isEmpty())));
            obligations.add(
                    whilePending(
                            "the helpful packets were sent since synchrony began",
                            "select them with Environment.isTimely, or declare that an earlier one"
                                    + " `survives`",
                            () -> packetsOf(helpful).allMatch(it -> start.isTimely(state, it))));
        }
        obligations.addAll(
                Obligation.ofSteps(
                        queries,
                        "leaves enough time when it makes `pending()` true",
                        POSTPONE,
                        step -> startsLate(helpful, step.after())));
        obligations.addAll(
                Obligation.ofSteps(
                        queries,
                        "keeps the clock, the due tick and the helpful step",
                        "narrow `pending()`, or exclude the loss of packets",
                        step -> disturbs(helpful, step.after())));
        obligations.add(
                whilePending(
                        fairStep.name() + " is enabled, and no fault delays it",
                        "exclude crashes and partitions, " + CHANGE_STEP,
                        () -> isEnabled(helpful)));
        for (var name : Values.map(fairStep.actions(), ActionType::name)) {
            obligations.add(
                    new Obligation(
                            name + " does the work",
                            CHANGE_STEP,
                            false,
                            () -> queries.anyStep(name, step -> misses(helpful, step))));
        }
        return obligations;
    }

    private List<Obligation> limitsAreUsable() {
        var remedy = "require that in the `holds()` of " + limits.type().name();
        return List.of(
                new Obligation(
                        "the period and the delay are positive",
                        remedy,
                        true,
                        () ->
                                or(
                                        less(limit("period"), Terms.ONE),
                                        less(limit("delay"), Terms.ONE))),
                new Obligation("`start()` does not throw", remedy, true, start::fails));
    }

    /// A `@Now` reading is unrelated to the ticks of the clocks that a setup declares.
    private void rejectUnrelatedReadings(FairStep fairStep) {
        if (!NowClocks.isBound(system.model())
                && fairStep.actions().stream()
                        .flatMap(it -> Records.components(it.record()).stream())
                        .anyMatch(it -> it.isAnnotationPresent(Now.class))) {
            throw new UnsupportedConstructException(
                    "a @Now component in the helpful step of a deadline",
                    "Read a Clock, or remove the clocks from the setup.");
        }
    }

    private Obligation whilePending(String text, String remedy, Supplier<Term> condition) {
        return new Obligation(
                text, remedy, false, () -> and(claim.isPending(state), not(condition.get())));
    }

    private Term startsLate(HelpfulStep helpful, SymbolicState after) {
        var wasPending = claim.isPending(state);
        return claim.isPending(after).isRenamingOf(wasPending)
                ? Terms.FALSE
                : and(not(wasPending), isUrgent(helpful, after));
    }

    private Term disturbs(HelpfulStep helpful, SymbolicState after) {
        var isKept =
                and(
                        Equality.of(clock(state), clock(after)),
                        atMost(due(state), due(after)),
                        keepsPackets(helpful, after));
        return Failures.and(
                not(isKept), () -> and(claim.isPending(state), isUrgent(helpful, after)));
    }

    private Term keepsPackets(HelpfulStep helpful, SymbolicState after) {
        if (!(helpful instanceof HelpfulStep.OfPacket)) {
            return Terms.TRUE;
        }
        var remaining = after.packetsOf(helpful.fairStep().message());
        return packetsOf(helpful)
                .allMatch(it -> and(helps(helpful, after, it), remaining.contains(it)));
    }

    /// A helpful step may leave new work. That must be due later, because a step that changes
    /// nothing does not count as enabled.
    private Term misses(HelpfulStep helpful, SymbolicStep step) {
        var after = step.after();
        return Failures.and(
                helpful.fairStep().covers(step),
                () ->
                        and(
                                helps(helpful, state, helpful.fairStep().subjectOf(step)),
                                claim.isPending(state),
                                claim.isPending(after),
                                or(not(hasTime(helpful, after)), atMost(due(after), due(state)))));
    }

    private Term isEnabled(HelpfulStep helpful) {
        return switch (helpful) {
            case HelpfulStep.OfHost(var fairStep, var host) -> isEnabled(fairStep, host, host);
            case HelpfulStep.OfPacket(var fairStep, var _) ->
                    packetsOf(helpful).allMatch(it -> isEnabled(fairStep, it, it.field(1)));
        };
    }

    /// Even a fault that ends takes time.
    private Term isEnabled(FairStep fairStep, Value subject, Value host) {
        var isUndisturbed =
                host == Value.Marker.UNDEFINED
                        ? Terms.TRUE
                        : fairness.isNeverInterrupted(fairStep, host);
        return and(
                isUndisturbed,
                fairness.canTake(
                        fairStep, state, Readings.DECLARED, it -> fairStep.areSame(it, subject)));
    }

    /// Returns the condition that a host or a packet is that of the helpful step.
    private Term helps(HelpfulStep helpful, SymbolicState at, Value subject) {
        return switch (helpful) {
            case HelpfulStep.OfHost(var fairStep, var host) -> fairStep.areSame(subject, host);
            case HelpfulStep.OfPacket(var _, var selector) ->
                    Chosen.requireNoLoop(claim.rank(at, selector, subject), "a @Helpful method");
        };
    }

    private SymbolicCollection packetsOf(HelpfulStep helpful) {
        return state.packetsOf(helpful.fairStep().message())
                .filter(it -> helps(helpful, state, it));
    }

    private Term isUrgent(HelpfulStep helpful, SymbolicState at) {
        return and(claim.isPending(at), not(hasTime(helpful, at)));
    }

    private Term hasTime(HelpfulStep helpful, SymbolicState at) {
        var limit = limit(helpful instanceof HelpfulStep.OfHost ? "period" : "delay");
        return atMost(Terms.plus(start.notBefore(system.tickOf(at, clock(at))), limit), due(at));
    }

    private Term limit(String method) {
        return limits.limit(state, Timely.class, method);
    }

    private Term due(SymbolicState at) {
        return claim.call(at, Deadline.class, "due").term();
    }

    private Value clock(SymbolicState at) {
        return claim.call(at, Deadline.class, "clock");
    }
}

package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.not;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.EnvironmentSteps;
import dev.ironwright.prover.system.SymbolicDomains.Readings;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Shows that work cannot stay pending forever, because fairness forces a [HelpfulStep] that ends
/// it. These are TLA's rules WF1 and SF1. Each method returns the fairness that it uses.
final class ProgressRule {
    private static final String FAIR_LOSS = "fair loss";
    private static final String CHANGE_STEP = "name another step with @Helpful, or add a lemma";
    private static final String ADD_READINESS =
            "name a Recurs lemma without a Packets component that makes the destination ready";
    private static final String ADD_RANK =
            "add a @Rank method that returns the ticks that are left on the clock of its first"
                    + " host";
    private static final String KEEP_TICKING =
            "declare fairClocks with a positive skew, and do not let assumeLastTick or an assumed"
                    + " Constraint stop the clock";

    private final Queries queries;
    private final SymbolicFairness fairness;
    private final SuffixObligations suffix;
    private final List<EventualFact> recurring;
    private final TransitionSystem system;
    private final SymbolicState state;
    private final TemporalClaim claim;

    /// Creates the rule for one claim.
    ///
    /// @param recurring the [Recurs] lemmas of the claim
    ProgressRule(
            Queries queries,
            SymbolicFairness fairness,
            SuffixObligations suffix,
            List<EventualFact> recurring) {
        this.queries = queries;
        this.fairness = fairness;
        this.suffix = suffix;
        this.recurring = recurring;
        system = queries.system();
        state = queries.state();
        claim = queries.claim();
    }

    /// Each tick of the host's clock lowers a rank or reaches the goal.
    List<String> requireTick(Value host) {
        requireLastingLemmas(host);
        suffix.require(
                "the clock keeps ticking",
                KEEP_TICKING,
                () -> and(suffix.isPending(), not(fairness.clocks().forceTick(state, host))));
        Function<SymbolicStep, Term> misses =
                step ->
                        and(
                                Terms.less(
                                        system.tickOf(state, host),
                                        system.tickOf(step.after(), host)),
                                suffix.staysPending(step),
                                suffix.staysInSuffix(step));
        suffix.require(
                "a tick makes progress",
                ADD_RANK,
                () -> queries.anyStep(EnvironmentSteps.TICK, misses));
        return List.of(FairClocks.NAME);
    }

    List<String> requireAction(HelpfulStep.OfHost helpful) {
        var fairStep = helpful.fairStep();
        var host = helpful.host();
        Function<Value, Term> isHelpful = it -> fairStep.areSame(it, host);
        requireLastingLemmas(host);
        suffix.require(
                "the helpful host keeps running",
                () -> and(suffix.isPending(), not(fairness.keepsRunning(host))));
        requireEnabled(
                fairStep, readings -> fairness.canTake(fairStep, state, readings, isHelpful));
        requireEffect(fairStep, isHelpful);
        return List.of(fairStep.fairness());
    }

    /// A recurring condition that lasts while work is pending holds from some point on.
    private void requireLastingLemmas(Value helpfulHost) {
        var host = Optional.of(helpfulHost).filter(it -> it != Value.Marker.UNDEFINED);
        for (var lemma : recurring) {
            suffix.requireOfSteps(
                    "keeps " + lemma.name() + " true while work is pending",
                    step ->
                            Failures.and(
                                    suffix.falsifies(step, at -> lemma.recursIn(at, host)),
                                    () -> suffix.staysPending(step)));
            suffix.assume(lemma.name(), lemma.recursIn(state, host));
        }
    }

    /// Fairness is for one packet, so that packet must stay helpful, and be receivable again and
    /// again. One recurring lemma may put it in flight, and another may make its destination ready.
    /// Those need not be the same moments if loss is fair, because the packet then stays in flight.
    List<String> requireDelivery(HelpfulStep.OfPacket helpful) {
        var fairStep = helpful.fairStep();
        var sending = Values.filter(recurring, EventualFact::readsPackets);
        var listening = Values.filter(recurring, it -> !it.readsPackets());
        if (sending.size() > 1 || listening.size() > 1) {
            suffix.fail(
                    "its Recurs lemmas need not hold at the same moments",
                    "Name at most two: one with a Packets component, which puts the helpful packets"
                            + " in flight, and one without, which makes their destination ready.");
            return List.of();
        }
        boolean needsFairLoss = recurring.size() == 2;
        if (needsFairLoss) {
            requireFairLoss();
        }
        if (sending.isEmpty()) {
            requireInFlight(helpful);
        } else {
            requireResent(helpful, sending.getFirst());
        }
        var packets = packetsOf(helpful, state);
        suffix.require(
                "the delivery of the helpful packets is fair",
                () ->
                        and(
                                suffix.isPending(),
                                not(packets.allMatch(it -> fairness.isDelivered(state, it)))));
        var moments = listening.isEmpty() ? sending : listening;
        requireEnabled(
                fairStep,
                readings -> packets.allMatch(it -> isReceivable(fairStep, it, moments, readings)));
        requireEffect(fairStep, it -> helps(helpful, state, it));
        return needsFairLoss && system.layout().network().loses()
                ? List.of(fairStep.fairness(), FAIR_LOSS)
                : List.of(fairStep.fairness());
    }

    private void requireFairLoss() {
        if (fairness.isLossFair().isFalse()) {
            suffix.fail(
                    "the network may lose every copy of a helpful packet while its destination is"
                            + " busy",
                    "Declare fairLoss in the setup.");
        }
        suffix.require(
                "the loss of packets is fair",
                "declare fairLoss",
                () -> and(suffix.isPending(), not(fairness.isLossFair())));
        // The packet may never be in flight while its destination is ready, and then no other
        // obligation concerns its link.
        suffix.require(
                "every partition heals",
                "declare fairHealing",
                () -> and(suffix.isPending(), fairness.mayStayPartitioned()));
    }

    private void requireInFlight(HelpfulStep.OfPacket helpful) {
        var message = helpful.fairStep().message();
        var packets = packetsOf(helpful, state);
        suffix.require(
                "a helpful packet is in flight", () -> and(suffix.isPending(), packets.isEmpty()));
        suffix.requireOfSteps(
                "keeps the helpful packets helpful",
                step -> stopsHelping(helpful, state.packetsOf(message), step));
        suffix.requireOfSteps(
                "keeps the helpful packets in flight",
                step -> {
                    boolean mayRemove =
                            system.layout().network().consumes()
                                    || step.action() == Value.Marker.UNDEFINED;
                    var after = step.after().packetsOf(message);
                    return mayRemove
                            ? and(suffix.staysPending(step), not(packets.allMatch(after::contains)))
                            : Terms.FALSE;
                });
    }

    /// Some helpful packet is in flight when the lemma holds. It stays helpful even if it is lost,
    /// so it is in flight whenever the lemma holds again.
    private void requireResent(HelpfulStep.OfPacket helpful, EventualFact lemma) {
        var message = helpful.fairStep().message();
        var isSent = lemma.recursIn(state, Optional.empty());
        var inFlight = state.packetsOf(message);
        suffix.require(
                lemma.name() + " puts a helpful packet in flight",
                () -> and(suffix.isPending(), isSent, packetsOf(helpful, state).isEmpty()));
        var possible = system.arbitraryState("possible!", Map.of()).packetsOf(message);
        var possiblyHelpful = possible.filter(it -> helps(helpful, state, it));
        suffix.require(
                lemma.name() + " puts every helpful packet in flight",
                "narrow the @Helpful method",
                () ->
                        and(
                                suffix.isPending(),
                                isSent,
                                not(possiblyHelpful.allMatch(inFlight::contains))));
        suffix.requireOfSteps(
                "keeps the helpful packets helpful",
                step ->
                        Failures.and(
                                stopsHelping(helpful, possible, step),
                                () -> suffix.staysPending(step)));
    }

    private Term stopsHelping(
            HelpfulStep.OfPacket helpful, SymbolicCollection packets, SymbolicStep step) {
        return packets.anyMatch(it -> suffix.falsifies(step, at -> helps(helpful, at, it)));
    }

    /// Returns the condition that a packet can be received, if the lemmas hold at this moment.
    private Term isReceivable(
            FairStep fairStep, Value packet, List<EventualFact> lemmas, Readings readings) {
        var destination = Optional.of(packet.field(1));
        return Terms.implies(
                and(Values.map(lemmas, it -> it.recursIn(state, destination))),
                fairness.canTake(fairStep, state, readings, it -> Equality.of(it, packet)));
    }

    private SymbolicCollection packetsOf(HelpfulStep.OfPacket helpful, SymbolicState at) {
        return at.packetsOf(helpful.fairStep().message()).filter(it -> helps(helpful, at, it));
    }

    private Term helps(HelpfulStep.OfPacket helpful, SymbolicState at, Value packet) {
        return Chosen.requireNoLoop(
                claim.rank(at, helpful.selector(), packet), "a @Helpful method");
    }

    /// The checker's clock keeps offering the readings of its domain, but a real one passes them.
    private void requireEnabled(FairStep fairStep, Function<Readings, Term> isEnabled) {
        boolean isIntermittent = fairStep.kind() == FairStep.Kind.PACKET && !recurring.isEmpty();
        suffix.require(
                fairStep.name() + " is enabled",
                isIntermittent ? ADD_READINESS : CHANGE_STEP,
                () -> and(suffix.isPending(), not(isEnabled.apply(Readings.DECLARED))));
        if (system.domains().allowsAnyClock()
                && fairStep.actions().stream().anyMatch(ActionType::readsClock)) {
            suffix.require(
                    fairStep.name() + " stays enabled as its clock advances",
                    "name a step that does not expire with @Helpful",
                    () -> and(suffix.isPending(), not(isEnabled.apply(Readings.LATE))));
        }
    }

    /// Every helpful step reaches the goal or leaves the suffix, so none is a stuttering step.
    private void requireEffect(FairStep fairStep, Function<Value, Term> isHelpful) {
        Function<SymbolicStep, Term> misses =
                step ->
                        Failures.and(
                                fairStep.covers(step),
                                () ->
                                        and(
                                                isHelpful.apply(fairStep.subjectOf(step)),
                                                suffix.staysPending(step),
                                                suffix.staysInSuffix(step)));
        for (var name : Values.map(fairStep.actions(), ActionType::name)) {
            suffix.require(
                    name + " makes `" + claim.goalName() + "()` true",
                    CHANGE_STEP,
                    () -> queries.anyStep(name, misses));
        }
    }
}

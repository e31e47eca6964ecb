package dev.ironwright.prover.validation;

import com.google.common.collect.Comparators;
import com.google.common.math.IntMath;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.liveness.FairStep;
import dev.ironwright.prover.validation.TimelySteps.Moment;
import dev.ironwright.prover.validation.TimelySteps.Move;
import dev.ironwright.prover.validation.TimelySteps.Position;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Random timely executions of the compiled model, most of which delay each step for as long as
/// they may. They refute false [Timed] claims.
public final class TimelyWalks {
    private static final int WALK_COUNT = 25;
    private static final int WALK_LENGTH = 300;

    /// How often a walk takes any step, instead of a tick or an overdue step.
    private static final List<Double> NOISE = List.of(0.0, 0.05, 0.2, 0.5, 0.9);

    /// The last tick that a witness can reach. An instance has an action for each reading of a clock.
    public static final int LAST_WITNESS_TICK = 1_024;

    private static final int WITNESS_ATTEMPTS = 5;
    private static final int MAX_STEPS_PER_TICK = 1_000;

    private final StateSampler sampler;
    private final TimelySteps steps;

    private final Function<Instance, TimelySteps> stepsOf;
    private final Instance instance;

    /// The same steps with clocks that run for longer, by their last tick.
    private final Map<Integer, TimelySteps> longerSteps = new HashMap<>();

    private final Random random = new Random(1);

    /// The shortest known execution that reaches each state, as the first steps of a walk.
    private final Map<Moment, Prefix> prefixes = new LinkedHashMap<>();

    private final List<Trace> walks = new ArrayList<>();

    private record Prefix(
            GlobalState start, List<Trace.Transition> walk, int length, Position end) {
        Trace trace() {
            return new Trace(start, walk.subList(0, length));
        }
    }

    /// Takes the walks.
    ///
    /// @param assumptions one [Timely] assumption, and any that exempt steps from it or limit the skew
    public TimelyWalks(Instance instance, List<FairStep> fairSteps, List<ClaimType> assumptions) {
        assert holdIn(instance, assumptions);
        sampler = new StateSampler(instance, true, 0, 0);
        var values = Values.map(assumptions, it -> valueOf(it, instance));
        var assumed = new AssumedStates(instance);
        steps = new TimelySteps(sampler, instance, fairSteps, values);
        this.instance = instance;
        stepsOf = it -> new TimelySteps(new StateSampler(it, true, 0, 0), it, fairSteps, values);
        // The sampler ignores the conditions on initial states.
        var starts =
                Values.filter(
                        new SuccessorGenerator(instance).initialStates(),
                        it -> assumed.admit(() -> it));
        for (int i = 0; i < WALK_COUNT && !starts.isEmpty(); i++) {
            walk(sampler.choose(starts), NOISE.get(i % NOISE.size()));
        }
    }

    /// Returns true if the assumptions concern only the bounds, and an instance satisfies them.
    public static boolean holdIn(Instance instance, List<ClaimType> assumptions) {
        return assumptions.stream()
                .allMatch(it ->
                        it.components().stream().allMatch(Component.TheBounds.class::isInstance)
                                && isTrue(() -> isSatisfied(valueOf(it, instance))));
    }

    private static boolean isSatisfied(Claim assumption) {
        boolean stopsTime =
                (assumption instanceof Timely it && Math.min(it.period(), it.delay()) < 1)
                        || (assumption instanceof LimitedSkew limit && limit.skew() < 1);
        if (assumption instanceof Timely it) {
            var _ = it.start(); // An assumption whose start throws is not satisfied.
        }
        return !stopsTime && ((EventuallyAlways) assumption).holds();
    }

    static Claim valueOf(ClaimType assumption, Instance instance) {
        var arguments = Collections.nCopies(assumption.components().size(), instance.bounds());
        return Records.construct(assumption.record(), arguments.toArray());
    }

    /// A condition that throws is false here. The proof has its own obligation for that.
    private static boolean isTrue(Supplier<Boolean> condition) {
        try {
            return CompiledCode.run("a claim", condition);
        } catch (CompiledCode.FailedException _) {
            return false;
        }
    }

    private boolean isTrueAt(Moment moment, Supplier<Boolean> condition) {
        return isTrue(() -> steps.evaluateAt(moment, condition));
    }

    private void walk(GlobalState start, double noise) {
        var walk = new ArrayList<Trace.Transition>();
        var position = steps.start(start);
        while (walk.size() < WALK_LENGTH) {
            prefixes.merge(
                    position.moment(),
                    new Prefix(start, walk, walk.size(), position),
                    (known, found) -> found.length < known.length ? found : known);
            var allowed = steps.allowedMoves(position);
            var ticks = Values.filter(allowed, Move::isTick);
            var slowest = ticks.isEmpty() ? steps.overdueMoves(position) : ticks;
            if (slowest.isEmpty()) {
                break; // The clocks are at the last tick.
            }
            var move = sampler.choose(random.nextDouble() < noise ? allowed : slowest);
            position = steps.after(position, move);
            walk.add(new Trace.Transition(move.transition().step(), position.state()));
        }
        walks.add(new Trace(start, walk));
    }

    /// How far the walks show that a claim means something, from least to most.
    public enum Evidence {
        /// No walk gives the claim work to do.
        IDLE,
        /// The work is due only after [#LAST_WITNESS_TICK].
        TOO_LATE,
        /// No continuation was found in which the clocks pass the tick by which the work is due.
        TIME_STOPS,
        /// A walk gives the claim work to do, and all clocks then pass that tick.
        WITNESS
    }

    /// Searches for a witness. A claim would also hold, vacuously, if time stopped before its work
    /// is due.
    public Evidence evidenceFor(ClaimType claim) {
        var candidates =
                Values.filter(
                        List.copyOf(prefixes.values()),
                        it -> it.length == 0 || !claim.is(Eventually.class));
        var evidence = Evidence.IDLE;
        int attempts = 0;
        for (var tuple : sampler.tuplesOf(claim)) {
            Translation.checkDeadline();
            for (var position : Values.map(candidates, Prefix::end)) {
                var due = dueTickAt(position, tuple);
                if (due.isEmpty()) {
                    continue;
                }
                if (due.get() >= LAST_WITNESS_TICK) {
                    evidence = Comparators.max(evidence, Evidence.TOO_LATE);
                } else if (clocksPass(due.get(), position)) {
                    return Evidence.WITNESS;
                } else if (++attempts == WITNESS_ATTEMPTS) {
                    return Evidence.TIME_STOPS;
                } else {
                    evidence = Evidence.TIME_STOPS;
                }
            }
        }
        return evidence;
    }

    /// Returns empty if a tuple has no work to do. Other claims than deadlines have no due tick,
    /// so their witness must outlast the time limits.
    private Optional<Long> dueTickAt(Position position, Function<GlobalState, Claim> tuple) {
        Supplier<Optional<Long>> due =
                () -> {
                    var claim = tuple.apply(position.state());
                    if (!isPending(claim, position.state())) {
                        return Optional.empty();
                    }
                    return Optional.of(
                            claim instanceof Deadline it ? it.due() : steps.endOfWaitsAt(position));
                };
        try {
            return CompiledCode.run("a claim", () -> steps.evaluateAt(position.moment(), due));
        } catch (CompiledCode.FailedException _) {
            return Optional.empty();
        }
    }

    private TimelySteps stepsBeyond(long tick) {
        if (tick < instance.setup().faults().clocks().orElseThrow().last()) {
            return steps;
        }
        return longerSteps.computeIfAbsent(
                IntMath.ceilingPowerOfTwo(Math.toIntExact(tick + 1)),
                it -> stepsOf.apply(instance.withClocksTo(it)));
    }

    /// Continues an execution with as few steps as the limits allow.
    private boolean clocksPass(long tick, Position from) {
        var longer = stepsBeyond(tick);
        var hosts = Values.map(from.state().hosts(), At::id);
        var position = longer.resume(from);
        int stepsSinceTick = 0;
        while (stepsSinceTick < MAX_STEPS_PER_TICK) {
            var slowest = Collections.min(hosts, Comparator.comparingInt(position::tickOf));
            if (position.tickOf(slowest) > tick) {
                return true;
            }
            var hasty = longer.hastyMoves(position, slowest);
            var moves = hasty.isEmpty() ? longer.allowedMoves(position) : hasty;
            if (moves.isEmpty()) {
                return false;
            }
            var move = sampler.choose(moves);
            stepsSinceTick = move.isTick() ? 0 : stepsSinceTick + 1;
            position = longer.after(position, move);
        }
        return false;
    }

    private static boolean isPending(Claim claim, GlobalState state) {
        BooleanSupplier areInFlight = () -> state.network().containsAll(packetsOf(claim));
        return switch ((Temporal) claim) {
            case Deadline it -> it.pending() && areInFlight.getAsBoolean();
            case Timed _ -> true; // An invariant has no trigger, and applies to every state.
            case LeadsTo it -> areInFlight.getAsBoolean() && it.from() && !it.to();
            case Chain it ->
                    areInFlight.getAsBoolean()
                            && !it.reached()
                            && it.links().stream().anyMatch(Link::in);
            case Eventually it -> !it.holds();
            case AlwaysEventually it -> !it.holds();
            case EventuallyAlways it -> !it.holds();
        };
    }

    /// Returns a violation of a timed claim, from whose trace no single step can be removed.
    public Optional<Verdict.Violated> violationOf(ClaimType claim) {
        var earliestFirst =
                prefixes.entrySet().stream()
                        .sorted(Comparator.comparingInt(it -> it.getValue().length))
                        .toList();
        var tuples = sampler.tuplesOf(claim);
        for (var reached : earliestFirst) {
            Translation.checkDeadline();
            for (var tuple : tuples) {
                Predicate<Moment> violates = moment -> satisfies(tuple, moment, it -> !it.holds());
                if (violates.test(reached.getKey())) {
                    var trace =
                            shrink(
                                    reached.getValue().trace(),
                                    it -> violates.test(steps.momentsOf(it).getLast()));
                    return Optional.of(
                            new Verdict.Violated(claim.name(), tuple.apply(trace.last()), trace));
                }
            }
        }
        boolean hasPacket =
                claim.components().stream().anyMatch(Component.Packets.class::isInstance);
        return claim.is(Deadline.class) && hasPacket
                ? lateAfterLoss(claim, tuples)
                : Optional.empty();
    }

    /// Returns an execution in which work stays pending past its deadline, after its packet is gone.
    private Optional<Verdict.Violated> lateAfterLoss(
            ClaimType claim, List<Function<GlobalState, Claim>> tuples) {
        for (var walk : walks) {
            Translation.checkDeadline();
            for (var tuple : tuples) {
                var late = untilLate(tuple, walk);
                if (late.isPresent()) {
                    var trace =
                            shrink(
                                    late.get(),
                                    it -> untilLate(tuple, it).filter(it::equals).isPresent());
                    return Optional.of(
                            new Verdict.Violated(claim.name(), tuple.apply(trace.last()), trace));
                }
            }
        }
        return Optional.empty();
    }

    /// Returns the steps up to the first state in which work is late, and has been pending ever since
    /// its packets were in flight.
    private Optional<Trace> untilLate(Function<GlobalState, Claim> tuple, Trace walk) {
        var packets = packetsOf(tuple.apply(walk.initial()));
        var moments = steps.momentsOf(walk);
        boolean isOwed = false;
        for (int i = 0; i < moments.size(); i++) {
            var moment = moments.get(i);
            var state = moment.state();
            isOwed =
                    (isOwed || state.network().containsAll(packets))
                            && isTrueAt(moment, () -> ((Deadline) tuple.apply(state)).pending());
            if (isOwed && isTrueAt(moment, () -> !((Deadline) tuple.apply(state)).holds())) {
                return Optional.of(new Trace(walk.initial(), walk.transitions().subList(0, i)));
            }
        }
        return Optional.empty();
    }

    private static List<Object> packetsOf(Claim claim) {
        var components = Records.components(claim.getClass());
        return Values.filter(
                Values.map(components, it -> Records.get(it, claim)), Packet.class::isInstance);
    }

    /// A timed claim ranges only over the packets that are in flight.
    private boolean satisfies(
            Function<GlobalState, Claim> tuple, Moment moment, Predicate<Timed> condition) {
        var state = moment.state();
        return isTrueAt(
                moment,
                () -> {
                    var claim = (Timed) tuple.apply(state);
                    return condition.test(claim) && state.network().containsAll(packetsOf(claim));
                });
    }

    private Trace shrink(Trace trace, Predicate<Trace> violates) {
        var shortest = trace;
        for (int i = trace.transitions().size() - 1; i >= 0; i--) {
            shortest = withoutStep(shortest, i).filter(violates).orElse(shortest);
        }
        return shortest.length() < trace.length() ? shrink(shortest, violates) : trace;
    }

    /// Returns empty unless the other steps form a timely execution.
    private Optional<Trace> withoutStep(Trace trace, int index) {
        var kept = new ArrayList<>(trace.transitions());
        kept.remove(index);
        var position = steps.start(trace.initial());
        for (int i = 0; i < kept.size(); i++) {
            var step = kept.get(i).step();
            var matching =
                    Values.filter(
                            steps.allowedMoves(position),
                            it -> it.transition().step().equals(step));
            if (matching.isEmpty()) {
                return Optional.empty();
            }
            position = steps.after(position, matching.getFirst());
            kept.set(i, new Trace.Transition(step, position.state()));
        }
        return Optional.of(new Trace(trace.initial(), kept));
    }
}

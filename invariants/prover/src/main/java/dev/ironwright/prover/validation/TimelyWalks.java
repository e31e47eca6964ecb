package dev.ironwright.prover.validation;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.AlwaysEventually;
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
import dev.ironwright.prover.validation.TimelySteps.Move;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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

    private final StateSampler sampler;
    private final TimelySteps steps;
    private final Random random = new Random(1);

    /// The shortest known execution that reaches each state, as the first steps of a walk.
    private final Map<GlobalState, Prefix> prefixes = new LinkedHashMap<>();

    private final List<Trace> walks = new ArrayList<>();

    private record Prefix(GlobalState start, List<Trace.Transition> walk, int length) {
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
        steps = new TimelySteps(sampler, assumed, instance.setup().fairness(), fairSteps, values);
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

    private static Claim valueOf(ClaimType assumption, Instance instance) {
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

    private void walk(GlobalState start, double noise) {
        var walk = new ArrayList<Trace.Transition>();
        var position = steps.start(start);
        while (walk.size() < WALK_LENGTH) {
            prefixes.merge(
                    position.state(),
                    new Prefix(start, walk, walk.size()),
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

    /// Returns true if some walk gives a claim work to do.
    public boolean trigger(ClaimType claim) {
        var states =
                claim.is(Eventually.class) ? Values.map(walks, Trace::initial) : prefixes.keySet();
        for (var tuple : sampler.tuplesOf(claim)) {
            Translation.checkDeadline();
            if (states.stream()
                    .anyMatch(state -> isTrue(() -> isPending(tuple.apply(state), state)))) {
                return true;
            }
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
                Predicate<GlobalState> violates =
                        state -> satisfies(tuple, state, it -> !it.holds());
                if (violates.test(reached.getKey())) {
                    var trace = shrink(reached.getValue().trace(), it -> violates.test(it.last()));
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
    private static Optional<Trace> untilLate(Function<GlobalState, Claim> tuple, Trace walk) {
        var packets = packetsOf(tuple.apply(walk.initial()));
        var states = walk.states();
        boolean isOwed = false;
        for (int i = 0; i < states.size(); i++) {
            var state = states.get(i);
            isOwed =
                    (isOwed || state.network().containsAll(packets))
                            && isTrue(() -> ((Deadline) tuple.apply(state)).pending());
            if (isOwed && isTrue(() -> !((Deadline) tuple.apply(state)).holds())) {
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
    private static boolean satisfies(
            Function<GlobalState, Claim> tuple, GlobalState state, Predicate<Timed> condition) {
        return isTrue(() -> {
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

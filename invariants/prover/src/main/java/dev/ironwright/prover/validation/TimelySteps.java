package dev.ironwright.prover.validation;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.FairOnly;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.TimelyPackets;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.prover.liveness.FairStep;
import dev.ironwright.prover.system.SynchronyStart;
import dev.ironwright.prover.validation.StateSampler.Transition;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The steps of the compiled model that keep the limits of a [Timely] assumption. Unlike a proof,
/// this follows the definition: it records since when each fair step has been enabled.
final class TimelySteps {
    /// A fairness condition of one host or packet.
    record Condition(FairStep fairStep, Optional<?> subject) {}

    /// A transition, with the conditions that it satisfies.
    ///
    /// @param isExempt whether an assumption lets it wait forever
    /// @param isPossible false if an assumption excludes its result. It still counts as
    ///     enabled, so that no clock passes its limit
    record Move(
            Transition transition,
            List<Condition> conditions,
            boolean isExempt,
            boolean isPossible) {
        boolean isTick() {
            return transition.step() instanceof Step.Tick;
        }
    }

    /// A state, with the copies of its packets that were sent since synchrony began.
    record Moment(GlobalState state, Multiset<Packet<?>> lateCopies) {}

    /// The end of a timely execution.
    ///
    /// @param moves all moves from the state, including ticks that would exceed a limit
    record Position(Moment moment, List<Move> moves, Map<Condition, Environment> enabledSince) {
        GlobalState state() {
            return moment.state;
        }

        int tickOf(HostId host) {
            return state().environment().orElseThrow().clock(host).tick();
        }
    }

    private final StateSampler sampler;
    private final AssumedStates assumed;
    private final List<Fairness> declarations;
    private final List<FairStep> fairSteps;
    private final Timely limits;
    private final int start;
    private final boolean hasStart;
    private final boolean consumes;
    private final List<FairOnly> exemptions;
    private final List<LimitedSkew> skews;
    private final Map<Moment, List<Move>> movesByMoment = new HashMap<>();

    TimelySteps(
            StateSampler sampler,
            Instance instance,
            List<FairStep> fairSteps,
            List<Claim> assumptions) {
        this.sampler = sampler;
        assumed = new AssumedStates(instance);
        declarations = instance.setup().fairness();
        consumes = instance.setup().network().consumes();
        this.fairSteps = Values.filter(fairSteps, it -> it.kind() != FairStep.Kind.CHANNEL);
        limits = Iterables.getOnlyElement(Iterables.filter(assumptions, Timely.class));
        start = CompiledCode.run("an assumption", limits::start);
        hasStart = SynchronyStart.isDeclaredBy(limits.getClass());
        exemptions = ImmutableList.copyOf(Iterables.filter(assumptions, FairOnly.class));
        skews = ImmutableList.copyOf(Iterables.filter(assumptions, LimitedSkew.class));
    }

    /// Returns true for a packet that must arrive whenever it was sent.
    static boolean isAlwaysTimely(Timely limits, Packet<?> packet) {
        try {
            return !SynchronyStart.isDeclaredBy(limits.getClass())
                    || CompiledCode.run("an assumption", () -> limits.survives(packet));
        } catch (CompiledCode.FailedException _) {
            return false;
        }
    }

    private boolean isTimely(Moment moment, Packet<?> packet) {
        return !hasStart || moment.lateCopies.contains(packet) || isAlwaysTimely(limits, packet);
    }

    /// Evaluates code of a claim, which may ask whether a packet is timely.
    <T> T evaluateAt(Moment moment, Supplier<T> code) {
        return TimelyPackets.<Packet<?>>with(it -> isTimely(moment, it)).call(code::get);
    }

    /// Returns the tick by which every wait that has begun at a position must be over.
    long endOfWaitsAt(Position position) {
        var ticks = position.state().hosts().stream().mapToLong(it -> position.tickOf(it.id()));
        return Math.max(start, ticks.max().orElse(0)) + Math.max(limits.period(), limits.delay());
    }

    Position start(GlobalState state) {
        return positionAt(initially(state), Map.of());
    }

    /// Continues an execution of an instance whose clocks stop earlier.
    Position resume(Position position) {
        return positionAt(position.moment, position.enabledSince);
    }

    Position after(Position position, Move move) {
        assert blocking(position, move).isEmpty();
        // No wait counts before synchrony begins.
        boolean hasBegun = hasBegunIn(position.state());
        var waiting =
                Maps.filterKeys(
                        position.enabledSince, it -> hasBegun && !move.conditions.contains(it));
        var transition = move.transition;
        return positionAt(
                after(position.moment, transition.step(), transition.successor().get()), waiting);
    }

    List<Moment> momentsOf(Trace trace) {
        var moments = new ArrayList<>(List.of(initially(trace.initial())));
        trace.transitions()
                .forEach(it -> moments.add(after(moments.getLast(), it.step(), it.after())));
        return moments;
    }

    private Moment initially(GlobalState state) {
        return new Moment(
                state,
                hasStart && hasBegunIn(state)
                        ? ImmutableMultiset.copyOf(state.network())
                        : ImmutableMultiset.of());
    }

    /// A receipt or a loss removes a late copy if it can, which leaves the fewest that must arrive.
    private Moment after(Moment before, Step step, GlobalState state) {
        if (!hasStart || !hasBegunIn(before.state)) {
            return new Moment(state, before.lateCopies);
        }
        List<Packet<?>> sent = step instanceof Step.Taken it ? List.copyOf(it.sent()) : List.of();
        var late = HashMultiset.create(before.lateCopies);
        var inFlight = HashMultiset.<Packet<?>>create(state.network());
        if (consumes) {
            var removed =
                    HashMultiset.<Packet<?>>create(Iterables.concat(before.state.network(), sent));
            Multisets.removeOccurrences(removed, inFlight);
            Multisets.removeOccurrences(late, removed);
        }
        late.addAll(sent);
        return new Moment(state, ImmutableMultiset.copyOf(Multisets.intersection(late, inFlight)));
    }

    List<Move> allowedMoves(Position position) {
        return Values.filter(
                position.moves, it -> it.isPossible && blocking(position, it).isEmpty());
    }

    /// Returns the tick of the slowest clock, or else the moves for which that tick has to wait.
    List<Move> hastyMoves(Position position, HostId slowest) {
        var tick = new Step.Tick(slowest);
        var ticks = Values.filter(position.moves, it -> it.transition.step().equals(tick));
        var overdue = ticks.stream().flatMap(it -> blocking(position, it).stream()).toList();
        var candidates =
                overdue.isEmpty()
                        ? ticks
                        : Values.filter(
                                position.moves,
                                it -> !Collections.disjoint(it.conditions, overdue));
        return Values.filter(candidates, Move::isPossible);
    }

    /// Returns the moves for which some clock has to wait.
    List<Move> overdueMoves(Position position) {
        var overdue =
                position.moves.stream().flatMap(it -> blocking(position, it).stream()).toList();
        return Values.filter(
                position.moves,
                it -> it.isPossible && !Collections.disjoint(it.conditions, overdue));
    }

    private Position positionAt(Moment moment, Map<Condition, Environment> waiting) {
        Translation.checkDeadline();
        var moves = movesByMoment.computeIfAbsent(moment, this::movesFrom);
        var now = moment.state.environment().orElseThrow();
        var enabledSince = new HashMap<Condition, Environment>();
        for (var move : Values.filter(moves, it -> !it.isExempt)) {
            move.conditions.forEach(it -> enabledSince.put(it, waiting.getOrDefault(it, now)));
        }
        return new Position(moment, moves, enabledSince);
    }

    /// An execution ends where the model's code fails. Other parts of a proof report that.
    private List<Move> movesFrom(Moment moment) {
        var fairness = new CompiledFairness(declarations, moment.state);
        try {
            var changes = sampler.changesFrom(moment.state).orElse(List.of());
            return Values.map(
                    Values.concat(changes, resendsFrom(moment)),
                    it -> moveOf(moment, it, fairness));
        } catch (StateSampler.OverflowException | CompiledCode.FailedException _) {
            return List.of();
        }
    }

    /// Returns the steps that change no state, but make a packet timely by sending it again.
    private List<Transition> resendsFrom(Moment moment) {
        var state = moment.state;
        if (!hasStart || !hasBegunIn(state)) {
            return List.of();
        }
        return Values.filter(
                sampler.transitionsFrom(state).orElse(List.of()),
                it ->
                        it.step() instanceof Step.Taken step
                                && step.sent().stream()
                                        .anyMatch(sent ->
                                                state.network().contains(sent)
                                                        && !isTimely(moment, sent))
                                && it.successor().get().equals(state));
    }

    private boolean hasBegunIn(GlobalState state) {
        var time = state.environment().orElseThrow();
        return state.hosts().stream().anyMatch(it -> time.clock(it.id()).tick() >= start);
    }

    private Move moveOf(Moment moment, Transition transition, CompiledFairness fairness) {
        var step = transition.step();
        var conditions =
                fairSteps.stream()
                        .filter(it -> fairness.covers(it, step))
                        .map(it -> new Condition(it, CompiledFairness.subjectOf(it, step)))
                        .toList();
        boolean isExempt =
                step instanceof Step.Taken taken
                        && !CompiledCode.run("an assumption", () -> isFair(moment, taken));
        boolean isPossible = assumed.admit(transition.successor()) && keepsSkew(transition);
        return new Move(transition, conditions, isExempt, isPossible);
    }

    private boolean keepsSkew(Transition transition) {
        if (skews.isEmpty() || !(transition.step() instanceof Step.Tick)) {
            return true;
        }
        var after = transition.successor().get();
        var time = after.environment().orElseThrow();
        return CompiledCode.run(
                "an assumption",
                () -> {
                    var ticks =
                            after.hosts().stream()
                                    .map(At::id)
                                    .filter(host ->
                                            exemptions.stream().allMatch(it -> it.runs(host)))
                                    .mapToLong(it -> time.clock(it).tick())
                                    .summaryStatistics();
                    return ticks.getCount() == 0
                            || skews.stream()
                                    .allMatch(it -> ticks.getMax() - ticks.getMin() <= it.skew());
                });
    }

    private boolean isFair(Moment moment, Step.Taken step) {
        return step.received().stream().allMatch(it -> isTimely(moment, it))
                && exemptions.stream()
                        .allMatch(it ->
                                it.runs(step.host())
                                        && step.received().stream().allMatch(it::delivers));
    }

    /// Returns the conditions whose limits a move would exceed.
    private List<Condition> blocking(Position position, Move move) {
        var blocking = new ArrayList<Condition>();
        if (move.transition.step() instanceof Step.Tick(var host)) {
            int now = position.tickOf(host);
            position.enabledSince.forEach((condition, since) -> {
                int limit =
                        condition.fairStep.kind() == FairStep.Kind.HOST
                                ? limits.period()
                                : limits.delay();
                if (now - since.clock(host).tick() >= limit) {
                    blocking.add(condition);
                }
            });
        }
        return blocking;
    }
}

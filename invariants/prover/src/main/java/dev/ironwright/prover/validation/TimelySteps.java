package dev.ironwright.prover.validation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.FairOnly;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.liveness.FairStep;
import dev.ironwright.prover.liveness.SynchronyStart;
import dev.ironwright.prover.validation.StateSampler.Transition;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

    /// The end of a timely execution.
    ///
    /// @param moves all moves from the state, including ticks that would exceed a limit
    record Position(
            GlobalState state, List<Move> moves, Map<Condition, Environment> enabledSince) {}

    private final StateSampler sampler;
    private final AssumedStates assumed;
    private final List<Fairness> declarations;
    private final List<FairStep> fairSteps;
    private final Timely limits;
    private final int start;
    private final boolean losesPackets;
    private final List<FairOnly> exemptions;
    private final List<LimitedSkew> skews;
    private final Map<GlobalState, List<Move>> movesByState = new HashMap<>();

    TimelySteps(
            StateSampler sampler,
            AssumedStates assumed,
            List<Fairness> declarations,
            List<FairStep> fairSteps,
            List<Claim> assumptions) {
        this.sampler = sampler;
        this.assumed = assumed;
        this.declarations = declarations;
        this.fairSteps = Values.filter(fairSteps, it -> it.kind() != FairStep.Kind.CHANNEL);
        limits = Iterables.getOnlyElement(Iterables.filter(assumptions, Timely.class));
        start = CompiledCode.run("an assumption", limits::start);
        losesPackets = SynchronyStart.losesPackets(limits.getClass());
        exemptions = ImmutableList.copyOf(Iterables.filter(assumptions, FairOnly.class));
        skews = ImmutableList.copyOf(Iterables.filter(assumptions, LimitedSkew.class));
    }

    Position start(GlobalState state) {
        return positionAt(state, Map.of());
    }

    Position after(Position position, Move move) {
        assert blocking(position, move).isEmpty();
        // No wait counts before synchrony begins.
        boolean hasBegun = hasBegunIn(position.state);
        var waiting =
                Maps.filterKeys(
                        position.enabledSince, it -> hasBegun && !move.conditions.contains(it));
        return positionAt(move.transition.successor().get(), waiting);
    }

    List<Move> allowedMoves(Position position) {
        return Values.filter(
                position.moves, it -> it.isPossible && blocking(position, it).isEmpty());
    }

    /// Returns the moves for which some clock has to wait.
    List<Move> overdueMoves(Position position) {
        var overdue =
                position.moves.stream().flatMap(it -> blocking(position, it).stream()).toList();
        return Values.filter(
                position.moves,
                it -> it.isPossible && !Collections.disjoint(it.conditions, overdue));
    }

    private Position positionAt(GlobalState state, Map<Condition, Environment> waiting) {
        Translation.checkDeadline();
        var moves = movesByState.computeIfAbsent(state, this::movesFrom);
        var now = state.environment().orElseThrow();
        var enabledSince = new HashMap<Condition, Environment>();
        for (var move : Values.filter(moves, it -> !it.isExempt)) {
            move.conditions.forEach(it -> enabledSince.put(it, waiting.getOrDefault(it, now)));
        }
        return new Position(state, moves, enabledSince);
    }

    /// An execution ends where the model's code fails. Other parts of a proof report that.
    private List<Move> movesFrom(GlobalState state) {
        var fairness = new CompiledFairness(declarations, state);
        try {
            var moves = new ArrayList<Move>();
            for (var transition : sampler.changesFrom(state).orElse(List.of())) {
                if (!resendsLostPacket(state, transition)) {
                    moves.add(moveOf(transition, fairness, /* isAllowed= */ true));
                }
            }
            // Such a step counts as enabled even if it changes nothing.
            for (var transition :
                    losesPackets
                            ? sampler.transitionsFrom(state).orElse(List.of())
                            : List.<Transition>of()) {
                if (resendsLostPacket(state, transition)) {
                    moves.add(moveOf(transition, fairness, /* isAllowed= */ false));
                }
            }
            return moves;
        } catch (StateSampler.OverflowException | CompiledCode.FailedException _) {
            return List.of();
        }
    }

    private boolean hasBegunIn(GlobalState state) {
        var time = state.environment().orElseThrow();
        return state.hosts().stream().anyMatch(it -> time.clock(it.id()).tick() >= start);
    }

    private boolean resendsLostPacket(GlobalState state, Transition transition) {
        return losesPackets
                && transition.step() instanceof Step.Taken step
                && hasBegunIn(state)
                && CompiledCode.run(
                        "an assumption", () -> step.sent().stream().anyMatch(limits::loses));
    }

    private Move moveOf(Transition transition, CompiledFairness fairness, boolean isAllowed) {
        var step = transition.step();
        var conditions =
                fairSteps.stream()
                        .filter(it -> fairness.covers(it, step))
                        .map(it -> new Condition(it, CompiledFairness.subjectOf(it, step)))
                        .toList();
        boolean isExempt =
                step instanceof Step.Taken taken
                        && !CompiledCode.run("an assumption", () -> isFair(taken));
        boolean isPossible =
                isAllowed && assumed.admit(transition.successor()) && keepsSkew(transition);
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

    private boolean isFair(Step.Taken step) {
        return step.received().stream().noneMatch(limits::loses)
                && exemptions.stream()
                        .allMatch(it ->
                                it.runs(step.host())
                                        && step.received().stream().allMatch(it::delivers));
    }

    /// Returns the conditions whose limits a move would exceed.
    private List<Condition> blocking(Position position, Move move) {
        var blocking = new ArrayList<Condition>();
        if (move.transition.step() instanceof Step.Tick(var host)) {
            int now = position.state.environment().orElseThrow().clock(host).tick();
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

package dev.ironwright.explorer.internal.simulation;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.trace.ExecutionEnd;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/// Takes short walks with random [weights][StepWeights], each from a state that earlier walks have
/// [rarely reached][SituationArchive].
final class RestartingWalker extends Walker {

    /// Most walks are short. The long ones cross stretches without a new situation.
    private static final int[] WALK_STEPS = {8, 8, 8, 8, 16, 16, 16, 40};

    private static final int WALKS_PER_INITIAL_STATE = 64;

    /// One in this many steps ignores the weights, which would keep a walk too orderly.
    private static final int STEPS_PER_UNIFORM_STEP = 16;

    /// The factor by which a patient walk avoids a new level, so that other hosts can catch up.
    private static final int PATIENCE = 16;

    private static final int BYTES_PER_SITUATION = 100;

    private record Choice(Event event, Situations.Summary summary) {}

    private final SplittableRandom random;
    private final ClaimFields claimFields;
    private final SituationArchive archive;
    private final StepChoices choices;
    private final StepWeights weights;
    private @Nullable Situations situations;
    private @Nullable WalkNode node;
    private boolean isFaultFree;

    RestartingWalker(
            Tables tables,
            Monitor monitor,
            WalkPlan plan,
            SplittableRandom random,
            ClaimFields claimFields) {
        super(tables, monitor, plan);
        this.random = random;
        this.claimFields = claimFields;
        archive = new SituationArchive(random, it -> coverage().recordSituation(it));
        choices = new StepChoices(tables);
        weights = new StepWeights(tables.instance().model());
    }

    @Override
    PathBuilder.StatePath path() {
        return node == null ? new PathBuilder.StatePath(List.of(), List.of()) : node.replay(tables);
    }

    /// Sets whether the walks avoid crashes, partitions and resets.
    void setFaultFree(boolean isFaultFree) {
        this.isFaultFree = isFaultFree;
    }

    @Override
    List<int[]> states() {
        return node == null ? List.of() : node.states();
    }

    @Override
    int executionLength() {
        return node == null ? 0 : node.length();
    }

    @Override
    long estimatedBytes() {
        return super.estimatedBytes()
                + (long) archive.size() * (BYTES_PER_SITUATION + tables.width());
    }

    @Override
    Optional<ExecutionEnd> takeSteps(BooleanSupplier mayStep) {
        weights.draw(random);
        boolean isPatient = random.nextInt(4) != 0;
        Optional<ExecutionEnd> end = Optional.empty();
        if (archive.size() == 0 || random.nextInt(WALKS_PER_INITIAL_STATE) == 0) {
            node = new WalkNode(randomStartState(random), null, 1, new long[tables.hosts()]);
            end = check(Arrival.at(node.state()));
        } else {
            node = archive.startWalk();
        }
        if (situations == null) {
            var reader = new FieldReader(tables, claimFields, node.state());
            situations = new Situations(reader, node.state(), archive, random);
        }
        var summary = situations.summarize(node.state());
        situations.visit(node, summary, null);
        int steps =
                Math.min(
                        WALK_STEPS[random.nextInt(WALK_STEPS.length)],
                        plan.maxDepth() - node.length());
        for (int i = 0; i < steps && end.isEmpty() && mayStep.getAsBoolean(); i++) {
            int count = choices.load(node.state());
            if (isDeadlock(node.state(), choices, count)) {
                return Optional.of(new ExecutionEnd.Deadlock());
            }

            boolean isUniform = random.nextInt(i == 0 ? 2 : STEPS_PER_UNIFORM_STEP) == 0;
            int level = isPatient && !isUniform ? summary.level() : Integer.MAX_VALUE;
            var next = chooseSuccessor(situations, weigh(count, i == 0, isUniform), level);
            if (next == null) {
                break;
            }
            countStep(next.event);
            node = node.followedBy(next.event.step(), successor.state().clone(), tables.instance());
            end = check(successor);
            situations.visit(node, next.summary, summary);
            summary = next.summary;
        }
        return end;
    }

    private double[] weigh(int count, boolean isFirstState, boolean isUniform) {
        var result = new double[count];
        for (int i = 0; i < count; i++) {
            var step = choices.event(i).step();
            if (isFaultFree
                    && (step instanceof Step.Crash
                            || step instanceof Step.Partition
                            || step instanceof Step.Reset
                            || step instanceof Step.Close && step.isFault())) {
                continue;
            }
            double weight = weights.weigh(choices.event(i), isFirstState);
            result[i] = isUniform ? 1 : weight;
        }
        return result;
    }

    /// Fills in a successor that differs from the current state, and returns its step, or null
    /// if there is none.
    ///
    /// @param level the highest level that a step may reach without being postponed
    private @Nullable Choice chooseSuccessor(
            Situations abstraction, double[] stepWeights, int level) {
        var postponed = new BitSet();
        for (int i = chooseIndex(stepWeights, random);
                i >= 0;
                i = chooseIndex(stepWeights, random)) {
            choices.apply(i, successor);
            if (successor.changes() == 0 || !mayEnter(successor)) {
                stepWeights[i] = 0;
                continue;
            }
            var next = abstraction.summarize(successor.state());
            boolean mayPostpone = next.level() > level && !postponed.get(i);
            if (!mayPostpone || random.nextInt(PATIENCE) == 0) {
                return new Choice(choices.event(i), next);
            }
            postponed.set(i);
            stepWeights[i] /= PATIENCE;
        }
        return null;
    }
}

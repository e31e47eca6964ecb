package dev.ironwright.operations.explore;

import dev.ironwright.explorer.Step;
import dev.ironwright.operations.explore.StepGraph.Edge;
import dev.ironwright.operations.explore.StepGraph.Node;
import dev.ironwright.protocols.Trigger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;

/// Random walks from one state. The seed is fixed, so a question always has the same answer.
final class TargetWalks {
    private static final int MAX_LENGTH = 300;
    private static final int MAX_SAMPLED_LENGTH = 60;
    private static final int MAX_STEPS_TO_SHORTEN = 30_000;

    /// Identifies the steps that a walk takes with the same weight.
    private record Kind(Class<?> type, Object host) {}

    private final StepGraph graph;
    private final Node start;
    private final SearchBudget budget;
    private final SplittableRandom random = new SplittableRandom(1);
    private long stepCount;

    TargetWalks(StepGraph graph, Node start, SearchBudget budget) {
        this.graph = graph;
        this.start = start;
        this.budget = budget;
    }

    long stepCount() {
        return stepCount;
    }

    /// Returns a path to the target, if a walk finds one before the steps are used up.
    Optional<List<Edge>> find(long maxSteps) {
        while (stepCount < maxSteps && budget.interruption().isEmpty()) {
            var path =
                    walk(Math.min(MAX_LENGTH, budget.plan().maxDepth() - 1), graph::reachesTarget);
            if (path.isEmpty()) {
                break;
            }
            if (graph.reachesTarget(nodeAfter(path, path.size() - 1), path.getLast().target())) {
                return Optional.of(shorten(path));
            }
        }
        return Optional.empty();
    }

    /// Returns the start, and the nodes of a few walks.
    List<Node> sample(int walkCount) {
        var nodes = new ArrayList<>(List.of(start));
        for (int i = 0; i < walkCount; i++) {
            walk(MAX_SAMPLED_LENGTH, (_, _) -> false).forEach(it -> nodes.add(it.target()));
        }
        return nodes;
    }

    private List<Edge> walk(int maxLength, BiPredicate<Node, Node> isEnd) {
        var weights = new HashMap<Kind, Double>();
        var path = new ArrayList<Edge>();
        var node = start;
        while (path.size() < maxLength) {
            var moves = graph.movesFrom(node);
            if (moves.isEmpty()) {
                break;
            }
            path.add(choose(moves, weights));
            stepCount++;
            if (isEnd.test(node, path.getLast().target())) {
                break;
            }
            node = path.getLast().target();
        }
        return path;
    }

    private Edge choose(List<Edge> moves, Map<Kind, Double> weights) {
        var chosen = moves.getFirst();
        double total = 0;
        for (var move : moves) {
            double weight = weights.computeIfAbsent(kindOf(move.step()), this::drawWeight);
            total += weight;
            if (random.nextDouble() * total < weight) {
                chosen = move;
            }
        }
        return chosen;
    }

    private static Kind kindOf(Step step) {
        return switch (step) {
            case Step.Taken it -> new Kind(it.action().getClass(), it.host());
            case Step.Shared it -> new Kind(it.action().getClass(), "");
            case Step.Environmental it -> new Kind(it.getClass(), "");
        };
    }

    /// With equal weights, timeouts and faults would interrupt every view change before it ends.
    /// Each walk also starves a few automatic steps, which delays some packets for long.
    private double drawWeight(Kind kind) {
        if (Trigger.of(kind.type) == Trigger.AUTOMATIC) {
            return random.nextInt(8) == 0 ? 0.01 : 1;
        }
        return Math.pow(10, -3 * random.nextDouble());
    }

    /// Omits ever smaller ranges of steps, while the rest still reaches the target.
    private List<Edge> shorten(List<Edge> found) {
        var path = found;
        long lastStep = stepCount + MAX_STEPS_TO_SHORTEN;
        for (int size = Math.max(1, path.size() / 4); size > 0; size /= 2) {
            for (int from = path.size() - size;
                    from >= 0;
                    from = Math.min(from, path.size()) - size) {
                if (stepCount > lastStep || budget.interruption().isPresent()) {
                    return path;
                }
                path = without(path, from, from + size).orElse(path);
            }
        }
        return path;
    }

    /// Replays a path without a range of steps, and without the later ones that need them.
    private Optional<List<Edge>> without(List<Edge> path, int from, int to) {
        var shorter = new ArrayList<>(path.subList(0, from));
        for (var planned : path.subList(to, path.size())) {
            var node = nodeAfter(shorter, shorter.size());
            var edge =
                    graph.edgesFrom(node).stream()
                            .filter(it ->
                                    it.step().equals(planned.step()) && graph.isMove(node, it))
                            .findFirst();
            stepCount++;
            edge.ifPresent(shorter::add);
            if (edge.isPresent() && graph.reachesTarget(node, edge.get().target())) {
                return Optional.of(shorter);
            }
        }
        return Optional.empty();
    }

    private Node nodeAfter(List<Edge> path, int length) {
        return length == 0 ? start : path.get(length - 1).target();
    }
}

package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY_SET;
import static dev.ironwright.explorer.symbolic.NodeTable.TERMINAL_NODE;
import static dev.ironwright.explorer.symbolic.NodeTable.child;
import static dev.ironwright.explorer.symbolic.NodeTable.label;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.search.ClaimQuery.Input;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Projects sets of states or transitions onto the inputs of claims.
///
/// A projected set is a diagram with only the levels that are read, whose labels are
/// [views][LevelProjection]. Claims with the same inputs share all results.
final class ClaimProjections {
    private final Tables transitionTables;
    private final DiagramLevels levels;
    private final DecisionDiagrams diagrams;
    private final DecisionDiagrams.OperationCache projectionCache;
    private final Map<LevelProjectionKey, LevelProjection> levelProjections = new HashMap<>();
    private final Map<List<LevelProjection>, Projection> projections = new HashMap<>();

    /// The views of the levels that are read, as a linked list from the top down.
    record Projection(int id, LevelProjection levelProjection, @Nullable Projection lowerLevels) {}

    private record LevelProjectionKey(int level, Set<Input> claimInputs) {}

    ClaimProjections(Tables transitionTables, TransitionRelation relation) {
        this.transitionTables = transitionTables;
        levels = relation.levels;
        diagrams = relation.diagrams;
        projectionCache = diagrams.newCache();
    }

    /// Returns the projection onto some inputs, or null if they read no level.
    @Nullable Projection projectionOnto(List<Input> claimInputs) {
        var levelsSoFar = new ArrayList<LevelProjection>();
        Projection projection = null;
        for (int levelIndex = levels.size() - 1; levelIndex >= 0; levelIndex--) {
            int level = levelIndex;
            var levelInputs =
                    claimInputs.stream()
                            .filter(input -> readsLevel(input, level))
                            .distinct()
                            .toList();
            if (!levelInputs.isEmpty()) {
                var levelProjection =
                        levelProjections.computeIfAbsent(
                                new LevelProjectionKey(level, Set.copyOf(levelInputs)),
                                _ ->
                                        new LevelProjection(
                                                transitionTables, levels.get(level), levelInputs));
                levelsSoFar.add(levelProjection);
                var newProjection = new Projection(projections.size(), levelProjection, projection);
                projection =
                        projections.computeIfAbsent(List.copyOf(levelsSoFar), _ -> newProjection);
            }
        }
        return projection;
    }

    private boolean readsLevel(Input input, int level) {
        return switch (input) {
            case Input.SlotValue valueInput -> levels.levelOfSlot(valueInput.slot()) == level;
            case Input.SlotUnchanged(int slot) -> levels.levelOfSlot(slot) == level;
            case Input.EachPacket packetInput ->
                    levels.levelOfSlot(packetInput.senderIndex()) == level;
            case Input.AllPackets _ -> level < transitionTables.hosts();
        };
    }

    int project(@Nullable Projection projection, int rootNode) {
        int readLevelCount = 0;
        for (var remainingProjection = projection;
                remainingProjection != null;
                remainingProjection = remainingProjection.lowerLevels) {
            if (remainingProjection.levelProjection.hasNoViews()) {
                return EMPTY_SET;
            }
            readLevelCount = remainingProjection.levelProjection.levelIndex() + 1;
        }
        return rootNode == EMPTY_SET
                ? EMPTY_SET
                : project(projection, diagrams.prefixes(rootNode, readLevelCount), 0);
    }

    private int project(@Nullable Projection projection, int rootNode, int level) {
        if (projection == null) {
            return TERMINAL_NODE;
        }
        var levelProjection = projection.levelProjection;
        int node = diagrams.suffixes(rootNode, levelProjection.levelIndex() - level);
        int cachedResult = projectionCache.get(projection.id, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var nodeBuilder = diagrams.builder();
        int child = EMPTY_SET;
        int projectedChild = EMPTY_SET;
        for (long edge : diagrams.edges(node)) {
            var viewIds = levelProjection.viewIdsOf(label(edge));
            if (viewIds.length > 0 && child(edge) != child) {
                child = child(edge);
                projectedChild =
                        project(projection.lowerLevels, child, levelProjection.levelIndex() + 1);
            }
            for (int viewId : viewIds) {
                nodeBuilder.addEdge(viewId, projectedChild);
            }
        }
        return projectionCache.put(projection.id, node, nodeBuilder.build());
    }

    /// Returns the tuples of a set whose projections include one of the wanted tuples.
    int selectMatching(@Nullable Projection projection, int rootNode, int wantedTuples) {
        int presentTuples =
                wantedTuples == EMPTY_SET
                        ? EMPTY_SET
                        : diagrams.intersection(project(projection, rootNode), wantedTuples);
        return selectMatching(projection, rootNode, 0, presentTuples, new PairMap());
    }

    /// Writes one element of a set whose projections include a tuple to the given vectors.
    void loadExample(
            @Nullable Projection projection, int set, int[] tuple, int[] before, int[] state) {
        int node = selectMatching(projection, set, diagrams.setOf(List.of(tuple)));
        for (int index = 0; node != TERMINAL_NODE; index++) {
            long edge = diagrams.edges(node)[0];
            var level = levels.get(index);
            level.writeToState(level.sourceOf(label(edge)), before);
            level.writeToState(level.targetOf(label(edge)), state);
            node = child(edge);
        }
    }

    private int selectMatching(
            @Nullable Projection projection,
            int node,
            int level,
            int wantedTuples,
            PairMap selectionCache) {
        if (wantedTuples == EMPTY_SET || projection == null) {
            return wantedTuples == EMPTY_SET ? EMPTY_SET : node;
        }
        int cachedResult = selectionCache.get(wantedTuples, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var nodeBuilder = diagrams.builder();
        boolean readsLevel = projection.levelProjection.levelIndex() == level;
        for (long edge : diagrams.edges(node)) {
            int wantedBelow = readsLevel ? EMPTY_SET : wantedTuples;
            if (readsLevel) {
                for (int viewId : projection.levelProjection.viewIdsOf(label(edge))) {
                    wantedBelow =
                            diagrams.union(wantedBelow, diagrams.followEdge(wantedTuples, viewId));
                }
            }
            var lowerProjection = readsLevel ? projection.lowerLevels : projection;
            nodeBuilder.addEdge(
                    label(edge),
                    selectMatching(
                            lowerProjection, child(edge), level + 1, wantedBelow, selectionCache));
        }
        int selectedNode = nodeBuilder.build();
        selectionCache.put(wantedTuples, node, selectedNode);
        return selectedNode;
    }
}

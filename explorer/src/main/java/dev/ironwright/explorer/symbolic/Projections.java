package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY;
import static dev.ironwright.explorer.symbolic.NodeTable.END;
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
/// [views][LevelView]. Claims with the same inputs share all results.
final class Projections {
    private final Tables tables;
    private final Levels levels;
    private final Diagrams diagrams;
    private final Diagrams.Cache projectionCache;
    private final Map<ViewKey, LevelView> views = new HashMap<>();
    private final Map<List<LevelView>, Projection> projections = new HashMap<>();

    /// The views of the levels that are read, as a linked list from the top down.
    record Projection(int id, LevelView view, @Nullable Projection rest) {}

    private record ViewKey(int level, Set<Input> inputs) {}

    Projections(Tables tables, TransitionRelation relation) {
        this.tables = tables;
        levels = relation.levels;
        diagrams = relation.diagrams;
        projectionCache = diagrams.newCache();
    }

    /// Returns the projection onto some inputs, or null if they read no level.
    @Nullable Projection of(List<Input> inputs) {
        var suffix = new ArrayList<LevelView>();
        Projection result = null;
        for (int index = levels.size() - 1; index >= 0; index--) {
            int level = index;
            var levelInputs =
                    inputs.stream().filter(input -> reads(input, level)).distinct().toList();
            if (!levelInputs.isEmpty()) {
                var view =
                        views.computeIfAbsent(
                                new ViewKey(level, Set.copyOf(levelInputs)),
                                _ -> new LevelView(tables, levels.get(level), levelInputs));
                suffix.add(view);
                var candidate = new Projection(projections.size(), view, result);
                result = projections.computeIfAbsent(List.copyOf(suffix), _ -> candidate);
            }
        }
        return result;
    }

    private boolean reads(Input input, int level) {
        return switch (input) {
            case Input.Value value -> levels.indexOf(value.slot()) == level;
            case Input.Equality(int slot) -> levels.indexOf(slot) == level;
            case Input.EachPacket each -> levels.indexOf(each.sender()) == level;
            case Input.AllPackets _ -> level < tables.hosts();
        };
    }

    int project(@Nullable Projection projection, int set) {
        int levelsRead = 0;
        for (var remainingProjection = projection;
                remainingProjection != null;
                remainingProjection = remainingProjection.rest) {
            if (remainingProjection.view.isEmpty()) {
                return EMPTY;
            }
            levelsRead = remainingProjection.view.level() + 1;
        }
        return set == EMPTY ? EMPTY : project(projection, diagrams.above(set, levelsRead), 0);
    }

    private int project(@Nullable Projection projection, int set, int level) {
        if (projection == null) {
            return END;
        }
        var view = projection.view;
        int node = diagrams.below(set, view.level() - level);
        int cachedResult = projectionCache.get(projection.id, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var result = diagrams.builder();
        int child = EMPTY;
        int rest = EMPTY;
        for (long edge : diagrams.edges(node)) {
            var views = view.of(label(edge));
            if (views.length > 0 && child(edge) != child) {
                child = child(edge);
                rest = project(projection.rest, child, view.level() + 1);
            }
            for (int viewId : views) {
                result.add(viewId, rest);
            }
        }
        return projectionCache.put(projection.id, node, result.build());
    }

    /// Returns the tuples of a set whose projections include one of the wanted tuples.
    int select(@Nullable Projection projection, int set, int wantedTuples) {
        int presentTuples =
                wantedTuples == EMPTY
                        ? EMPTY
                        : diagrams.intersection(project(projection, set), wantedTuples);
        return select(projection, set, 0, presentTuples, new PairMap());
    }

    /// Writes one element of a set whose projections include a tuple to the given vectors.
    void loadExample(
            @Nullable Projection projection, int set, int[] tuple, int[] before, int[] state) {
        int node = select(projection, set, diagrams.setOf(List.of(tuple)));
        for (int index = 0; node != END; index++) {
            long edge = diagrams.edges(node)[0];
            var level = levels.get(index);
            level.load(level.before(label(edge)), before);
            level.load(level.after(label(edge)), state);
            node = child(edge);
        }
    }

    private int select(
            @Nullable Projection projection,
            int node,
            int level,
            int wantedTuples,
            PairMap results) {
        if (wantedTuples == EMPTY || projection == null) {
            return wantedTuples == EMPTY ? EMPTY : node;
        }
        int cachedResult = results.get(wantedTuples, node);
        if (cachedResult != PairMap.ABSENT) {
            return cachedResult;
        }
        var result = diagrams.builder();
        boolean readsLevel = projection.view.level() == level;
        for (long edge : diagrams.edges(node)) {
            int rest = readsLevel ? EMPTY : wantedTuples;
            if (readsLevel) {
                for (int view : projection.view.of(label(edge))) {
                    rest = diagrams.union(rest, diagrams.follow(wantedTuples, view));
                }
            }
            var lowerProjection = readsLevel ? projection.rest : projection;
            result.add(label(edge), select(lowerProjection, child(edge), level + 1, rest, results));
        }
        int selectedNode = result.build();
        results.put(wantedTuples, node, selectedNode);
        return selectedNode;
    }
}

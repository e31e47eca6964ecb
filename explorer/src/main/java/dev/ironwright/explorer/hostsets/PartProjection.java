package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Projects the sets of one part on the inputs that claims read from it. Thread-safe.
final class PartProjection {

    final int part;

    private final Tables tables;
    private final List<ClaimQuery.Input> inputs;
    private final TupleIds tuples = new TupleIds();
    private final Map<LocalSet, Views> viewsBySet = new ConcurrentHashMap<>();
    private final Map<IdVector, Integer> idsByViews = new HashMap<>();

    PartProjection(Tables tables, int part, List<ClaimQuery.Input> inputs) {
        this.tables = tables;
        this.part = part;
        this.inputs = inputs;
    }

    Views viewsOf(LocalSet set, Budget budget) {
        var views = viewsBySet.get(set);
        if (views == null) {
            views = project(set);
            // Only the first of several threads counts, so that the work is reproducible.
            if (viewsBySet.putIfAbsent(set, views) == null) {
                budget.spend(4 + set.size() / 2);
            }
        }
        return views;
    }

    private Views project(LocalSet set) {
        var viewsAndIndexes = new long[set.size()];
        for (int i = 0; i < viewsAndIndexes.length; i++) {
            viewsAndIndexes[i] = (long) viewOf(set.moveAt(i)) << Integer.SIZE | i;
        }
        Arrays.sort(viewsAndIndexes);
        var viewIds = new int[set.size()];
        var examples = new long[set.size()];
        int count = 0;
        for (long viewAndIndex : viewsAndIndexes) {
            int view = (int) (viewAndIndex >>> Integer.SIZE);
            if (count == 0 || viewIds[count - 1] != view) {
                viewIds[count] = view;
                examples[count++] = set.moveAt((int) viewAndIndex);
            }
        }
        viewIds = Arrays.copyOf(viewIds, count);
        return new Views(idOf(new IdVector(viewIds)), viewIds, Arrays.copyOf(examples, count));
    }

    /// No view is 0, so the vector loses none.
    private synchronized int idOf(IdVector viewIds) {
        return idsByViews.computeIfAbsent(viewIds, _ -> idsByViews.size());
    }

    private int viewOf(long move) {
        int view = 0;
        for (var input : inputs) {
            int key = keyOf(tables, input, LocalSet.before(move), LocalSet.after(move));
            view = inputs.size() == 1 ? key + 1 : tuples.extend(view, key);
        }
        return view;
    }

    /// Returns an id for what an input reads of its slot, which has the given ids around a step.
    static int keyOf(Tables tables, ClaimQuery.Input input, int before, int after) {
        return switch (input) {
            case ClaimQuery.Input.SlotValue(int _, boolean isBefore, var keyOf) ->
                    keyOf.applyAsInt(isBefore ? before : after);
            case ClaimQuery.Input.SlotUnchanged(int slot) ->
                    before == after || tables.value(slot, before).equals(tables.value(slot, after))
                            ? 1
                            : 0;
            case ClaimQuery.Input.AllPackets _, ClaimQuery.Input.EachPacket _ ->
                    throw new IllegalArgumentException("packets have no single slot");
        };
    }
}

package dev.ironwright.explorer.internal.simulation;

import dev.ironwright.explorer.ids.LongIndex;
import dev.ironwright.explorer.ids.StableHash;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/// Counts the walks that visit each [situation][Situations], and keeps a shortest execution to it,
/// so that walks can restart from rare situations.
///
/// Each level has its own counts, and a situation is preferred at the lowest level that has it. Both
/// rules favour states that have views left.
final class SituationArchive {

    /// The kind of all situations that compare two entities.
    static final int RELATION = -1;

    /// The kinds of the situations that include the types of messages sent by one host, or by all.
    static final int HOST_HISTORY = -2;

    static final int HISTORY = -3;

    private static final int RESTARTS_PER_HISTORY = 5;
    private static final int PROJECTION_SAMPLE = 16;
    private static final int[] RELATION_SAMPLES = {4, 8, 16, 32, 64, 128, 256};

    /// The weight of a visit to a situation that also occurs at a lower level.
    private static final int LATE_VISIT_WEIGHT = 30;

    /// A situation at one level.
    private static final class Entry {
        final int level;
        WalkNode node;
        @Nullable Entry higher;
        int visitWeight = 1;
        int length = Integer.MAX_VALUE;
        int visits;
        int lastWalk = -1;

        Entry(int level, WalkNode node) {
            this.level = level;
            this.node = node;
        }
    }

    /// A list of entries for each pair of a kind and a level.
    private static final class Groups {
        final LongIndex numbers = new LongIndex();
        final List<List<Entry>> lists = new ArrayList<>();

        List<Entry> listOf(int kind, int level) {
            return listAt(lists, numbers.add(StableHash.sequence(kind, level)));
        }

        List<Entry> randomList(SplittableRandom random) {
            return lists.get(random.nextInt(lists.size()));
        }
    }

    private final SplittableRandom random;
    private final LongConsumer onNewSituation;
    private final LongIndex situations = new LongIndex();

    /// The entry with the lowest level of each situation. It starts a list of the others.
    private final List<Entry> lowestEntries = new ArrayList<>();

    private final Groups projections = new Groups();
    private final Groups histories = new Groups();

    private final List<List<Entry>> relationsByLevel = new ArrayList<>();
    private int size;
    private int walk;

    SituationArchive(SplittableRandom random, LongConsumer onNewSituation) {
        this.random = random;
        this.onNewSituation = onNewSituation;
    }

    int size() {
        return size;
    }

    /// Records that the current walk has reached a situation.
    ///
    /// @param kind the index of a projection, or one of the constants
    void visit(long situation, int kind, int level, WalkNode node) {
        int number = situations.add(situation);
        var entry = number < lowestEntries.size() ? lowestEntries.get(number) : null;
        while (entry != null && entry.level != level) {
            entry = entry.higher;
        }
        if (entry == null) {
            entry = new Entry(level, node);
            link(number, entry);
            groupOf(kind, level).add(entry);
            size++;
            onNewSituation.accept(StableHash.sequence(situation, level));
        }
        if (node.length() <= entry.length) {
            entry.length = node.length();
            entry.node = node;
        }
        if (entry.lastWalk != walk) {
            entry.lastWalk = walk;
            entry.visits++;
        }
    }

    private void link(int number, Entry entry) {
        if (number == lowestEntries.size()) {
            lowestEntries.add(entry);
            return;
        }
        var lowest = lowestEntries.get(number);
        if (entry.level < lowest.level) {
            lowest.visitWeight = LATE_VISIT_WEIGHT;
            entry.higher = lowest;
            lowestEntries.set(number, entry);
        } else {
            entry.visitWeight = LATE_VISIT_WEIGHT;
            entry.higher = lowest.higher;
            lowest.higher = entry;
        }
    }

    private List<Entry> groupOf(int kind, int level) {
        return switch (kind) {
            case RELATION -> listAt(relationsByLevel, level);
            case HOST_HISTORY, HISTORY -> histories.listOf(kind, level);
            default -> projections.listOf(kind, level);
        };
    }

    private static List<Entry> listAt(List<List<Entry>> lists, int index) {
        while (lists.size() <= index) {
            lists.add(new ArrayList<>());
        }
        return lists.get(index);
    }

    /// Starts another walk, and returns its first state.
    WalkNode startWalk() {
        assert !projections.lists.isEmpty() : "no state has been visited";
        walk++;
        if (!histories.lists.isEmpty() && random.nextInt(RESTARTS_PER_HISTORY) == 0) {
            return rarestOf(histories.randomList(random), 2 * PROJECTION_SAMPLE);
        }
        if (relationsByLevel.isEmpty() || random.nextBoolean()) {
            return rarestOf(projections.randomList(random), PROJECTION_SAMPLE);
        }
        List<Entry> relations;
        do {
            int levels = relationsByLevel.size();
            int firstDraw = random.nextInt(levels);
            relations = relationsByLevel.get(Math.max(firstDraw, random.nextInt(levels)));
        } while (relations.isEmpty());
        return rarestOf(relations, RELATION_SAMPLES[random.nextInt(RELATION_SAMPLES.length)]);
    }

    private WalkNode rarestOf(List<Entry> group, int sampleSize) {
        var rarest = group.get(random.nextInt(group.size()));
        for (int i = 1; i < sampleSize; i++) {
            var entry = group.get(random.nextInt(group.size()));
            if (entry.visits * entry.visitWeight < rarest.visits * rarest.visitWeight) {
                rarest = entry;
            }
        }
        return rarest.node;
    }
}

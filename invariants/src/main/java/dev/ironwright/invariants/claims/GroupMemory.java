package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// What a [ClaimGroup] remembers its verdicts by: whole views at first, and what its claims read of them when
/// verdicts become many.
///
/// States are known to be right by what was asked about them. So when it is found out what is read, all
/// that was asked before is read again.
final class GroupMemory {

    /// So many questions tell whether reading helps.
    private static final int TRIAL = 1 << 11;

    /// Where verdicts are looked up so many times as often as asked for, they are remembered well.
    private static final int OFTEN = 64;

    /// When there are more verdicts, all are forgotten: what is met again is soon known again.
    private static final int MOST = 1 << 20;

    /// States of more ids are too many to keep until it is known what claims read.
    private static final int WIDE = 1 << 12;

    private final Tables tables;
    private final List<ObservedPart> places;
    private final GroupTuples tuples;
    private final Places source;
    private final List<Asked> asked = new ArrayList<>();
    private @Nullable GroupReading reading;
    private boolean unreadable;
    private final boolean aboutSteps;
    private volatile boolean counting;
    private int askedNow;
    private int lookedUpNow;
    private volatile GroupVerdicts verdicts;

    /// An element of a place, in a step.
    @SuppressWarnings("ArrayRecordComponent")
    private record Asked(int place, int element, int[] before, int[] state, boolean right) {}

    /// @param places those of the group, and then that of the candidates for a witness
    /// @param source where the places are from
    GroupMemory(Tables tables, List<ObservedPart> places, GroupTuples tuples, Places source) {
        this.tables = tables;
        this.places = places;
        this.tuples = tuples;
        this.source = source;
        aboutSteps = places.stream().anyMatch(ChangedPlace.class::isInstance);
        unreadable =
                tables.width() > WIDE || places.stream().mapToInt(GroupMemory::values).sum() < 2;
        verdicts = byViews();
    }

    private static int values(ObservedPart part) {
        return Math.max(1, part.madeOf().size());
    }

    private GroupVerdicts byViews() {
        return new GroupVerdicts(
                tables, places.stream().<ClaimView>map(ClaimView.Everything::new).toList());
    }

    GroupVerdicts verdicts() {
        return verdicts;
    }

    /// True when verdicts are remembered by what claims read.
    boolean isByParts() {
        return reading != null;
    }

    /// Told that a verdict was looked up, by anyone at any time: it need not be counted exactly.
    void lookedUp() {
        if (counting) {
            lookedUpNow++;
        }
    }

    private void count() {
        askedNow = 0;
        lookedUpNow = 0;
        counting = true;
    }

    /// Told that it was asked whether every tuple is right that mentions an element of a place. Callers
    /// hold the lock of the tables.
    void asked(int place, int element, int[] before, int[] state, boolean right) {
        askedNow++;
        if (reading != null) {
            look(reading);
        } else if (!unreadable) {
            var now = state.clone();
            asked.add(new Asked(place, element, aboutSteps ? before.clone() : now, now, right));
            if (asked.size() == source.many() / 2) {
                count();
            } else if (asked.size() >= source.many()) {
                readIfItMayHelp();
            }
        }
        if (verdicts.size() >= tables.optimizations().threshold(MOST, 32)) {
            verdicts = new GroupVerdicts(tables, verdicts.sights());
        }
    }

    /// Interchangeable hosts are compared by all tuples that are asked about: then all must be.
    private void readIfItMayHelp() {
        counting = false;
        unreadable =
                tuples.areWatched()
                        || lookedUpNow > OFTEN * askedNow
                                && tables.optimizations() != Optimizations.EAGER;
        if (!unreadable) {
            var reader = new GroupReading(tables, source.readClaims(), places);
            for (var it : asked) {
                boolean right = tuples.readAgain(reader, it.place, it.element, it.before, it.state);
                reader.expect(right == it.right);
            }
            reading = reader;
            if (reader.isPossible()) {
                remember(new GroupVerdicts(tables, reader.sights()));
            }
            count();
            look(reader);
        }
        asked.clear();
    }

    /// Verdicts that hang on less than was read are forgotten, and reading ends where it does not help.
    private void look(GroupReading now) {
        if (counting && askedNow == tables.optimizations().threshold(TRIAL, 64)) {
            counting = false;
            unreadable = lookedUpNow < OFTEN / 2 * askedNow;
        }
        if (unreadable || !now.isPossible()) {
            unreadable = true;
            counting = false;
            reading = null;
            tuples.stopTelling();
            remember(byViews());
        } else if (!now.isSeen(verdicts.sights())) {
            remember(new GroupVerdicts(tables, now.sights()));
        }
    }

    private void remember(GroupVerdicts next) {
        verdicts = next;
        source.seeOtherwise();
    }
}

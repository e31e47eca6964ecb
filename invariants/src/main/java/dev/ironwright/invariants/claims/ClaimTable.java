package dev.ironwright.invariants.claims;

import com.google.common.collect.ObjectArrays;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.model.ClaimType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The verdicts of a claim, or of several together, by the views of the places that they are about.
///
/// Tuples are grouped by the set of places they are about (see [ClaimGroup]); after a step only the groups
/// that mention a slot which changed are looked up.
final class ClaimTable {

    private final Tables tables;
    private final List<Part> parts;
    private final ClaimGrouping grouping;
    private final Map<ObservedPart, Touch> touches = new LinkedHashMap<>();
    private final Places places;
    private volatile Index index =
            new Index(-1, new ClaimGroup[0], new Touch[0][], new HostGroups[0]);

    /// The groups there are while so many kinds of packets were sent.
    ///
    /// @param bySlot where each slot is looked at
    /// @param byHost the groups that look at each host
    @SuppressWarnings("ArrayRecordComponent")
    private record Index(int kinds, ClaimGroup[] all, Touch[][] bySlot, HostGroups[] byHost) {}

    /// A place, and the groups that may change their verdict when its view does.
    private static final class Touch {
        private final ObservedPart place;
        private volatile ClaimGroup[] groups = new ClaimGroup[0];

        Touch(ObservedPart place) {
            this.place = place;
        }

        void add(List<ClaimGroup> more) {
            groups = together(groups, more);
        }

        /// True when every tuple is right after this slot has changed, and was before.
        boolean right(int slot, int[] before, int[] state) {
            if (place.keeps(slot, before, state)) {
                return true;
            }
            for (var group : groups) {
                if (!group.right(before, state)) {
                    return false;
                }
            }
            return true;
        }

        /// The same where the groups were asked about the state before.
        boolean stillRight(int slot, int[] before, int[] state) {
            if (place.keeps(slot, before, state)) {
                return true;
            }
            for (var group : groups) {
                if (group.sees(slot, before, state) && !group.stillRight(before, state)) {
                    return false;
                }
            }
            return true;
        }
    }

    /// A claim.
    record Part(ClaimType type, ClaimEvaluator question, Optional<ObservedPart> candidates) {}

    ClaimTable(Tables tables, Places places, ClaimType type) {
        this(
                tables,
                places,
                List.of(
                        new Part(
                                type,
                                new ClaimEvaluator(tables, type),
                                type.witness().map(places::candidates))));
    }

    private ClaimTable(Tables tables, Places places, List<Part> parts) {
        this.tables = tables;
        this.parts = parts;
        this.places = places;
        grouping = new ClaimGrouping(tables, places, parts);
    }

    /// All these claims as one, which is right when each of them is: it takes fewer questions.
    static ClaimTable together(Tables tables, Places places, List<ClaimTable> claims) {
        return new ClaimTable(
                tables, places, claims.stream().flatMap(each -> each.parts.stream()).toList());
    }

    /// The claim; the first of several.
    ClaimType type() {
        return parts.getFirst().type;
    }

    /// The groups of tuples, so far.
    List<ClaimGroup> groups() {
        return List.of(index().all);
    }

    /// What asks about each claim.
    Stream<ClaimEvaluator> questions() {
        return parts.stream().map(Part::question);
    }

    /// How many tuples were asked about.
    long tuples() {
        return parts.stream().mapToLong(part -> part.question.asked()).sum();
    }

    /// True when some tuple did not satisfy the claim, whatever it answers now.
    boolean failed() {
        return parts.stream().anyMatch(part -> part.question.failed());
    }

    /// True when every tuple satisfies the claim.
    ///
    /// @param state reached from one in which every tuple does
    boolean holds(Arrival state) {
        var before = state.before();
        if (before == null || !tables.optimizations().enabled()) {
            return allHold(state.state(), state.state());
        }
        var current = index();
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            for (var touch : current.bySlot[slot]) {
                if (!touch.right(slot, before, state.state())) {
                    return false;
                }
            }
        }
        return true;
    }

    /// As [#holds], within so much time.
    ///
    /// @throws SlowClaimException when it takes longer
    boolean holds(Arrival state, Duration most) {
        long end = System.nanoTime() + most.toNanos();
        questions().forEach(each -> each.endBy(end));
        try {
            return holds(state);
        } finally {
            questions().forEach(each -> each.endBy(null));
        }
    }

    /// As [#holds], of a state that was reached from one that this was asked about itself: what claims see
    /// no difference in is not looked up again.
    boolean stillHolds(Arrival state, int[] before) {
        var current = index();
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            boolean right =
                    slot < current.byHost.length
                            ? current.byHost[slot].stillRight(state, before)
                            : stillRight(current.bySlot[slot], slot, before, state.state());
            if (!right) {
                return false;
            }
        }
        return true;
    }

    private static boolean stillRight(Touch[] touches, int slot, int[] before, int[] state) {
        for (var touch : touches) {
            if (!touch.stillRight(slot, before, state)) {
                return false;
            }
        }
        return true;
    }

    /// True when every tuple of this step satisfies the claim.
    boolean allHold(int[] before, int[] state) {
        for (var group : index().all) {
            if (!group.allRight(before, state)) {
                return false;
            }
        }
        return true;
    }

    /// True when it is known that every tuple satisfies the claim of a step that changes nothing.
    boolean knownRight(int[] state) {
        for (var group : index().all) {
            if (!group.knownRight(state)) {
                return false;
            }
        }
        return true;
    }

    /// True when some tuple meets the goal.
    ///
    /// @param state reached from one in which none does
    boolean met(Arrival state) {
        return !holds(state);
    }

    /// A tuple of this step that does not satisfy the claim: the first by its text, which unlike
    /// ids does not depend on the order in which values were met.
    Optional<Claim> failure(int[] before, int[] state) {
        return failures(before, state).stream().map(FalseTuple::claim).findFirst();
    }

    /// Every tuple of this step that does not satisfy the claim, by their text.
    List<FalseTuple> failures(int[] before, int[] state) {
        var all = new LinkedHashMap<Claim, FalseTuple>();
        for (var group : index().all) {
            if (!group.allRight(before, state)) {
                group.failures(before, state, each -> all.putIfAbsent(each.claim(), each));
            }
        }
        return all.values().stream()
                .sorted(Comparator.comparing(each -> each.claim().toString()))
                .toList();
    }

    /// Asks about every tuple, as if nothing were remembered.
    ///
    /// @return true when every one satisfies the claim
    boolean askAll(int[] state) {
        var failing = new ArrayList<FalseTuple>();
        for (var group : index().all) {
            group.failures(state, state, failing::add);
        }
        return failing.isEmpty();
    }

    /// What a method of one of the claim's tuples answers.
    <T> T answer(Claim tuple, String method, Supplier<T> code) {
        return parts.getFirst().question.answer(tuple, method, code);
    }

    /// How often each premise was true, of a claim that says "if this, then that".
    Map<String, Long> premises() {
        return parts.getFirst().question.premises();
    }

    private Index index() {
        var current = index;
        return current.kinds == tables.kinds() ? current : rebuild();
    }

    private Index rebuild() {
        synchronized (tables) {
            int kinds = tables.kinds();
            if (index.kinds == kinds) {
                return index;
            }
            var more = grouping.more();
            var looked = new LinkedHashMap<ObservedPart, List<ClaimGroup>>();
            for (var group : more) {
                group.looksAt()
                        .forEach(p -> looked.computeIfAbsent(p, _ -> new ArrayList<>()).add(group));
            }
            var fresh = new ArrayList<Touch>();
            looked.forEach((place, there) -> {
                var known = touches.get(place);
                if (known == null) {
                    known = new Touch(place);
                    touches.put(place, known);
                    fresh.add(known);
                }
                known.add(there);
            });
            var bySlot = bySlot(fresh);
            index = new Index(kinds, together(index.all, more), bySlot, byHost(bySlot));
            return index;
        }
    }

    private HostGroups[] byHost(Touch[][] bySlot) {
        return IntStream.range(0, tables.hosts())
                .mapToObj(host -> {
                    var groups =
                            Stream.of(bySlot[host])
                                    .flatMap(touch -> Stream.of(touch.groups))
                                    .distinct()
                                    .toArray(ClaimGroup[]::new);
                    return new HostGroups(tables, places, host, groups);
                })
                .toArray(HostGroups[]::new);
    }

    private static ClaimGroup[] together(ClaimGroup[] all, List<ClaimGroup> more) {
        return more.isEmpty()
                ? all
                : ObjectArrays.concat(all, more.toArray(ClaimGroup[]::new), ClaimGroup.class);
    }

    /// Where each slot is looked at: a new one perhaps by all, the others by what is new besides.
    private Touch[][] bySlot(List<Touch> fresh) {
        int known = index.bySlot.length;
        var bySlot = Arrays.copyOf(index.bySlot, tables.slots());
        for (int slot = 0; slot < bySlot.length; slot++) {
            int changed = slot;
            var more =
                    (slot < known ? fresh : touches.values())
                            .stream().filter(touch -> touch.place.reads(changed)).toList();
            if (slot >= known) {
                bySlot[slot] = more.toArray(Touch[]::new);
            } else if (!more.isEmpty()) {
                bySlot[slot] =
                        ObjectArrays.concat(bySlot[slot], more.toArray(Touch[]::new), Touch.class);
            }
        }
        return bySlot;
    }
}

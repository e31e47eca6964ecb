package dev.ironwright.invariants.claims;

import com.google.common.collect.ObjectArrays;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.model.ClaimType;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks one claim, or a conjunction of claims, incrementally and with cached results.
///
/// The work is split into [ClaimGroup]s, indexed by the slots of the state vector that they
/// read. After a step, only the groups that read a changed slot are checked.
final class ClaimTable {

    private final Tables tables;
    private final List<Part> parts;
    private final ClaimGrouping grouping;
    private final List<ClaimTuples> tuples;
    private final List<PacketClaim> overPackets = new ArrayList<>();
    private final Map<ObservedPart, Dependents> dependentsOfParts = new LinkedHashMap<>();
    private final ObservedParts places;
    private volatile Index index =
            new Index(-1, new ClaimGroup[0], new Dependents[0][], new HostGroups[0], null);

    /// An index from state-vector slots to claim groups. It is rebuilt when a channel first
    /// carries a new message type.
    ///
    /// @param bySlot the groups that read each slot
    /// @param byHost the groups that read each host
    /// @param packets the checks for the claims that are not in groups, if there are any
    @SuppressWarnings("ArrayRecordComponent")
    private record Index(
            int kinds,
            ClaimGroup[] all,
            Dependents[][] bySlot,
            HostGroups[] byHost,
            @Nullable PacketChecks packets) {}

    /// A part of the state, and the claim groups to check when it changes.
    private static final class Dependents {
        private final ObservedPart place;
        private volatile ClaimGroup[] groups = new ClaimGroup[0];

        Dependents(ObservedPart place) {
            this.place = place;
        }

        void add(List<ClaimGroup> more) {
            groups = together(groups, more);
        }

        /// Checks the groups after a change to this slot, given that they held before it.
        boolean holds(int slot, int[] before, int[] state) {
            if (place.keeps(slot, before, state)) {
                return true;
            }
            for (var group : groups) {
                if (!group.holds(before, state)) {
                    return false;
                }
            }
            return true;
        }

        /// Also skips changes to unread fields, which requires that the groups have checked
        /// `before`.
        boolean stillHolds(int slot, int[] before, int[] state) {
            if (place.keeps(slot, before, state)) {
                return true;
            }
            for (var group : groups) {
                if (group.isAffectedBy(slot, before, state) && !group.stillHolds(before, state)) {
                    return false;
                }
            }
            return true;
        }
    }

    /// A claim with its evaluator and the source of its witness candidates.
    record Part(ClaimType type, ClaimEvaluator evaluator, Optional<ObservedPart> candidates) {}

    ClaimTable(Tables tables, ObservedParts places, ClaimType type) {
        this(
                tables,
                places,
                List.of(
                        new Part(
                                type,
                                new ClaimEvaluator(tables, type),
                                type.witness().map(places::candidates))));
    }

    private ClaimTable(Tables tables, ObservedParts places, List<Part> parts) {
        this.tables = tables;
        this.parts = parts;
        this.places = places;
        tuples = parts.stream().map(part -> new ClaimTuples(tables, places, part)).toList();
        var grouped = new ArrayList<Part>();
        for (var part : parts) {
            PacketClaim.of(part.evaluator)
                    .filter(_ -> places.settings().uses(ClaimCache.PACKET_MASKS))
                    .ifPresentOrElse(overPackets::add, () -> grouped.add(part));
        }
        grouping = new ClaimGrouping(tables, places, grouped);
    }

    /// Returns a table for the conjunction of the claims, which needs fewer lookups.
    static ClaimTable together(Tables tables, ObservedParts places, List<ClaimTable> claims) {
        return new ClaimTable(
                tables, places, claims.stream().flatMap(each -> each.parts.stream()).toList());
    }

    /// Returns the first claim of this table.
    ClaimType type() {
        return parts.getFirst().type;
    }

    /// Returns the first claim of this table with its evaluator.
    Part part() {
        return parts.getFirst();
    }

    /// Returns the groups created so far.
    List<ClaimGroup> groups() {
        return List.of(index().all);
    }

    Stream<ClaimEvaluator> evaluators() {
        return parts.stream().map(Part::evaluator);
    }

    /// Returns the number of tuples evaluated.
    long tuples() {
        return parts.stream().mapToLong(part -> part.evaluator.evaluations()).sum();
    }

    /// Returns true if any evaluation so far has failed.
    boolean failed() {
        return parts.stream().anyMatch(part -> part.evaluator.failed());
    }

    /// Returns true if the claim holds in a state, given that it held in the predecessor.
    boolean holds(Arrival state) {
        var before = state.before();
        if (before == null || !tables.optimizations().enabled()) {
            return allHold(state.state(), state.state());
        }
        var current = index();
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            for (var dependents : current.bySlot[slot]) {
                if (!dependents.holds(slot, before, state.state())) {
                    return false;
                }
            }
        }
        return current.packets == null || current.packets.stillHold(state, before);
    }

    /// Checks the claim with a time limit.
    ///
    /// @throws SlowClaimException if the limit is exceeded
    boolean holds(Arrival state, Duration most) {
        long end = System.nanoTime() + most.toNanos();
        evaluators().forEach(each -> each.setDeadline(end));
        try {
            return holds(state);
        } finally {
            evaluators().forEach(each -> each.setDeadline(null));
        }
    }

    /// A faster [#holds] that skips changes to fields that no claim reads. Requires that this
    /// table has checked `before`.
    boolean stillHolds(Arrival state, int[] before) {
        var current = index();
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            boolean holds =
                    slot < current.byHost.length
                            ? current.byHost[slot].stillHolds(state, before)
                            : stillHolds(current.bySlot[slot], slot, before, state.state());
            if (!holds) {
                return false;
            }
        }
        return current.packets == null || current.packets.stillHold(state, before);
    }

    private static boolean stillHolds(
            Dependents[] dependentsOfParts, int slot, int[] before, int[] state) {
        for (var dependents : dependentsOfParts) {
            if (!dependents.stillHolds(slot, before, state)) {
                return false;
            }
        }
        return true;
    }

    /// Checks all tuples of a step, assuming nothing about earlier states.
    boolean allHold(int[] before, int[] state) {
        var current = index();
        for (var group : current.all) {
            if (!group.allHold(before, state)) {
                return false;
            }
        }
        return current.packets == null || current.packets.allHold(Arrival.at(state));
    }

    /// Returns true if the cache shows that the claim holds for a stuttering step.
    boolean holdsWhenStuttering(int[] state) {
        for (var group : index().all) {
            if (!group.holdsWhenStuttering(state)) {
                return false;
            }
        }
        return true;
    }

    /// Returns true if a state satisfies the goal, given that its predecessor did not.
    boolean met(Arrival state) {
        return !holds(state);
    }

    /// Returns the first failing tuple by printed form, which is independent of search order.
    Optional<Claim> failure(int[] before, int[] state) {
        return failures(before, state).stream().map(FalseTuple::claim).findFirst();
    }

    /// Returns all failing tuples, sorted by printed form.
    List<FalseTuple> failures(int[] before, int[] state) {
        var all = new LinkedHashMap<Claim, FalseTuple>();
        Consumer<FalseTuple> into = each -> all.putIfAbsent(each.claim(), each);
        var current = index();
        for (var group : current.all) {
            if (!group.allHold(before, state)) {
                group.failures(before, state, into);
            }
        }
        if (current.packets != null && !current.packets.allHold(Arrival.at(state))) {
            tuples.forEach(each -> each.failures(before, state, into));
        }
        return all.values().stream()
                .sorted(Comparator.comparing(each -> each.claim().toString()))
                .toList();
    }

    /// Evaluates every tuple, bypassing the cache, and returns true if all hold.
    boolean holdsUncached(int[] state) {
        return tuples.stream().allMatch(each -> each.holds(state, state, tables));
    }

    /// Returns the uncached evaluation of the first claim of this table.
    ClaimTuples uncached() {
        return tuples.getFirst();
    }

    /// Returns true if the first claim needs the id of a channel's content, rather than only a
    /// [dev.ironwright.explorer.rows.PacketSet].
    boolean readsContents() {
        return uncached().readsChannels()
                && (overPackets.isEmpty() || overPackets.getFirst().readsContents());
    }

    /// Runs a method of the claim, converting exceptions into model errors.
    <T> T answer(Claim tuple, String method, Supplier<T> code) {
        return parts.getFirst().evaluator.answer(tuple, method, code);
    }

    /// Returns the number of evaluations in which each named premise was true.
    Map<String, Long> premises() {
        return parts.getFirst().evaluator.premises();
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
            var more = grouping.newGroups();
            var looked = new LinkedHashMap<ObservedPart, List<ClaimGroup>>();
            for (var group : more) {
                group.observedParts()
                        .forEach(p -> looked.computeIfAbsent(p, _ -> new ArrayList<>()).add(group));
            }
            var fresh = new ArrayList<Dependents>();
            looked.forEach((place, there) -> {
                var known = dependentsOfParts.get(place);
                if (known == null) {
                    known = new Dependents(place);
                    dependentsOfParts.put(place, known);
                    fresh.add(known);
                }
                known.add(there);
            });
            var bySlot = bySlot(fresh);
            var packets =
                    index.packets == null && !overPackets.isEmpty()
                            ? new PacketChecks(tables, places, overPackets)
                            : index.packets;
            index = new Index(kinds, together(index.all, more), bySlot, byHost(bySlot), packets);
            return index;
        }
    }

    private HostGroups[] byHost(Dependents[][] bySlot) {
        int hosts = places.settings().uses(ClaimCache.HOST_GROUPS) ? tables.hosts() : 0;
return IntStream.range(0, hosts)
                .mapToObj(host -> {
                    var groups =
                            Stream.of(bySlot[host])
                                    .flatMap(dependents -> Stream.of(dependents.groups))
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

    /// Extends the slot index: new slots are matched with all parts, old slots with new parts.
    private Dependents[][] bySlot(List<Dependents> fresh) {
        int known = index.bySlot.length;
        var bySlot = Arrays.copyOf(index.bySlot, tables.slots());
        for (int slot = 0; slot < bySlot.length; slot++) {
            int changed = slot;
            var more =
                    (slot < known ? fresh : dependentsOfParts.values())
                            .stream()
                                    .filter(dependents -> dependents.place.reads(changed))
                                    .toList();
            if (slot >= known) {
                bySlot[slot] = more.toArray(Dependents[]::new);
            } else if (!more.isEmpty()) {
                bySlot[slot] =
                        ObjectArrays.concat(
                                bySlot[slot], more.toArray(Dependents[]::new), Dependents.class);
            }
        }
        return bySlot;
    }
}

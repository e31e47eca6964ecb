package dev.ironwright.invariants.claims.cache;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.ObservedPart;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A part of the state, and the claim groups to check when it changes.
final class DependentGroups {
    /// With fewer groups, a [PassingInputsCache] saves too few lookups.
    private static final int MIN_GROUPS_TO_CACHE = 4;

    private final ObservedPart observedPart;
    private final int minGroupsToCache;
    private final BooleanSupplier hasAnyFailure;
    private volatile Members members = new Members(new ClaimGroup[0], null, null);

    /// The groups, with a cache for each of the two checks if that is likely to help.
    @SuppressWarnings("ArrayRecordComponent")
    private record Members(
            ClaimGroup[] groups,
            @Nullable Supplier<PassingInputsCache> heldInputs,
            @Nullable Supplier<PassingInputsCache> checkedInputs) {}

    /// @param hasAnyFailure tells whether a claim of the groups has failed in some state
    DependentGroups(
            ObservedPart observedPart,
            Optimizations optimizations,
            CacheSettings settings,
            BooleanSupplier hasAnyFailure) {
        this.observedPart = observedPart;
        this.hasAnyFailure = hasAnyFailure;
        minGroupsToCache =
                settings.usesCache(ClaimCache.PASSING_INPUTS)
                        ? optimizations.threshold(MIN_GROUPS_TO_CACHE, 1)
                        : Integer.MAX_VALUE;
    }

    ObservedPart observedPart() {
        return observedPart;
    }

    ClaimGroup[] groups() {
        return members.groups;
    }

    void addGroups(List<ClaimGroup> addedGroups) {
        var groups =
                Stream.concat(Stream.of(groups()), addedGroups.stream()).toArray(ClaimGroup[]::new);
        members =
                groups.length < minGroupsToCache
                        ? new Members(groups, null, null)
                        : withCachesIfUseful(groups);
    }

    private Members withCachesIfUseful(ClaimGroup[] groups) {
        var uses = Stream.of(groups).flatMap(it -> it.observedParts().stream()).toList();
        var parts = uses.stream().distinct().toArray(ObservedPart[]::new);
        boolean sharesParts = 2 * parts.length <= uses.size() || minGroupsToCache == 1;
        return sharesParts && Stream.of(parts).allMatch(DependentGroups::oftenRepeats)
                ? new Members(
                        groups,
                        Suppliers.memoize(() -> new PassingInputsCache(parts)),
                        Suppliers.memoize(() -> new PassingInputsCache(parts)))
                : new Members(groups, null, null);
    }

    /// Combinations of host states rarely repeat.
    private static boolean oftenRepeats(ObservedPart part) {
        return part.underlyingSlots().isEmpty()
                ? !(part instanceof ObservedPart.AbstractState)
                : part instanceof ObservedPart.GlobalVariables;
    }

    /// Checks the groups after a change to this slot, given that they held before it.
    boolean holdsIfHeldBefore(int slot, int[] before, int[] state) {
        if (observedPart.ignoresChange(slot, before, state)) {
            return true;
        }
        var current = members;
        return current.heldInputs == null
                ? allHold(current.groups, false, before, state)
                : holdWithCache(current.groups, current.heldInputs.get(), false, before, state);
    }

    /// Like [#holdsIfHeldBefore], but also skips changes to fields that no claim reads. Requires
    /// that the groups have themselves checked `before`.
    boolean holdsIfCheckedBefore(int slot, int[] before, int[] state) {
        if (observedPart.ignoresChange(slot, before, state)) {
            return true;
        }
        var current = members;
        if (current.checkedInputs != null) {
            return holdWithCache(current.groups, current.checkedInputs.get(), true, before, state);
        }
        for (var group : current.groups) {
            if (group.isAffectedBy(slot, before, state)
                    && !group.holdsIfCheckedBefore(before, state)) {
                return false;
            }
        }
        return true;
    }

    /// On a miss, also checks the groups that only another slot affects, since the entry covers them.
    private boolean holdWithCache(
            ClaimGroup[] groups,
            PassingInputsCache cache,
            boolean wereChecked,
            int[] before,
            int[] state) {
        var inputs = cache.inputsIn(before, state);
        if (cache.contains(inputs)) {
            return true;
        }
        boolean hold = allHold(groups, wereChecked, before, state);
        // A search that continues past a violation may pass a predecessor that fails.
        if (hold && !hasAnyFailure.getAsBoolean()) {
            cache.add(inputs);
        }
        return hold;
    }

    private static boolean allHold(
            ClaimGroup[] groups, boolean wereChecked, int[] before, int[] state) {
        for (var group : groups) {
            if (!(wereChecked
                    ? group.holdsIfCheckedBefore(before, state)
                    : group.holdsIfHeldBefore(before, state))) {
                return false;
            }
        }
        return true;
    }
}

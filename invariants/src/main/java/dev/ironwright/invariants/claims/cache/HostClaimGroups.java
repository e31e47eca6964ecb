package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks the claims that read one host's state. Most transitions affect few of them, so the
/// affected [ClaimGroup]s are cached for each transition.
final class HostClaimGroups {

    private static final VarHandle INT_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(int[].class);

    /// Up to this many groups are always checked, without filtering.
    private static final int MAX_UNFILTERED_GROUPS = 4;

    private final Tables transitionTables;
    private final CacheContext cacheContext;
    private final int hostIndex;
    private final int maxUnfilteredGroups;
    private final ClaimGroup[] allGroups;

    private volatile GroupsByEvent groupsByEvent;

    /// The groups to check after each transition. Valid until claims read additional fields.
    private static final class GroupsByEvent {
        final int cacheKeyVersion;
        final Map<List<ClaimGroup>, Integer> idsByGroupList = new HashMap<>();
        volatile ClaimGroup[][] groupLists = new ClaimGroup[4][];

        /// For each event, its index in `groupLists` plus 1, or 0 if unknown.
        volatile int[] groupListIdByEvent = new int[64];

        GroupsByEvent(int cacheKeyVersion) {
            this.cacheKeyVersion = cacheKeyVersion;
        }

        ClaimGroup @Nullable [] get(int eventId) {
            var groupListIds = groupListIdByEvent;
            int groupListId =
                    eventId < groupListIds.length
                            ? (int) INT_ARRAY_HANDLE.getAcquire(groupListIds, eventId)
                            : 0;
            return groupListId == 0 ? null : groupLists[groupListId - 1];
        }

        synchronized void put(int eventId, List<ClaimGroup> affectedGroups) {
            assert eventId != Arrival.NO_EVENT : "only an event determines the change of the host";
            int groupListId =
                    idsByGroupList.computeIfAbsent(affectedGroups, _ -> idsByGroupList.size());
            if (groupListId == groupLists.length) {
                groupLists = Arrays.copyOf(groupLists, 2 * groupListId);
            }
            if (groupLists[groupListId] == null) {
                groupLists[groupListId] = affectedGroups.toArray(ClaimGroup[]::new);
            }
            if (eventId >= groupListIdByEvent.length) {
                groupListIdByEvent =
                        Arrays.copyOf(
                                groupListIdByEvent,
                                Math.max(2 * groupListIdByEvent.length, eventId + 1));
            }
            INT_ARRAY_HANDLE.setRelease(groupListIdByEvent, eventId, groupListId + 1);
        }
    }

    HostClaimGroups(
            Tables transitionTables,
            CacheContext cacheContext,
            int hostIndex,
            ClaimGroup[] allGroups) {
        this.transitionTables = transitionTables;
        this.cacheContext = cacheContext;
        this.hostIndex = hostIndex;
        maxUnfilteredGroups = transitionTables.optimizations().threshold(MAX_UNFILTERED_GROUPS, 0);
        this.allGroups = allGroups;
        groupsByEvent = new GroupsByEvent(cacheContext.keyVersion());
    }

    /// Returns true if the claims still hold after the host has changed.
    ///
    /// @param stateBefore a state that these groups have checked
    boolean holdsIncrementally(Arrival step, int[] stateBefore) {
        if (allGroups.length <= maxUnfilteredGroups || step.event() == Arrival.NO_EVENT) {
            return holdsIncrementally(allGroups, step, stateBefore);
        }
        var groupsSnapshot = groupsByEvent;
        var affectedGroups =
                groupsSnapshot.cacheKeyVersion == cacheContext.keyVersion()
                        ? groupsSnapshot.get(step.event())
                        : null;
        return affectedGroups == null
                ? checkAndCacheGroups(step, stateBefore)
                : holdsIncrementally(affectedGroups, step, stateBefore);
    }

    private static boolean holdsIncrementally(
            ClaimGroup[] groups, Arrival step, int[] stateBefore) {
        for (var group : groups) {
            if (!group.holdsIfCheckedBefore(stateBefore, step.state())) {
                return false;
            }
        }
        return true;
    }

    /// Returns true if the groups of claims that a step affects still hold. If so, caches the
    /// list of those groups for later occurrences of the same transition. The list omits
    /// groups that read only the acting host, because the same transition always gives them
    /// the same result.
    private boolean checkAndCacheGroups(Arrival step, int[] stateBefore) {
        // If the keys change meanwhile, the list goes to a snapshot that is no longer used.
        var snapshot = currentSnapshot();
        var affectedGroups = new ArrayList<ClaimGroup>();
        for (var group : allGroups) {
            if (group.isAffectedBy(hostIndex, stateBefore, step.state())) {
                if (!group.holdsIfCheckedBefore(stateBefore, step.state())) {
                    return false;
                }
                if (!group.dependsOnlyOnHost(hostIndex)) {
                    affectedGroups.add(group);
                }
            }
        }
        snapshot.put(step.event(), affectedGroups);
        return true;
    }

    private GroupsByEvent currentSnapshot() {
        synchronized (transitionTables) {
            if (groupsByEvent.cacheKeyVersion != cacheContext.keyVersion()) {
                groupsByEvent = new GroupsByEvent(cacheContext.keyVersion());
            }
            return groupsByEvent;
        }
    }
}

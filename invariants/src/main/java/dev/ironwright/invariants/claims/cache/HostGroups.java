package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Checks the claims that read one host's state. Most transitions affect few of them, so the
/// affected [ClaimGroup]s are cached for each transition.
final class HostGroups {

    private static final VarHandle IDS = MethodHandles.arrayElementVarHandle(int[].class);

    /// Up to this many groups are always checked, without filtering.
    private static final int MAX_UNFILTERED_GROUPS = 4;

    private final Tables tables;
    private final CacheContext context;
    private final int host;
    private final int maxUnfilteredGroups;
    private final ClaimGroup[] allGroups;

    private volatile GroupsByEvent groupsByEvent;

    /// The groups to check after each transition. Valid until claims read additional fields.
    private final class GroupsByEvent {
        final int keyVersion;
        final Map<List<ClaimGroup>, Integer> ids = new HashMap<>();
        volatile ClaimGroup[][] groupLists = new ClaimGroup[4][];

        /// For each event, its index in `groupLists` plus 1, or 0 if unknown.
        volatile int[] byEvent = new int[64];

        GroupsByEvent(int keyVersion) {
            this.keyVersion = keyVersion;
        }

        ClaimGroup @Nullable [] get(int event) {
            var current = byEvent;
            int id = event < current.length ? (int) IDS.getAcquire(current, event) : 0;
            return id == 0 ? null : groupLists[id - 1];
        }

        void put(int event, List<ClaimGroup> selected) {
            assert Thread.holdsLock(tables);
            assert event != Arrival.NO_EVENT : "only an event determines the change of the host";
            int id = ids.computeIfAbsent(selected, _ -> ids.size());
            if (id == groupLists.length) {
                groupLists = Arrays.copyOf(groupLists, 2 * id);
            }
            if (groupLists[id] == null) {
                groupLists[id] = selected.toArray(ClaimGroup[]::new);
            }
            if (event >= byEvent.length) {
                byEvent = Arrays.copyOf(byEvent, Math.max(2 * byEvent.length, event + 1));
            }
            IDS.setRelease(byEvent, event, id + 1);
        }
    }

    HostGroups(Tables tables, CacheContext context, int host, ClaimGroup[] allGroups) {
        this.tables = tables;
        this.context = context;
        this.host = host;
        maxUnfilteredGroups = tables.optimizations().threshold(MAX_UNFILTERED_GROUPS, 0);
        this.allGroups = allGroups;
        groupsByEvent = new GroupsByEvent(context.keyVersion());
    }

    /// Returns true if the claims still hold after the host has changed.
    ///
    /// @param before a state that these groups have checked
    boolean holdsIfCheckedBefore(Arrival step, int[] before) {
        if (allGroups.length <= maxUnfilteredGroups || step.event() == Arrival.NO_EVENT) {
            return holdsIfCheckedBefore(allGroups, step, before);
        }
        var current = groupsByEvent;
        var affected =
                current.keyVersion == context.keyVersion() ? current.get(step.event()) : null;
        return affected == null
                ? checkAndCache(step, before)
                : holdsIfCheckedBefore(affected, step, before);
    }

    private static boolean holdsIfCheckedBefore(ClaimGroup[] groups, Arrival step, int[] before) {
        for (var group : groups) {
            if (!group.holdsIfCheckedBefore(before, step.state())) {
                return false;
            }
        }
        return true;
    }

    /// Checks the claim groups that the step affects, and caches that list for the step's
    /// event. The list omits groups that read only this host, because the event determines
    /// their result.
    private boolean checkAndCache(Arrival step, int[] before) {
        synchronized (tables) {
            if (groupsByEvent.keyVersion != context.keyVersion()) {
                groupsByEvent = new GroupsByEvent(context.keyVersion());
            }
            var current = groupsByEvent;
            var affected =
                    Stream.of(allGroups)
                            .filter(it -> it.isAffectedBy(host, before, step.state()))
                            .toArray(ClaimGroup[]::new);
            boolean holds = holdsIfCheckedBefore(affected, step, before);
            if (holds) {
                current.put(
                        step.event(),
                        Stream.of(affected).filter(it -> !it.dependsOnlyOn(host)).toList());
            }
            return holds;
        }
    }
}

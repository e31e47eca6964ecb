package dev.ironwright.invariants.claims.cache;

import com.google.common.collect.ObjectArrays;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ClaimTuples;
import dev.ironwright.invariants.claims.FalseTuple;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.PreparedClaim;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.invariants.claims.packets.PacketChecks;
import dev.ironwright.invariants.claims.packets.PacketClaim;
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
public final class ClaimTable {

    private final Tables tables;
    private final List<PreparedClaim> claims;
    private final ClaimGrouping grouping;
    private final List<ClaimTuples> uncachedClaims;
    private final List<PacketClaim> packetClaims = new ArrayList<>();
    private final Map<ObservedPart, Dependents> dependentsOfParts = new LinkedHashMap<>();
    private final CacheContext context;
    private final ClaimTableAudit audit;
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
            int channelKinds,
            ClaimGroup[] all,
            Dependents[][] bySlot,
            HostGroups[] byHost,
            @Nullable PacketChecks packets) {}

    /// A part of the state, and the claim groups to check when it changes.
    private static final class Dependents {
        private final ObservedPart part;
        private volatile ClaimGroup[] groups = new ClaimGroup[0];

        Dependents(ObservedPart part) {
            this.part = part;
        }

        void add(List<ClaimGroup> additions) {
            groups = concat(groups, additions);
        }

        /// Checks the groups after a change to this slot, given that they held before it.
        boolean holdsIfHeldBefore(int slot, int[] before, int[] state) {
            if (part.ignoresChange(slot, before, state)) {
                return true;
            }
            for (var group : groups) {
                if (!group.holdsIfHeldBefore(before, state)) {
                    return false;
                }
            }
            return true;
        }

        /// Like [#holdsIfHeldBefore], but also skips changes to fields that no claim reads.
        /// Requires that the groups have themselves checked `before`.
        boolean holdsIfCheckedBefore(int slot, int[] before, int[] state) {
            if (part.ignoresChange(slot, before, state)) {
                return true;
            }
            for (var group : groups) {
                if (group.isAffectedBy(slot, before, state)
                        && !group.holdsIfCheckedBefore(before, state)) {
                    return false;
                }
            }
            return true;
        }
    }

    public ClaimTable(Tables tables, CacheContext context, ClaimType type) {
        this(
                tables,
                context,
                List.of(PreparedClaim.of(new ClaimEvaluator(tables, type), context.parts())));
    }

    private ClaimTable(Tables tables, CacheContext context, List<PreparedClaim> claims) {
        this.tables = tables;
        this.claims = claims;
        this.context = context;
        uncachedClaims =
                claims.stream()
                        .map(claim -> new ClaimTuples(tables, context.parts(), claim))
                        .toList();
        var claimsToGroup = new ArrayList<PreparedClaim>();
        for (var claim : claims) {
            PacketClaim.of(claim.evaluator())
                    .filter(_ -> context.settings().uses(ClaimCache.PACKET_MASKS))
                    .ifPresentOrElse(packetClaims::add, () -> claimsToGroup.add(claim));
        }
        grouping = new ClaimGrouping(tables, context, claimsToGroup);
        audit = new ClaimTableAudit(tables, context, claims);
    }

    /// Returns a table for the conjunction of the claims, which needs fewer lookups.
    public static ClaimTable conjunctionOf(
            Tables tables, CacheContext context, List<ClaimTable> conjuncts) {
        return new ClaimTable(
                tables, context, conjuncts.stream().flatMap(each -> each.claims.stream()).toList());
    }

    /// Returns the first claim of this table.
    public ClaimType type() {
        return claims.getFirst().type();
    }

    /// Returns the first claim of this table with its evaluator.
    public PreparedClaim claim() {
        return claims.getFirst();
    }

    /// Returns the groups created so far.
    List<ClaimGroup> groups() {
        return List.of(index().all);
    }

    public Stream<ClaimEvaluator> evaluators() {
        return claims.stream().map(PreparedClaim::evaluator);
    }

    /// Returns the number of tuples evaluated.
    public long evaluationCount() {
        return claims.stream().mapToLong(claim -> claim.evaluator().evaluations()).sum();
    }

    /// Returns true if any evaluation so far has failed.
    public boolean failed() {
        return claims.stream().anyMatch(claim -> claim.evaluator().failed());
    }

    /// Returns true if the claim holds in a state, given that it held in the predecessor.
    public boolean holdsIfHeldBefore(Arrival state) {
        boolean holds = checkChangedSlots(state);
        assert audit.confirmsIfHeldBefore(holds, state) : CacheAudit.MISMATCH;
        return holds;
    }

    private boolean checkChangedSlots(Arrival state) {
        var before = state.before();
        if (before == null || !tables.optimizations().enabled()) {
            return checkAllGroups(state.state(), state.state());
        }
        var currentIndex = index();
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            for (var dependents : currentIndex.bySlot[slot]) {
                if (!dependents.holdsIfHeldBefore(slot, before, state.state())) {
                    return false;
                }
            }
        }
        return currentIndex.packets == null || currentIndex.packets.holdIfHeldBefore(state, before);
    }

    /// Like [#holdsIfHeldBefore(Arrival)], with a time limit, and therefore without an audit.
    ///
    /// @throws SlowClaimException if the limit is exceeded
    public boolean holdsIfHeldBefore(Arrival state, Duration timeLimit) {
        long deadline = System.nanoTime() + timeLimit.toNanos();
        evaluators().forEach(each -> each.setDeadline(deadline));
        try {
            return checkChangedSlots(state);
        } finally {
            evaluators().forEach(each -> each.setDeadline(null));
        }
    }

    /// A faster [#holdsIfHeldBefore(Arrival)] that skips changes to fields that no claim
    /// reads. Requires that this table has itself checked `before`, and found that the claim
    /// holds.
    public boolean holdsIfCheckedBefore(Arrival state, int[] before) {
        boolean holds = checkChangedFields(state, before);
        assert audit.confirmsIfCheckedBefore(holds, before, state.state()) : CacheAudit.MISMATCH;
        return holds;
    }

    private boolean checkChangedFields(Arrival state, int[] before) {
        var currentIndex = index();
        for (int i = 0; i < state.changes(); i++) {
            int slot = state.changed(i);
            boolean holds =
                    slot < currentIndex.byHost.length
                            ? currentIndex.byHost[slot].holdsIfCheckedBefore(state, before)
                            : holdsIfCheckedBefore(
                                    currentIndex.bySlot[slot], slot, before, state.state());
            if (!holds) {
                return false;
            }
        }
        return currentIndex.packets == null || currentIndex.packets.holdIfHeldBefore(state, before);
    }

    private static boolean holdsIfCheckedBefore(
            Dependents[] dependentsOfParts, int slot, int[] before, int[] state) {
        for (var dependents : dependentsOfParts) {
            if (!dependents.holdsIfCheckedBefore(slot, before, state)) {
                return false;
            }
        }
        return true;
    }

    /// Checks all tuples of a step, assuming nothing about earlier states.
    public boolean holdsFromScratch(int[] before, int[] state) {
        boolean holds = checkAllGroups(before, state);
        assert audit.confirmsFromScratch(holds, before, state) : CacheAudit.MISMATCH;
        return holds;
    }

    private boolean checkAllGroups(int[] before, int[] state) {
        var currentIndex = index();
        for (var group : currentIndex.all) {
            if (!group.holdsFromScratch(before, state)) {
                return false;
            }
        }
        return currentIndex.packets == null
                || currentIndex.packets.holdFromScratch(Arrival.at(state));
    }

    /// Returns true if the cache shows that the claim holds for a stuttering step.
    public boolean holdsWhenStuttering(int[] state) {
        for (var group : index().all) {
            if (!group.holdsWhenStuttering(state)) {
                return false;
            }
        }
        assert audit.confirmsFromScratch(true, state, state) : CacheAudit.MISMATCH;
        return true;
    }

    ClaimTableAudit audit() {
        return audit;
    }

    /// Returns true if a state satisfies the goal, given that its predecessor did not.
    public boolean isReachedIn(Arrival state) {
        return !holdsIfHeldBefore(state);
    }

    /// Returns the first failing tuple by printed form, which is independent of search order.
    public Optional<Claim> failure(int[] before, int[] state) {
        return failures(before, state).stream().map(FalseTuple::claim).findFirst();
    }

    /// Returns all failing tuples, sorted by printed form.
    public List<FalseTuple> failures(int[] before, int[] state) {
        var failuresByClaim = new LinkedHashMap<Claim, FalseTuple>();
        Consumer<FalseTuple> failureConsumer =
                each -> failuresByClaim.putIfAbsent(each.claim(), each);
        var currentIndex = index();
        for (var group : currentIndex.all) {
            if (!group.holdsFromScratch(before, state)) {
                group.failures(before, state, failureConsumer);
            }
        }
        if (currentIndex.packets != null
                && !currentIndex.packets.holdFromScratch(Arrival.at(state))) {
            uncachedClaims.forEach(each -> each.failures(before, state, failureConsumer));
        }
        return failuresByClaim.values().stream()
                .sorted(Comparator.comparing(each -> each.claim().toString()))
                .toList();
    }

    /// Evaluates every tuple, bypassing the cache, and returns true if all hold.
    public boolean holdsWithoutCache(int[] state) {
        return uncachedClaims.stream().allMatch(each -> each.holds(state, state, tables));
    }

    /// Returns the uncached evaluation of the first claim of this table.
    public ClaimTuples uncached() {
        return uncachedClaims.getFirst();
    }

    /// Returns true if the first claim needs the id of a channel's content, rather than only
    /// a [dev.ironwright.explorer.rows.PacketSet].
    public boolean readsContents() {
        return uncached().readsChannels()
                && (packetClaims.isEmpty() || packetClaims.getFirst().readsContents());
    }

    /// Runs a method of the claim, converting exceptions into model errors.
    public <T> T invoke(Claim tuple, String method, Supplier<T> code) {
        return claims.getFirst().evaluator().invoke(tuple, method, code);
    }

    /// Returns the number of evaluations in which each named premise was true.
    public Map<String, Long> premises() {
        return claims.getFirst().evaluator().premises();
    }

    private Index index() {
        var currentIndex = index;
        return currentIndex.channelKinds == tables.kinds() ? currentIndex : rebuildIndex();
    }

    private Index rebuildIndex() {
        synchronized (tables) {
            int channelKinds = tables.kinds();
            if (index.channelKinds == channelKinds) {
                return index;
            }
            var additions = grouping.newGroups();
            var groupsByPart = new LinkedHashMap<ObservedPart, List<ClaimGroup>>();
            for (var group : additions) {
                group.observedParts()
                        .forEach(part ->
                                groupsByPart
                                        .computeIfAbsent(part, _ -> new ArrayList<>())
                                        .add(group));
            }
            var newDependents = new ArrayList<Dependents>();
            groupsByPart.forEach((part, groupsOfPart) -> {
                var dependents = dependentsOfParts.get(part);
                if (dependents == null) {
                    dependents = new Dependents(part);
                    dependentsOfParts.put(part, dependents);
                    newDependents.add(dependents);
                }
                dependents.add(groupsOfPart);
            });
            var bySlot = indexDependentsBySlot(newDependents);
            var packets =
                    index.packets == null && !packetClaims.isEmpty()
                            ? new PacketChecks(
                                    tables, context.parts(), packetClaims, context.settings())
                            : index.packets;
            index =
                    new Index(
                            channelKinds,
                            concat(index.all, additions),
                            bySlot,
                            indexGroupsByHost(bySlot),
                            packets);
            return index;
        }
    }

    private HostGroups[] indexGroupsByHost(Dependents[][] bySlot) {
        int hosts = context.settings().uses(ClaimCache.HOST_GROUPS) ? tables.hosts() : 0;
        return IntStream.range(0, hosts)
                .mapToObj(host -> {
                    var groups =
                            Stream.of(bySlot[host])
                                    .flatMap(dependents -> Stream.of(dependents.groups))
                                    .distinct()
                                    .toArray(ClaimGroup[]::new);
                    return new HostGroups(tables, context, host, groups);
                })
                .toArray(HostGroups[]::new);
    }

    private static ClaimGroup[] concat(ClaimGroup[] all, List<ClaimGroup> additions) {
        return additions.isEmpty()
                ? all
                : ObjectArrays.concat(all, additions.toArray(ClaimGroup[]::new), ClaimGroup.class);
    }

    /// Returns an updated lookup table that gives, for each state-vector entry, the claim
    /// groups to check when that entry changes. Rows of the previous table are reused.
    private Dependents[][] indexDependentsBySlot(List<Dependents> newDependents) {
        assert Thread.holdsLock(tables);
        int indexedSlots = index.bySlot.length;
        var bySlot = Arrays.copyOf(index.bySlot, tables.slots());
        for (int slot = 0; slot < bySlot.length; slot++) {
            int changedSlot = slot;
            var additions =
                    (slot < indexedSlots ? newDependents : dependentsOfParts.values())
                            .stream()
                                    .filter(dependents -> dependents.part.reads(changedSlot))
                                    .toList();
            if (slot >= indexedSlots) {
                bySlot[slot] = additions.toArray(Dependents[]::new);
            } else if (!additions.isEmpty()) {
                bySlot[slot] =
                        ObjectArrays.concat(
                                bySlot[slot],
                                additions.toArray(Dependents[]::new),
                                Dependents.class);
            }
        }
        return bySlot;
    }
}

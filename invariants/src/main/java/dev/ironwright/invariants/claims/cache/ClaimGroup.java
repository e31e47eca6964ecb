package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.FalseTuple;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.packets.SearchMemo;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Incrementally checks all claims that quantify over the same parts of the state, such as
/// one particular host and one channel.
///
/// After a step, only the tuples (combinations of quantified values) that contain a changed
/// value are checked. The result is cached by that value and the ids of the other parts, so a
/// new packet costs one lookup regardless of what else its channel contains. If the hit rate
/// is low, the cache is keyed by only the fields that the claims read (see
/// [GroupReadTracker]).
///
/// A reachability goal is treated as its negation: it "holds" until it is reached.
final class ClaimGroup {

    private final Tables tables;
    private final List<ObservedPart> parts;
    private final @Nullable ObservedPart candidates;

    /// The observed parts, followed by the source of witness candidates, if any.
    private final List<ObservedPart> partsAndCandidates;

    private final GroupTuples tuples;
    private final boolean[] repeatedParts;

    /// Whether one lookup covers all tuples: there are at most two parts, each single-valued.
    private final boolean usesSingleLookup;

    private final List<PairMap> pairResults;

    /// Whether every tuple has exactly two state-dependent components.
    private boolean hasOnlyPairs;

    private final GroupCachePolicy cachePolicy;
    private final @Nullable PassingPairs passingPairs;

    /// Evaluates a group with a single lookup once its cache has proved useless.
    private @Nullable SearchMemo searchMemo;

    private volatile boolean isCacheBypassed;
    private final CacheSettings settings;

    /// @param parts the parts that the state-dependent components range over
    /// @param repeatedParts the parts that several components of one tuple range over
    /// @param candidates the source of witness candidates, if the claim is existential

    ClaimGroup(
            Tables tables,
            List<ObservedPart> parts,
            Set<ObservedPart> repeatedParts,
            Optional<ObservedPart> candidates,
            CacheContext context) {
        this.tables = tables;
        this.parts = parts;
        settings = context.settings();
        this.candidates = candidates.orElse(null);
        partsAndCandidates = Stream.concat(parts.stream(), candidates.stream()).toList();
        tuples = new GroupTuples(tables, parts, this.candidates);
        usesSingleLookup =
                parts.isEmpty()
                        || partsAndCandidates.size() == parts.size()
                                && parts.size() <= 2
                                && parts.stream().noneMatch(ObservedPart::isMultiValued);
        hasOnlyPairs = candidates.isEmpty() && !usesSingleLookup;
        pairResults = parts.stream().map(_ -> new PairMap()).toList();
        this.repeatedParts = new boolean[parts.size()];
        repeatedParts.forEach(partIndex -> this.repeatedParts[parts.indexOf(partIndex)] = true);
        cachePolicy = new GroupCachePolicy(tables, partsAndCandidates, tuples, context);
        passingPairs =
                candidates.isEmpty() && settings.uses(ClaimCache.PASSING_PAIRS)
                        ? PassingPairs.of(parts).orElse(null)
                        : null;
    }

    /// Adds a claim, with one observed part for each state-dependent component.
    void assign(ClaimEvaluator evaluator, List<ObservedPart> partOfComponent) {
        assert Thread.holdsLock(tables);
        assert cachePolicy.cache().size() == 0 : "the cached results would not cover the new claim";
        hasOnlyPairs &= partOfComponent.size() == 2;
        tuples.assign(evaluator, partOfComponent);
        if (usesSingleLookup && searchMemo == null) {
            searchMemo = new SearchMemo(tables, evaluator.type(), parts, settings);
        }
    }

    /// Returns the parts that the result depends on.
    List<ObservedPart> observedParts() {
        return partsAndCandidates;
    }

    /// Returns the cache key function of each part.
    List<ClaimCacheKey> keys() {
        return cachePolicy.cache().keys();
    }

    /// Returns true if the change to this slot may affect the claims. The result depends only
    /// on the slot's old and new values.
    boolean isAffectedBy(int slot, int[] before, int[] state) {
        return !cachePolicy.cache().ignoresChange(slot, before, state);
    }

    /// Returns true if all tuples hold in `state`, given that they held in `before`.
    boolean holdsIfHeldBefore(int[] before, int[] state) {
        return cachePolicy.cache().keyedByReads()
                ? holdsFromScratch(before, state)
                : holdsIfCheckedBefore(before, state);
    }

    /// A faster [#holdsIfHeldBefore]. Requires that this group has itself checked `before`,
    /// so that its reads there are recorded.
    boolean holdsIfCheckedBefore(int[] before, int[] state) {
        if (passingPairs != null && passingPairs.has(before, state)) {
            cachePolicy.countLookup();
            return true;
        }
        boolean holds =
                usesSingleLookup
                        ? holdsFromScratch(before, state)
                        : newTuplesHold(cachePolicy.cache(), before, state);
        if (holds
                && passingPairs != null
                && (passingPairs.has(before, before) || hasNoTuple(before))) {
            passingPairs.add(before, state);
        }
        return holds;
    }

    private boolean hasNoTuple(int[] state) {
        for (var part : parts) {
            if (part.isMultiValued() && part.isEmpty(part.view(state, state))) {
                return true;
            }
        }
        return false;
    }

    /// Returns true if the result depends only on this host's state.
    boolean dependsOnlyOn(int host) {
        return usesSingleLookup
                && parts.size() == 1
                && parts.getFirst().slots().stream().anyMatch(part -> part.slot() == host)
                && parts.getFirst().slots().stream().allMatch(part -> part.slot() == host);
    }

    /// Returns true if the claims hold for each combination of quantified values that the step
    /// from `before` to `state` introduces. Combinations that existed before are not checked
    /// again.
    private boolean newTuplesHold(GroupResultCache cache, int[] before, int[] state) {
        int candidatesIndex = parts.size();
        if (candidates != null
                && cache.keyOf(candidatesIndex, before, before)
                        != cache.keyOf(candidatesIndex, before, state)) {
            return holdsFromScratch(before, state);
        }
        for (int partIndex = 0; partIndex < parts.size(); partIndex++) {
            var part = parts.get(partIndex);
            if (part.isMultiValued()) {
                var addedElements =
                        part.newElements(part.view(before, before), part.view(before, state));
                for (int i = 0; i < addedElements.length(); i++) {
                    if (!holds(partIndex, addedElements.get(i), before, state, true)) {
                        return false;
                    }
                }
            } else if (cache.keyOf(partIndex, before, before)
                            != cache.keyOf(partIndex, before, state)
                    && !holds(partIndex, 0, before, state, true)) {
                return false;
            }
        }
        return true;
    }

    /// Checks all tuples, assuming nothing about earlier states.
    boolean holdsFromScratch(int[] before, int[] state) {
        if (!tables.optimizations().enabled()) {
            synchronized (tables) {
                return tuples.holds(before, state);
            }
        }
        boolean holds = checkAllTuples(before, state, true);
        if (holds && passingPairs != null) {
            passingPairs.add(before, state);
        }
        return holds;
    }

    /// Returns true if the cache shows that all tuples hold for a stuttering step.
    boolean holdsWhenStuttering(int[] state) {
        return checkAllTuples(state, state, false);
    }

    /// Returns true if the claims hold for all combinations of their quantified values.
    ///
    /// @param evaluateOnMiss whether to evaluate the claims on a cache miss; if false, a miss makes
    /// this method return false
    private boolean checkAllTuples(int[] before, int[] state, boolean evaluateOnMiss) {
        if (passingPairs != null && passingPairs.has(before, state)) {
            cachePolicy.countLookup();
            return true;
        }
        if (usesSingleLookup && bypassesCache()) {
            return evaluateOnMiss && holdsWithoutCache(before, state);
        }
        if (usesSingleLookup || !parts.getFirst().isMultiValued()) {
            return holds(0, 0, before, state, evaluateOnMiss);
        }
        var elements = parts.getFirst().elements(parts.getFirst().view(before, state));
        for (int i = 0; i < elements.length(); i++) {
            if (!holds(0, elements.get(i), before, state, evaluateOnMiss)) {
                return false;
            }
        }
        return true;
    }

    /// Returns true if the result cache should be skipped because its hit rate is low. A
    /// skipped cache stays skipped for as long as the fallback cache, [#searchMemo], is
    /// effective.
    private boolean bypassesCache() {
        if (isCacheBypassed && Objects.requireNonNull(searchMemo).isUseful()) {
            return true;
        }
        boolean isCacheUseless = cachePolicy.isUseless();
        if (isCacheUseless != isCacheBypassed) {
            isCacheBypassed = isCacheUseless;
        }
        return isCacheUseless;
    }

    private boolean holdsWithoutCache(int[] before, int[] state) {
        assert usesSingleLookup : "only single-valued parts can be evaluated without the lock";
        var witnesses = tuples.candidates(before, state);
        var memo = Objects.requireNonNull(searchMemo);
        int result =
                memo.isUseful()
                        ? memo.evaluate(
                                before,
                                state,
                                values -> tuples.holds(values, witnesses),
                                holds -> holds ? 1 : 0)
                        : SearchMemo.NOT_CACHED;
        return result == SearchMemo.NOT_CACHED
                ? tuples.holds(ObservedPart.valuesIn(parts, before, state, tables), witnesses)
                : result == 1;
    }

    /// Returns true if the claims hold for all combinations of quantified values that include
    /// one given value, such as a new packet. Consults the result cache first.
    ///
    /// @param partIndex the index of the host, channel or other state part that has the value
    ///
    /// @param element the id of the value; ignored if that part always has exactly one value
    private boolean holds(
            int partIndex, int element, int[] before, int[] state, boolean evaluateOnMiss) {
        var cache = cachePolicy.cache();
        cachePolicy.countLookup();
        int cachedResult = cache.get(partIndex, key(cache, partIndex, element, before, state));
        return cachedResult == GroupResultCache.UNKNOWN
                ? evaluateOnMiss && evaluate(partIndex, element, before, state)
                : cachedResult == GroupResultCache.HOLDS;
    }

    /// Builds the result-cache key for checking one quantified value, such as a new packet.
    /// The key combines that value's id with the ids of the rest of the state that the claims
    /// read.
    private long key(
            GroupResultCache cache, int partIndex, int element, int[] before, int[] state) {
        if (usesSingleLookup) {
            return cache.keyOfAll(before, state);
        }
        int prefixId =
                parts.get(partIndex).isMultiValued()
                        ? element
                        : cache.keyOf(partIndex, before, state);
        for (int otherPartIndex = 0; otherPartIndex < parts.size(); otherPartIndex++) {
            if (otherPartIndex != partIndex || repeatedParts[partIndex]) {
                int otherKey = cache.keyOf(otherPartIndex, before, state);
                if (parts.get(otherPartIndex).isMultiValued()
                        && parts.get(otherPartIndex).isEmpty(otherKey)) {
                    return GroupResultCache.NO_TUPLES;
                }
                prefixId = cache.internPair(prefixId, otherKey);
            }
        }
        return GroupResultCache.key(
                prefixId, candidates == null ? 0 : cache.keyOf(parts.size(), before, state));
    }

    private boolean evaluate(int partIndex, int element, int[] before, int[] state) {
        synchronized (tables) {
            var cache = cachePolicy.cache();
            int cachedResult = cache.get(partIndex, key(cache, partIndex, element, before, state));
            if (cachedResult != GroupResultCache.UNKNOWN) {
                return cachedResult == GroupResultCache.HOLDS;
            }
            boolean holds = evaluateTuples(partIndex, element, before, state);
            cachePolicy.recordEvaluation(
                    usesSingleLookup ? GroupTuples.ALL : partIndex, element, before, state, holds);
            if (settings.uses(ClaimCache.GROUP_RESULTS)) {
                var currentCache = cachePolicy.cache();
                currentCache.put(
                        partIndex, key(currentCache, partIndex, element, before, state), holds);
            }
            return holds;
        }
    }

    private boolean evaluateTuples(int partIndex, int element, int[] before, int[] state) {
        assert Thread.holdsLock(tables);
        if (usesSingleLookup) {
            return tuples.holds(before, state);
        }
        int elementId = tuples.elementOf(partIndex, element, before, state);
        return hasOnlyPairs && !cachePolicy.tracksReads() && settings.uses(ClaimCache.GROUP_RESULTS)
                ? holdsInAllPairs(partIndex, elementId, before, state)
                : tuples.holds(partIndex, elementId, before, state);
    }

    /// Checks claims that have two quantified variables. Fixes one variable to `element`, and
    /// returns true if the claims hold for every value of the second variable.
    private boolean holdsInAllPairs(int partIndex, int element, int[] before, int[] state) {
        int otherPartIndex = parts.size() - 1 - partIndex;
        var part = parts.get(otherPartIndex);
        return part.elements(part.view(before, state)).stream()
                .allMatch(each -> holdsForPair(partIndex, element, otherPartIndex, each));
    }

    private boolean holdsForPair(int partIndex, int element, int otherPartIndex, int otherElement) {
        int cachedResult = pairResults.get(partIndex).get(element, otherElement);
        if (cachedResult == PairMap.ABSENT) {
            cachedResult =
                    tuples.failsForPair(partIndex, element, otherPartIndex, otherElement) ? 1 : 0;
            pairResults.get(partIndex).put(element, otherElement, cachedResult);
        }
        return cachedResult == 0;
    }

    /// Reports every failing tuple.
    void failures(int[] before, int[] state, Consumer<FalseTuple> failureConsumer) {
        tuples.failures(before, state, failureConsumer);
    }
}

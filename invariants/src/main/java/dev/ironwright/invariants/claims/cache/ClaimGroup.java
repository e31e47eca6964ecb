package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.FailingBinding;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.packets.PacketQueryMemoizer;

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
/// [ClaimGroupReadTracker]).
///
/// A reachability goal is treated as its negation: it "holds" until it is reached.
final class ClaimGroup {

    private final Tables transitionTables;
    private final List<ObservedPart> quantifiedParts;
    private final @Nullable ObservedPart witnessSource;

    /// The observed parts, followed by the source of witness candidates, if any.
    private final List<ObservedPart> allObservedParts;

    private final ClaimGroupEvaluator groupBindings;
    private final boolean[] isPartRepeated;

    /// Whether one lookup covers all tuples: there are at most two parts, each single-valued.
    private final boolean usesSingleLookup;

    private final List<PairMap> pairResultsByPart;

    /// Whether every tuple has exactly two state-dependent components.
    private boolean hasOnlyPairBindings;

    private final GroupCachePolicy cachePolicy;
    private final @Nullable PassingValuePairCache passingPairs;

    /// Evaluates a group with a single lookup once its cache has proved useless.
    private @Nullable PacketQueryMemoizer searchMemo;

    private volatile boolean isCacheBypassed;
    private final CacheSettings settings;

    /// @param quantifiedParts the parts that the state-dependent components range over
    /// @param repeatedParts the parts that several components of one tuple range over
    /// @param witnessSource the source of witness candidates, if the claim is existential

    ClaimGroup(
            Tables transitionTables,
            List<ObservedPart> quantifiedParts,
            Set<ObservedPart> repeatedParts,
            Optional<ObservedPart> witnessSource,
            CacheContext cacheContext) {
        this.transitionTables = transitionTables;
        this.quantifiedParts = quantifiedParts;
        settings = cacheContext.settings();
        this.witnessSource = witnessSource.orElse(null);
        allObservedParts = Stream.concat(quantifiedParts.stream(), witnessSource.stream()).toList();
        groupBindings =
                new ClaimGroupEvaluator(transitionTables, quantifiedParts, this.witnessSource);
        usesSingleLookup =
                quantifiedParts.isEmpty()
                        || allObservedParts.size() == quantifiedParts.size()
                                && quantifiedParts.size() <= 2
                                && quantifiedParts.stream().noneMatch(ObservedPart::isMultiValued);
        hasOnlyPairBindings = witnessSource.isEmpty() && !usesSingleLookup;
        pairResultsByPart = quantifiedParts.stream().map(_ -> new PairMap()).toList();
        this.isPartRepeated = new boolean[quantifiedParts.size()];
        repeatedParts.forEach(
                repeatedPart -> this.isPartRepeated[quantifiedParts.indexOf(repeatedPart)] = true);
        cachePolicy =
                new GroupCachePolicy(
                        transitionTables, allObservedParts, groupBindings, cacheContext);
        passingPairs =
                witnessSource.isEmpty() && settings.usesCache(ClaimCache.PASSING_PAIRS)
                        ? PassingValuePairCache.createIfApplicable(quantifiedParts).orElse(null)
                        : null;
    }

    /// Adds a claim, with one observed part for each state-dependent component.
    void addClaim(ClaimEvaluator evaluator, List<ObservedPart> partIndexByComponent) {
        assert Thread.holdsLock(transitionTables);
        assert cachePolicy.cache().size() == 0 : "the cached results would not cover the new claim";
        hasOnlyPairBindings &= partIndexByComponent.size() == 2;
        groupBindings.addClaim(evaluator, partIndexByComponent);
        if (usesSingleLookup && searchMemo == null) {
            searchMemo =
                    new PacketQueryMemoizer(
                            transitionTables, evaluator.claimType(), quantifiedParts, settings);
        }
    }

    /// Returns the parts that the result depends on.
    List<ObservedPart> observedParts() {
        return allObservedParts;
    }

    /// Returns the cache key function of each part.
    List<ClaimCacheKey> cacheKeys() {
        return cachePolicy.cache().keyFunctions();
    }

    /// Returns true if results are cached by the fields that the instrumented claims have read.
    boolean isKeyedByReads() {
        return cachePolicy.cache().isKeyedByFieldsRead();
    }

    /// Evaluates all tuples with the original claims, in a state where the reads of the
    /// instrumented claims imply that they hold. If one fails, entire values become the keys again.
    ///
    /// @return true if the original claims hold
    boolean holdsInOriginalClaims(int[] before, int[] state) {
        synchronized (transitionTables) {
            boolean holds = groupBindings.holdsWithoutCounting(before, state);
            cachePolicy.reviewAfterSample(holds);
            return holds;
        }
    }

    /// Returns true if the change to this slot may affect the claims. The result depends only
    /// on the slot's old and new values.
    boolean isAffectedBy(int slot, int[] stateBefore, int[] stateVector) {
        return !cachePolicy.cache().ignoresSlotChange(slot, stateBefore, stateVector);
    }

    /// Returns true if all tuples hold in `stateVector`, given that they held in `stateBefore`.
    boolean holdsIfHeldBefore(int[] stateBefore, int[] stateVector) {
        return cachePolicy.cache().isKeyedByFieldsRead()
                ? holdsFromScratch(stateBefore, stateVector)
                : holdsIfCheckedBefore(stateBefore, stateVector);
    }

    /// A faster [#holdsIfHeldBefore]. Requires that this group has itself checked `stateBefore`,
    /// so that its reads there are recorded.
    boolean holdsIfCheckedBefore(int[] stateBefore, int[] stateVector) {
        if (passingPairs != null && passingPairs.isKnownToPass(stateBefore, stateVector)) {
            cachePolicy.countLookup();
            return true;
        }
        boolean claimsHold =
                usesSingleLookup
                        ? holdsFromScratch(stateBefore, stateVector)
                        : newBindingsHold(cachePolicy.cache(), stateBefore, stateVector);
        if (claimsHold
                && passingPairs != null
                && (passingPairs.isKnownToPass(stateBefore, stateBefore)
                        || hasNoBindings(stateBefore))) {
            passingPairs.recordPass(stateBefore, stateVector);
        }
        return claimsHold;
    }

    private boolean hasNoBindings(int[] stateVector) {
        for (var observedPart : quantifiedParts) {
            if (observedPart.isMultiValued()
                    && observedPart.hasNoElements(observedPart.valueId(stateVector, stateVector))) {
                return true;
            }
        }
        return false;
    }

    /// Returns true if the result depends only on this host's state.
    boolean dependsOnlyOnHost(int hostIndex) {
        return usesSingleLookup
                && quantifiedParts.size() == 1
                && quantifiedParts.getFirst().underlyingSlots().stream()
                        .anyMatch(slotRef -> slotRef.slot() == hostIndex)
                && quantifiedParts.getFirst().underlyingSlots().stream()
                        .allMatch(slotRef -> slotRef.slot() == hostIndex);
    }

    /// Returns true if the claims hold for each assignment of their quantified variables that
    /// is possible in `stateVector` but was not in `stateBefore`. An example is an assignment
    /// that includes a newly sent packet.
    private boolean newBindingsHold(
            ClaimGroupResultCache cache, int[] stateBefore, int[] stateVector) {
        int witnessSourceIndex = quantifiedParts.size();
        if (witnessSource != null
                && cache.keyOfStatePart(witnessSourceIndex, stateBefore, stateBefore)
                        != cache.keyOfStatePart(witnessSourceIndex, stateBefore, stateVector)) {
            return holdsFromScratch(stateBefore, stateVector);
        }
        for (int partIndex = 0; partIndex < quantifiedParts.size(); partIndex++) {
            var observedPart = quantifiedParts.get(partIndex);
            if (observedPart.isMultiValued()) {
                var addedElementIds =
                        observedPart.addedElementIds(
                                observedPart.valueId(stateBefore, stateBefore),
                                observedPart.valueId(stateBefore, stateVector));
                for (int i = 0; i < addedElementIds.length(); i++) {
                    if (!holdsForElement(
                            partIndex, addedElementIds.get(i), stateBefore, stateVector, true)) {
                        return false;
                    }
                }
            } else if (cache.keyOfStatePart(partIndex, stateBefore, stateBefore)
                            != cache.keyOfStatePart(partIndex, stateBefore, stateVector)
                    && !holdsForElement(partIndex, 0, stateBefore, stateVector, true)) {
                return false;
            }
        }
        return true;
    }

    /// Checks all tuples, assuming nothing about earlier states.
    boolean holdsFromScratch(int[] stateBefore, int[] stateVector) {
        if (!transitionTables.optimizations().enabled()) {
            return groupBindings.allBindingsHold(stateBefore, stateVector);
        }
        boolean claimsHold = checkAllBindings(stateBefore, stateVector, true);
        if (claimsHold && passingPairs != null) {
            passingPairs.recordPass(stateBefore, stateVector);
        }
        return claimsHold;
    }

    /// Returns true if the cache shows that all tuples hold for a stuttering step.
    boolean holdsWhenStuttering(int[] stateVector) {
        return checkAllBindings(stateVector, stateVector, false);
    }

    /// Returns true if the claims hold for all combinations of their quantified values.
    ///
    /// @param evaluateOnMiss whether to evaluate the claims on a cache miss; if false, a miss makes
    /// this method return false
    private boolean checkAllBindings(int[] stateBefore, int[] stateVector, boolean evaluateOnMiss) {
        if (passingPairs != null && passingPairs.isKnownToPass(stateBefore, stateVector)) {
            cachePolicy.countLookup();
            return true;
        }
        if (usesSingleLookup && bypassesCache()) {
            return evaluateOnMiss && holdsWithoutCache(stateBefore, stateVector);
        }
        if (usesSingleLookup || !quantifiedParts.getFirst().isMultiValued()) {
            return holdsForElement(0, 0, stateBefore, stateVector, evaluateOnMiss);
        }
        var elementIds =
                quantifiedParts
                        .getFirst()
                        .elementIds(quantifiedParts.getFirst().valueId(stateBefore, stateVector));
        for (int i = 0; i < elementIds.length(); i++) {
            if (!holdsForElement(0, elementIds.get(i), stateBefore, stateVector, evaluateOnMiss)) {
                return false;
            }
        }
        return true;
    }

    /// Returns true if the cache of claim results should be bypassed because its hit rate is
    /// low. Once bypassed, it remains so while the second cache, [#searchMemo], is effective.
    private boolean bypassesCache() {
        if (isCacheBypassed && Objects.requireNonNull(searchMemo).isCachingWorthwhile()) {
            return true;
        }
        boolean isCacheUseless = cachePolicy.isCacheUseless();
        if (isCacheUseless != isCacheBypassed) {
            isCacheBypassed = isCacheUseless;
        }
        return isCacheUseless;
    }

    private boolean holdsWithoutCache(int[] stateBefore, int[] stateVector) {
        assert usesSingleLookup : "only single-valued parts have one value in a state";
        var witnesses = groupBindings.witnessCandidates(stateBefore, stateVector);
        var memo = Objects.requireNonNull(searchMemo);
        int memoResult =
                memo.isCachingWorthwhile()
                        ? memo.getOrCompute(
                                stateBefore,
                                stateVector,
                                componentValues ->
                                        groupBindings.allBindingsHold(componentValues, witnesses),
                                claimsHold -> claimsHold ? 1 : 0)
                        : PacketQueryMemoizer.NOT_CACHED;
        return memoResult == PacketQueryMemoizer.NOT_CACHED
                ? groupBindings.allBindingsHold(
                        ObservedPart.valuesInState(
                                quantifiedParts, stateBefore, stateVector, transitionTables),
                        witnesses)
                : memoResult == 1;
    }

    /// Returns true if the claims hold for every assignment of their quantified variables that
    /// includes one given value, such as a new packet. Uses a cached result if there is one.
    ///
    /// @param partIndex the index of the part of the state, such as a host or channel, that
    /// contains the value
    ///
    /// @param elementId the id of the value; ignored for a part that holds a single value,
    /// such as a host
    private boolean holdsForElement(
            int partIndex,
            int elementId,
            int[] stateBefore,
            int[] stateVector,
            boolean evaluateOnMiss) {
        var cache = cachePolicy.cache();
        cachePolicy.countLookup();
        int cachedResult =
                cache.get(
                        partIndex,
                        resultCacheKey(cache, partIndex, elementId, stateBefore, stateVector));
        return cachedResult == ClaimGroupResultCache.RESULT_UNKNOWN
                ? evaluateOnMiss && evaluateAndCache(partIndex, elementId, stateBefore, stateVector)
                : cachedResult == ClaimGroupResultCache.RESULT_HOLDS;
    }

    /// Builds the result-cache key for checking one quantified value, such as a new packet.
    /// The key combines that value's id with the ids of the rest of the state that the claims
    /// read.
    private long resultCacheKey(
            ClaimGroupResultCache cache,
            int partIndex,
            int elementId,
            int[] stateBefore,
            int[] stateVector) {
        if (usesSingleLookup) {
            return cache.keyOfAllBindings(stateBefore, stateVector);
        }
        int prefixId =
                quantifiedParts.get(partIndex).isMultiValued()
                        ? elementId
                        : cache.keyOfStatePart(partIndex, stateBefore, stateVector);
        for (int otherPartIndex = 0; otherPartIndex < quantifiedParts.size(); otherPartIndex++) {
            if (otherPartIndex != partIndex || isPartRepeated[partIndex]) {
                int otherKey = cache.keyOfStatePart(otherPartIndex, stateBefore, stateVector);
                if (quantifiedParts.get(otherPartIndex).isMultiValued()
                        && quantifiedParts.get(otherPartIndex).hasNoElements(otherKey)) {
                    return ClaimGroupResultCache.NO_BINDINGS_KEY;
                }
                prefixId = cache.internIdPair(prefixId, otherKey);
            }
        }
        return ClaimGroupResultCache.packKey(
                prefixId,
                witnessSource == null
                        ? 0
                        : cache.keyOfStatePart(quantifiedParts.size(), stateBefore, stateVector));
    }

    /// Evaluates the claims before taking the lock, so two workers may evaluate the same tuples.
    private boolean evaluateAndCache(
            int partIndex, int elementId, int[] stateBefore, int[] stateVector) {
        boolean claimsHold = evaluateBindings(partIndex, elementId, stateBefore, stateVector);
        synchronized (transitionTables) {
            var cache = cachePolicy.cache();
            int cachedResult =
                    cache.get(
                            partIndex,
                            resultCacheKey(cache, partIndex, elementId, stateBefore, stateVector));
            if (cachedResult != ClaimGroupResultCache.RESULT_UNKNOWN) {
                return claimsHold;
            }
            cachePolicy.recordEvaluation(
                    usesSingleLookup ? ClaimGroupEvaluator.ALL_STATE_PARTS : partIndex,
                    elementId,
                    stateBefore,
                    stateVector,
                    claimsHold);
            if (settings.usesCache(ClaimCache.GROUP_RESULTS)) {
                var currentCache = cachePolicy.cache();
                currentCache.put(
                        partIndex,
                        resultCacheKey(
                                currentCache, partIndex, elementId, stateBefore, stateVector),
                        claimsHold);
            }
            return claimsHold;
        }
    }

    private boolean evaluateBindings(
            int partIndex, int elementId, int[] stateBefore, int[] stateVector) {
        if (usesSingleLookup) {
            return groupBindings.allBindingsHold(stateBefore, stateVector);
        }
        int resolvedElementId =
                groupBindings.resolveElementId(partIndex, elementId, stateBefore, stateVector);
        return hasOnlyPairBindings && settings.usesCache(ClaimCache.GROUP_RESULTS)
                ? holdsInAllPairs(partIndex, resolvedElementId, stateBefore, stateVector)
                : groupBindings.holdsForElement(
                        partIndex, resolvedElementId, stateBefore, stateVector);
    }

    /// Checks claims that have two quantified variables. Fixes one variable to `elementId`, and
    /// returns true if the claims hold for every value of the second variable.
    private boolean holdsInAllPairs(
            int partIndex, int elementId, int[] stateBefore, int[] stateVector) {
        int otherPartIndex = quantifiedParts.size() - 1 - partIndex;
        var observedPart = quantifiedParts.get(otherPartIndex);
        return observedPart.elementIds(observedPart.valueId(stateBefore, stateVector)).stream()
                .allMatch(otherElementId ->
                        holdsForPair(partIndex, elementId, otherPartIndex, otherElementId));
    }

    private boolean holdsForPair(
            int partIndex, int elementId, int otherPartIndex, int otherElementId) {
        int cachedResult = pairResultsByPart.get(partIndex).get(elementId, otherElementId);
        if (cachedResult == PairMap.ABSENT) {
            cachedResult =
                    groupBindings.failsForElementPair(
                                    partIndex, elementId, otherPartIndex, otherElementId)
                            ? 1
                            : 0;
            var results = pairResultsByPart.get(partIndex);
            synchronized (results) {
                if (results.get(elementId, otherElementId) == PairMap.ABSENT) {
                    results.put(elementId, otherElementId, cachedResult);
                }
            }
        }
        return cachedResult == 0;
    }

    /// Reports every failing tuple.
    void forEachFailure(
            int[] stateBefore, int[] stateVector, Consumer<FailingBinding> failureConsumer) {
        groupBindings.reportFailingBindings(stateBefore, stateVector, failureConsumer);
    }
}

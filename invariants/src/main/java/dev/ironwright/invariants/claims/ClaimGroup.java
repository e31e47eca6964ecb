package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Incrementally checks all claims that quantify over the same parts of the state, such as one
/// particular host and one channel.
///
/// After a step, only the tuples (combinations of quantified values) that contain a changed
/// value are checked. The result is cached by that value and the ids of the other parts, so a
/// new packet costs one lookup regardless of what else its channel contains. If the hit rate is
/// low, the cache is keyed by only the fields that the claims read (see [GroupReadTracker]).
///
/// A reachability goal is treated as its negation: it "holds" until it is reached.
final class ClaimGroup implements StateCheck {

    private final Tables tables;
    private final List<ObservedPart> places;
    private final @Nullable ObservedPart candidates;

    /// The observed parts, followed by the source of witness candidates, if any.
    private final List<ObservedPart> all;

    private final GroupTuples tuples;
    private final boolean[] twice;

    /// Whether one lookup covers all tuples: there are at most two parts, each single-valued.
    private final boolean singleLookup;

    private final List<PairMap> pairResults;

    /// Whether every tuple has exactly two state-dependent components.
    private boolean inPairs;

    private final GroupCachePolicy memory;
    private final @Nullable PassingPairs pairs;

    /// Evaluates a group with a single lookup once its cache has proved useless.
    private @Nullable SearchMemo searches;

    private volatile boolean bypassed;
 private final CacheSettings settings;

    /// @param places the parts that the state-dependent components range over
    /// @param twice the parts that several components of one tuple range over
    /// @param candidates the source of witness candidates, if the claim is existential
    /// @param source the registry that created the parts
    ClaimGroup(
            Tables tables,
            List<ObservedPart> places,
            Set<ObservedPart> twice,
            Optional<ObservedPart> candidates,
            ObservedParts source) {
        this.tables = tables;
        this.places = places; settings = source.settings();
        this.candidates = candidates.orElse(null);
        all = Stream.concat(places.stream(), candidates.stream()).toList();
        tuples = new GroupTuples(places, this.candidates);
        singleLookup =
                places.isEmpty()
                        || all.size() == places.size()
                                && places.size() <= 2
                                && places.stream().noneMatch(ObservedPart::many);
        inPairs = candidates.isEmpty() && !singleLookup;
        pairResults = places.stream().map(_ -> new PairMap()).toList();
        this.twice = new boolean[places.size()];
        twice.forEach(place -> this.twice[places.indexOf(place)] = true);
        memory = new GroupCachePolicy(tables, all, tuples, source);
        pairs = candidates.isEmpty() && settings.uses(ClaimCache.PASSING_PAIRS) ? PassingPairs.of(places).orElse(null) : null;
    }

    /// Adds a claim, with one observed part for each state-dependent component.
    void assign(ClaimEvaluator evaluator, List<ObservedPart> placeOfComponent) {
        inPairs &= placeOfComponent.size() == 2;
        tuples.assign(evaluator, placeOfComponent);
        if (singleLookup && searches == null) {
            searches = new SearchMemo(tables, evaluator.type(), places, settings);
        }
    }

    /// Returns the parts that the result depends on.
    List<ObservedPart> observedParts() {
        return all;
    }

    /// Returns the cache key function of each part.
    List<ClaimCacheKey> keys() {
        return memory.verdicts().keys();
    }

    /// Returns true if the change to this slot may affect the claims. The result depends only
    /// on the slot's old and new values.
    boolean isAffectedBy(int slot, int[] before, int[] state) {
        return !memory.verdicts().keep(slot, before, state);
    }

    /// Returns true if all tuples hold in `state`, given that they held in `before`.
    boolean holds(int[] before, int[] state) {
        return memory.verdicts().keyedByReads()
                ? allHold(before, state)
                : stillHolds(before, state);
    }

    /// Requires that this group has checked `before`, so that its reads there are recorded.
    @Override
    public boolean stillHolds(int[] before, int[] state) {
        if (pairs != null && pairs.has(before, state)) {
            memory.countLookup();
            return true;
        }
        boolean holds =
                singleLookup
                        ? allHold(before, state)
                        : newTuplesHold(memory.verdicts(), before, state);
        if (holds && pairs != null && (pairs.has(before, before) || hasNoTuple(before))) {
            pairs.add(before, state);
        }
        return holds;
    }

    private boolean hasNoTuple(int[] state) {
        for (var place : places) {
            if (place.many() && place.empty(place.view(state, state))) {
                return true;
            }
        }
        return false;
    }

    /// Returns true if the result depends only on this host's state.
    boolean dependsOnlyOn(int host) {
        return singleLookup
                && places.size() == 1
                && places.getFirst().madeOf().stream().anyMatch(part -> part.slot() == host)
                && places.getFirst().madeOf().stream().allMatch(part -> part.slot() == host);
    }

    /// Checks the tuples that contain a value that is in `state` but not in `before`.
    private boolean newTuplesHold(GroupResultCache known, int[] before, int[] state) {
        int last = places.size();
        if (candidates != null
                && known.seen(last, before, before) != known.seen(last, before, state)) {
            return allHold(before, state);
        }
        for (int place = 0; place < places.size(); place++) {
            var at = places.get(place);
            if (at.many()) {
                var fresh = at.newElements(at.view(before, before), at.view(before, state));
                for (int i = 0; i < fresh.length(); i++) {
                    if (!holds(place, fresh.get(i), before, state, true)) {
                        return false;
                    }
                }
            } else if (known.seen(place, before, before) != known.seen(place, before, state)
                    && !holds(place, 0, before, state, true)) {
                return false;
            }
        }
        return true;
    }

    /// Checks all tuples, assuming nothing about earlier states.
    boolean allHold(int[] before, int[] state) {
        if (!tables.optimizations().enabled()) {
            synchronized (tables) {
                return tuples.holds(before, state);
            }
        }
        boolean holds = allHold(before, state, true);
        if (holds && pairs != null) {
            pairs.add(before, state);
        }
        return holds;
    }

    /// Returns true if the cache shows that all tuples hold for a stuttering step.
    boolean holdsWhenStuttering(int[] state) {
        return allHold(state, state, false);
    }

    /// @param evaluate whether to evaluate on a cache miss, instead of returning false
    private boolean allHold(int[] before, int[] state, boolean evaluate) {
        if (pairs != null && pairs.has(before, state)) {
            memory.countLookup();
            return true;
        }
        if (singleLookup && bypassesCache()) {
            return evaluate && holdsWithoutCache(before, state);
        }
        if (singleLookup || !places.getFirst().many()) {
            return holds(0, 0, before, state, evaluate);
        }
        var elements = places.getFirst().elements(places.getFirst().view(before, state));
        for (int i = 0; i < elements.length(); i++) {
            if (!holds(0, elements.get(i), before, state, evaluate)) {
                return false;
            }
        }
        return true;
    }

    /// A cache that has proved useless is tried again only when the searches do not help either.
    private boolean bypassesCache() {
        if (bypassed && Objects.requireNonNull(searches).isUseful()) {
            return true;
        }
        boolean useless = memory.isUseless();
        if (useless != bypassed) {
            bypassed = useless;
        }
        return useless;
    }

    private boolean holdsWithoutCache(int[] before, int[] state) {
        var chosen = tuples.candidates(before, state);
        var memo = Objects.requireNonNull(searches);
        int result =
                memo.isUseful()
                        ? memo.evaluate(
                                before,
                                state,
                                values -> tuples.holds(values, chosen),
                                holds -> holds ? 1 : 0)
                        : SearchMemo.NOT_CACHED;
        return result == SearchMemo.NOT_CACHED
                ? tuples.holds(SearchMemo.values(places, before, state, tables), chosen)
                : result == 1;
    }

    /// Checks the tuples that contain one element of one part.
    ///
    /// @param element the element's id; ignored if the part is single-valued
    private boolean holds(int place, int element, int[] before, int[] state, boolean evaluate) {
        var now = memory.verdicts();
        memory.countLookup();
        int known = now.of(place, key(now, place, element, before, state));
        return known == GroupResultCache.UNKNOWN
                ? evaluate && evaluate(place, element, before, state)
                : known == GroupResultCache.HOLDS;
    }

    /// Combines the element and the ids of the other parts into a cache key.
    private long key(GroupResultCache now, int place, int element, int[] before, int[] state) {
        if (singleLookup) {
            return now.keyOfAll(before, state);
        }
        int folded = places.get(place).many() ? element : now.seen(place, before, state);
        for (int other = 0; other < places.size(); other++) {
            if (other != place || twice[place]) {
                int seen = now.seen(other, before, state);
                if (places.get(other).many() && places.get(other).empty(seen)) {
                    return GroupResultCache.NO_TUPLES;
                }
                folded = now.fold(folded, seen);
            }
        }
        return GroupResultCache.key(
                folded, candidates == null ? 0 : now.seen(places.size(), before, state));
    }

    private boolean evaluate(int place, int element, int[] before, int[] state) {
        synchronized (tables) {
            var now = memory.verdicts();
            int known = now.of(place, key(now, place, element, before, state));
            if (known != GroupResultCache.UNKNOWN) {
                return known == GroupResultCache.HOLDS;
            }
            boolean holds = evaluateTuples(place, element, before, state);
            memory.recordEvaluation(
                    singleLookup ? GroupTuples.ALL : place, element, before, state, holds);
            if (settings.uses(ClaimCache.GROUP_RESULTS)) { var next = memory.verdicts(); next.put(place, key(next, place, element, before, state), holds); }
            return holds;
        }
    }

    private boolean evaluateTuples(int place, int element, int[] before, int[] state) {
        if (singleLookup) {
            return tuples.holds(before, state);
        }
        int about = tuples.elementOf(place, element, before, state);
        return inPairs && !memory.tracksReads() && settings.uses(ClaimCache.GROUP_RESULTS)
                ? holdsWithEach(place, about, before, state)
                : tuples.holds(place, about, before, state);
    }

    /// Checks an element paired with each element of the other part.
    private boolean holdsWithEach(int place, int element, int[] before, int[] state) {
        int other = places.size() - 1 - place;
        var at = places.get(other);
        return at.elements(at.view(before, state)).stream()
                .allMatch(each -> holdsForPair(place, element, other, each));
    }

    private boolean holdsForPair(int place, int element, int other, int otherElement) {
        int known = pairResults.get(place).get(element, otherElement);
        if (known == PairMap.ABSENT) {
            known = tuples.failTogether(place, element, other, otherElement) ? 1 : 0;
            pairResults.get(place).put(element, otherElement, known);
        }
        return known == 0;
    }

    /// Reports every failing tuple.
    void failures(int[] before, int[] state, Consumer<FalseTuple> into) {
        tuples.failures(before, state, into);
    }
}

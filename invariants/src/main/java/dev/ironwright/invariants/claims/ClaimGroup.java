package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The tuples of claims that are about one set of places, each place by at least one component.
///
/// They are asked about by what changed: whether all tuples that mention an element of one place are
/// right follows from that element and the views of the other places, and is remembered by them. So
/// a packet that is new in one channel is looked up once for each view of another, not once for each
/// pair of views. Claims about the same places share the answer that all is right. (For a goal, read
/// "right" as "not meeting the goal".)
///
/// Where views are so many that most are new, it is found out what the claims read of them, and
/// verdicts are remembered by that alone (see [GroupReading]).
final class ClaimGroup implements StateCheck {

    private final Tables tables;
    private final List<ObservedPart> places;
    private final @Nullable ObservedPart candidates;

    /// The places, and then that of the candidates.
    private final List<ObservedPart> all;

    private final GroupTuples tuples;
    private final boolean[] twice;

    /// True when all tuples are asked about together: there are one or two views, each of one element.
    private final boolean atOnce;

    private final List<PairMap> ofTwo;

    /// True when every tuple is about two elements, and about nothing else of the state.
    private boolean inPairs;

    private final GroupMemory memory;
    private final @Nullable PassingPairs pairs;

    /// @param places the places that the located components are about
    /// @param twice those of them that some tuple is about by several components
    /// @param candidates the place of the candidates for a witness, when the claim has one
    /// @param source where the places are from
    ClaimGroup(
            Tables tables,
            List<ObservedPart> places,
            Set<ObservedPart> twice,
            Optional<ObservedPart> candidates,
            Places source) {
        this.tables = tables;
        this.places = places;
        this.candidates = candidates.orElse(null);
        all = Stream.concat(places.stream(), candidates.stream()).toList();
        tuples = new GroupTuples(places, this.candidates);
        atOnce =
                places.isEmpty()
                        || all.size() == places.size()
                                && places.size() <= 2
                                && places.stream().noneMatch(ObservedPart::many);
        inPairs = candidates.isEmpty() && !atOnce;
        ofTwo = places.stream().map(_ -> new PairMap()).toList();
        this.twice = new boolean[places.size()];
        twice.forEach(place -> this.twice[places.indexOf(place)] = true);
        memory = new GroupMemory(tables, all, tuples, source);
        pairs = candidates.isEmpty() ? PassingPairs.of(places).orElse(null) : null;
    }

    /// Adds a way of giving each located component of a claim one of the places.
    void assign(ClaimEvaluator evaluator, List<ObservedPart> placeOfComponent) {
        inPairs &= placeOfComponent.size() == 2;
        tuples.assign(evaluator, placeOfComponent);
    }

    /// The places on which its verdict depends.
    List<ObservedPart> looksAt() {
        return all;
    }

    /// What is seen of each of them.
    List<ClaimView> sights() {
        return memory.verdicts().sights();
    }

    /// True when claims may see a difference that the change of this slot makes; it hangs on nothing
    /// but what is in the slot.
    boolean sees(int slot, int[] before, int[] state) {
        return !memory.verdicts().keep(slot, before, state);
    }

    /// True when every tuple is right, as all were before.
    boolean right(int[] before, int[] state) {
        return memory.verdicts().areByParts() ? allRight(before, state) : stillRight(before, state);
    }

    /// As [#right], where this was asked about the state before, and so has read what it hangs on.
    @Override
    public boolean stillRight(int[] before, int[] state) {
        if (pairs != null && pairs.has(before, state)) {
            memory.lookedUp();
            return true;
        }
        boolean right =
                atOnce
                        ? allRight(before, state)
                        : eachNewOneRight(memory.verdicts(), before, state);
        if (right && pairs != null && (pairs.has(before, before) || hasNoTuple(before))) {
            pairs.add(before, state);
        }
        return right;
    }

    private boolean hasNoTuple(int[] state) {
        return places.stream()
                .anyMatch(place -> place.many() && place.empty(place.view(state, state)));
    }

    /// True when what a step makes of this host decides alone whether every tuple is right.
    boolean isAboutNothingBut(int host) {
        return atOnce
                && places.size() == 1
                && places.getFirst().madeOf().stream().anyMatch(part -> part.slot() == host)
                && places.getFirst().madeOf().stream().allMatch(part -> part.slot() == host);
    }

    /// True when every tuple is right that mentions something of `state` that `before` has not.
    private boolean eachNewOneRight(GroupVerdicts known, int[] before, int[] state) {
        int last = places.size();
        if (candidates != null
                && known.seen(last, before, before) != known.seen(last, before, state)) {
            return allRight(before, state);
        }
        for (int place = 0; place < places.size(); place++) {
            var at = places.get(place);
            if (at.many()) {
                var fresh = at.newElements(at.view(before, before), at.view(before, state));
                for (int i = 0; i < fresh.length(); i++) {
                    if (!right(place, fresh.get(i), before, state, true)) {
                        return false;
                    }
                }
            } else if (known.seen(place, before, before) != known.seen(place, before, state)
                    && !right(place, 0, before, state, true)) {
                return false;
            }
        }
        return true;
    }

    /// True when every tuple is right.
    boolean allRight(int[] before, int[] state) {
        if (!tables.optimizations().enabled()) {
            synchronized (tables) {
                return tuples.right(before, state);
            }
        }
        boolean right = allRight(before, state, true);
        if (right && pairs != null) {
            pairs.add(before, state);
        }
        return right;
    }

    /// True when it is known that every tuple is right of a step that changes nothing.
    boolean knownRight(int[] state) {
        return allRight(state, state, false);
    }

    /// @param ask false to take what is not known for wrong
    private boolean allRight(int[] before, int[] state, boolean ask) {
        if (pairs != null && pairs.has(before, state)) {
            memory.lookedUp();
            return true;
        }
        if (atOnce || !places.getFirst().many()) {
            return right(0, 0, before, state, ask);
        }
        var elements = places.getFirst().elements(places.getFirst().view(before, state));
        for (int i = 0; i < elements.length(); i++) {
            if (!right(0, elements.get(i), before, state, ask)) {
                return false;
            }
        }
        return true;
    }

    /// True when every tuple is right that mentions this element of this place.
    ///
    /// @param element of a place that has many; another has one
    private boolean right(int place, int element, int[] before, int[] state, boolean ask) {
        var now = memory.verdicts();
        memory.lookedUp();
        int known = now.of(place, key(now, place, element, before, state));
        return known == GroupVerdicts.UNKNOWN
                ? ask && ask(place, element, before, state)
                : known == GroupVerdicts.RIGHT;
    }

    /// What a verdict is remembered by: all that is seen, folded.
    private long key(GroupVerdicts now, int place, int element, int[] before, int[] state) {
        if (atOnce) {
            return now.keyOfAll(before, state);
        }
        int folded = places.get(place).many() ? element : now.seen(place, before, state);
        for (int other = 0; other < places.size(); other++) {
            if (other != place || twice[place]) {
                int seen = now.seen(other, before, state);
                if (places.get(other).many() && places.get(other).empty(seen)) {
                    return GroupVerdicts.NOTHING_TO_ASK;
                }
                folded = now.fold(folded, seen);
            }
        }
        return GroupVerdicts.key(
                folded, candidates == null ? 0 : now.seen(places.size(), before, state));
    }

    private boolean ask(int place, int element, int[] before, int[] state) {
        synchronized (tables) {
            var now = memory.verdicts();
            int known = now.of(place, key(now, place, element, before, state));
            if (known != GroupVerdicts.UNKNOWN) {
                return known == GroupVerdicts.RIGHT;
            }
            boolean right = isRight(place, element, before, state);
            memory.asked(atOnce ? GroupTuples.ALL : place, element, before, state, right);
            var next = memory.verdicts();
            next.put(place, key(next, place, element, before, state), right);
            return right;
        }
    }

    private boolean isRight(int place, int element, int[] before, int[] state) {
        if (atOnce) {
            return tuples.right(before, state);
        }
        int about = tuples.elementOf(place, element, before, state);
        return inPairs && !memory.isByParts()
                ? rightWithEach(place, about, before, state)
                : tuples.right(place, about, before, state);
    }

    /// True when this element of this place is right with every element of the other one.
    private boolean rightWithEach(int place, int element, int[] before, int[] state) {
        int other = places.size() - 1 - place;
        var at = places.get(other);
        return at.elements(at.view(before, state)).stream()
                .allMatch(each -> rightTogether(place, element, other, each));
    }

    private boolean rightTogether(int place, int element, int other, int otherElement) {
        int known = ofTwo.get(place).get(element, otherElement);
        if (known == PairMap.ABSENT) {
            known = tuples.failTogether(place, element, other, otherElement) ? 1 : 0;
            ofTwo.get(place).put(element, otherElement, known);
        }
        return known == 0;
    }

    /// Every wrong tuple.
    void failures(int[] before, int[] state, Consumer<FalseTuple> into) {
        tuples.failures(before, state, into);
    }
}

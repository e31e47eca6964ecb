package dev.ironwright.prover.lemmas;

import com.google.common.collect.Iterables;

import dev.ironwright.invariants.induction.kind.NumberKind;
import dev.ironwright.invariants.induction.kind.NumberKinds;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// Finds the samples from which further walks are most likely to refute a false lemma.
///
/// A *situation* describes two hosts, or a host and a packet, by their discrete fields and by the
/// order of their numbers. A state is rare if it was the first with a situation that few have had.
final class RareStates {
    private static final int MAX_PACKETS = 100;
    private static final int MAX_NUMBERS = 12;
    private static final int TOURNAMENT_SIZE = 6;

    /// A value without its host ids.
    private static final class Outline {
        final long[] numbers = new long[MAX_NUMBERS];
        final int[] kinds = new int[MAX_NUMBERS];
        int numberCount;
        long hash;
    }

    private static final class Situation {
        final State first;
        int count;

        Situation(State first) {
            this.first = first;
        }
    }

    private final List<Sort> sorts;
    private final NumberKinds numberKinds;
    private final List<NumberKind> kinds = new ArrayList<>();
    private final Map<Datum, Outline> outlines = new HashMap<>();
    private final Map<Long, Situation> situations = new HashMap<>();
    private final List<Situation> starts = new ArrayList<>();

    RareStates(List<Sort> sorts, Model model) {
        this.sorts = sorts;
        numberKinds = new NumberKinds(model);
    }

    /// Counts the situations that the step into a state has changed, and returns true if one is new.
    boolean add(State state) {
        int knownCount = situations.size();
        for (var sort : sorts) {
            var members = state.membersOf(sort);
            var previous = state.earlier(1).membersOf(sort);
            for (int i = sort.isPacket() ? members.length - 1 : 0;
                    i >= 0 && i < members.length;
                    i++) {
                if (i >= previous.length || !members[i].equals(previous[i])) {
                    addPairs(members[i], sort, state);
                }
            }
        }
        return situations.size() > knownCount;
    }

    private void addPairs(Datum member, Sort ownSort, State state) {
        var changed = outlineOf(member, ownSort);
        for (var sort : sorts) {
            for (int i = 0; !sort.isPacket() && i < state.membersOf(sort).length; i++) {
                var other = state.membersOf(sort)[i];
                long hash =
                        mix(
                                relate(changed, outlineOf(other, sort)),
                                Math.min(state.membersOf(sort).length / 2, 2));
                var situation =
                        situations.computeIfAbsent(
                                mix(hash, other.equals(member) ? 1 : 0), _ -> new Situation(state));
                if (situation.count++ == 0
                        && sorts.stream().mapToInt(it -> state.membersOf(it).length).sum()
                                < MAX_PACKETS) {
                    starts.add(situation);
                }
            }
        }
    }

    /// Returns a rare state, which thereby becomes less likely to be chosen again.
    Optional<State> choose(SplittableRandom random) {
        if (starts.isEmpty()) {
            return Optional.empty();
        }
        var rarest =
                random.ints(TOURNAMENT_SIZE, 0, starts.size())
                        .mapToObj(starts::get)
                        .min(Comparator.comparingInt(it -> it.count))
                        .orElseThrow();
        rarest.count++;
        return Optional.of(rarest.first);
    }

    private static long relate(Outline a, Outline b) {
        long hash = mix(mix(0, a.hash), b.hash);
        for (int i = 0; i < a.numberCount; i++) {
            for (int j = 0; j < b.numberCount; j++) {
                if (a.kinds[i] == b.kinds[j]) {
                    hash = mix(hash, Long.compare(a.numbers[i], b.numbers[j]));
                }
            }
        }
        return hash;
    }

    private static long mix(long hash, long value) {
        return Long.rotateLeft((hash + value + 2) * 0x9E3779B97F4A7C15L, 23);
    }

    private Outline outlineOf(Datum member, Sort sort) {
        return outlines.computeIfAbsent(
                member,
                _ -> {
                    var outline = new Outline();
                    outline.hash = sort.index();
                    describe(member, new NumberKind(), outline);
                    outline.hash = relate(outline, outline);
                    return outline;
                });
    }

    private void describe(Datum value, NumberKind kind, Outline outline) {
        switch (value.object()) {
            case HostId _ -> {}
            case Long _, String _ -> {
                if (outline.numberCount < MAX_NUMBERS) {
                    if (!Iterables.any(kinds, kind::isSameAs)) {
                        kinds.add(kind);
                    }
                    outline.kinds[outline.numberCount] = Iterables.indexOf(kinds, kind::isSameAs);
                    outline.numbers[outline.numberCount++] =
                            value.object() instanceof String ? value.hashCode() : value.number();
                }
            }
            case Record record -> {
                int index = 0;
                for (var component : Records.components(record.getClass())) {
                    describe(
                            value.part(index++),
                            numberKinds.ofMember(component.getName()),
                            outline);
                }
            }
            default -> {
                var elements = value.object() instanceof Set ? value.keys() : value.parts();
                outline.hash = mix(outline.hash, value.number() + Math.min(elements.size(), 2));
                elements.subList(0, Math.min(elements.size(), 2))
                        .forEach(it -> describe(it, kind.element(), outline));
            }
        }
    }
}

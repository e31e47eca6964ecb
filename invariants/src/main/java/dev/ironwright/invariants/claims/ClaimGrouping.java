package dev.ironwright.invariants.claims;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.ClaimType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Builds one [ClaimGroup] for each combination of hosts, channels and variables that claims
/// quantify over.
///
/// The search discovers channels as packets are sent and never removes one, so each update only
/// adds the groups that involve a new channel.
final class ClaimGrouping {

    private final Tables tables;
    private final ObservedParts places;
    private final List<Member> members;
    private final Map<ObservedPart, Integer> numbers = new HashMap<>();
    private final Map<Key, ClaimGroup> groups = new HashMap<>();

    /// A claim, with the current and previously grouped state parts of each of its components.
    private static final class Member {
        final ClaimType type;
        final ClaimEvaluator evaluator;
        final Optional<ObservedPart> candidates;
        final List<List<ObservedPart>> now = new ArrayList<>();
        final List<Set<ObservedPart>> before = new ArrayList<>();
        boolean begun;

        Member(ClaimType type, ClaimEvaluator evaluator, Optional<ObservedPart> candidates) {
            this.type = type;
            this.evaluator = evaluator;
            this.candidates = candidates;
            evaluator
                    .stateComponents()
                    .forEach(_ -> {
                        now.add(List.of());
                        before.add(new HashSet<>());
                    });
        }
    }

    /// Identifies a [ClaimGroup] by the indices of the state parts that it observes.
    ///
    /// @param candidates the index of the source of witness candidates, or -1
    private record Key(ImmutableIntArray places, ImmutableIntArray twice, int candidates) {

        /// An additive hash would collide for the many sets of hosts with equal sums.
        @Override
        public int hashCode() {
            int hash = candidates;
            for (int i = 0; i < places.length(); i++) {
                hash = (hash ^ places.get(i)) * 0x9E3779B1;
                hash ^= hash >>> 15;
            }
            return hash + twice.length();
        }
    }

    ClaimGrouping(Tables tables, ObservedParts places, List<ClaimTable.Part> parts) {
        this.tables = tables;
        this.places = places;
        members =
                parts.stream()
                        .map(part -> new Member(part.type(), part.evaluator(), part.candidates()))
                        .toList();
    }

    /// Returns the groups added since the last call. Callers must hold the lock on the tables.
    List<ClaimGroup> newGroups() {
        var added = new ArrayList<ClaimGroup>();
        for (var member : members) {
            if (refreshParts(member)) {
                var assignments = new LinkedHashMap<ImmutableIntArray, List<List<ObservedPart>>>();
                assign(member, assignments);
                assignments.forEach((set, chosen) -> group(member, set, chosen, added));
            }
        }
        return added;
    }

    /// Updates the parts that a claim ranges over, and returns true if any is new.
    private boolean refreshParts(Member member) {
        boolean added = !member.begun;
        member.begun = true;
        for (int i = 0; i < member.now.size(); i++) {
            member.before.get(i).addAll(member.now.get(i));
            int component = member.evaluator.stateComponents().get(i);
            member.now.set(i, places.of(member.type.components().get(component)));
            added |= member.now.get(i).size() > member.before.get(i).size();
        }
        return added;
    }

    /// Enumerates the assignments of parts to components that use a new part, by set of parts.
    private void assign(Member member, Map<ImmutableIntArray, List<List<ObservedPart>>> into) {
        int components = member.now.size();
        if (components == 0) {
            into.put(ImmutableIntArray.of(), List.of(List.of()));
        }
        for (int firstNew = 0; firstNew < components; firstNew++) {
            var choices = new ArrayList<List<ObservedPart>>();
            for (int i = 0; i < components; i++) {
                var before = member.before.get(i);
                int order = Integer.compare(i, firstNew);
                choices.add(
                        order > 0
                                ? member.now.get(i)
                                : member.now.get(i).stream()
                                        .filter(place -> before.contains(place) == order < 0)
                                        .toList());
            }
            if (choices.stream().noneMatch(List::isEmpty)) {
                choose(choices, new ArrayList<>(), into);
            }
        }
    }

    private void choose(
            List<List<ObservedPart>> choices,
            List<ObservedPart> chosen,
            Map<ImmutableIntArray, List<List<ObservedPart>>> into) {
        if (chosen.size() == choices.size()) {
            into.computeIfAbsent(numbers(chosen), _ -> new ArrayList<>(2)).add(List.copyOf(chosen));
            return;
        }
        for (var place : choices.get(chosen.size())) {
            chosen.add(place);
            choose(choices, chosen, into);
            chosen.removeLast();
        }
    }

    /// Returns the sorted, distinct indices of these parts.
    private ImmutableIntArray numbers(List<ObservedPart> some) {
        return ImmutableIntArray.copyOf(
                some.stream().mapToInt(this::number).sorted().distinct().toArray());
    }

    private int number(ObservedPart place) {
        return numbers.computeIfAbsent(place, _ -> numbers.size());
    }

    private void group(
            Member member,
            ImmutableIntArray set,
            List<List<ObservedPart>> assignments,
            List<ClaimGroup> added) {
        var twice = new HashSet<ObservedPart>();
        for (var assignment : assignments) {
            var once = new HashSet<ObservedPart>();
            assignment.stream().filter(place -> !once.add(place)).forEach(twice::add);
        }
        var key =
                new Key(
                        set,
                        numbers(List.copyOf(twice)),
                        member.candidates.map(this::number).orElse(-1));
        var group = groups.get(key);
        if (group == null) {
            var inOrder = assignments.getFirst().stream().distinct().toList();
            group = new ClaimGroup(tables, inOrder, twice, member.candidates, places);
            groups.put(key, group);
            added.add(group);
        }
        for (var assignment : assignments) {
            group.assign(member.evaluator, assignment);
        }
    }
}

package dev.ironwright.invariants.claims.cache;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.PreparedClaim;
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
/// The search discovers channels as packets are sent and never removes one, so each update
/// only adds the groups that involve a new channel.
final class ClaimGrouping {

    private final Tables tables;
    private final CacheContext context;
    private final List<Member> members;
    private final Map<ObservedPart, Integer> partIndices = new HashMap<>();
    private final Map<Key, ClaimGroup> groups = new HashMap<>();

    /// A claim, with the current and previously grouped state parts of each of its
    /// components.
    private static final class Member {
        final ClaimType type;
        final ClaimEvaluator evaluator;
        final Optional<ObservedPart> candidates;
        final List<List<ObservedPart>> currentParts = new ArrayList<>();
        final List<Set<ObservedPart>> groupedParts = new ArrayList<>();
        boolean initialized;

        Member(ClaimType type, ClaimEvaluator evaluator, Optional<ObservedPart> candidates) {
            this.type = type;
            this.evaluator = evaluator;
            this.candidates = candidates;
            evaluator
                    .stateComponents()
                    .forEach(_ -> {
                        currentParts.add(List.of());
                        groupedParts.add(new HashSet<>());
                    });
        }
    }

    /// Identifies a [ClaimGroup] by the indices of the state parts that it observes.
    ///
    /// @param candidates the index of the source of witness candidates, or -1
    private record Key(ImmutableIntArray parts, ImmutableIntArray repeatedParts, int candidates) {

        /// An additive hash would collide for the many sets of hosts with equal sums.
        @Override
        public int hashCode() {
            int hash = candidates;
            for (int i = 0; i < parts.length(); i++) {
                hash = (hash ^ parts.get(i)) * 0x9E3779B1;
                hash ^= hash >>> 15;
            }
            return hash + repeatedParts.length();
        }
    }

    ClaimGrouping(Tables tables, CacheContext context, List<PreparedClaim> claims) {
        this.tables = tables;
        this.context = context;
        members =
                claims.stream()
                        .map(claim ->
                                new Member(claim.type(), claim.evaluator(), claim.candidates()))
                        .toList();
    }

    /// Returns the groups added since the last call.
    List<ClaimGroup> newGroups() {
        assert Thread.holdsLock(tables);
        var added = new ArrayList<ClaimGroup>();
        for (var member : members) {
            if (refreshParts(member)) {
                var assignments = new LinkedHashMap<ImmutableIntArray, List<List<ObservedPart>>>();
                assign(member, assignments);
                assignments.forEach(
                        (partSet, chosenParts) -> addToGroup(member, partSet, chosenParts, added));
            }
        }
        return added;
    }

    /// Updates the parts of the state that a claim quantifies over, and returns true if any
    /// of them is new.
    private boolean refreshParts(Member member) {
        boolean added = !member.initialized;
        member.initialized = true;
        for (int i = 0; i < member.currentParts.size(); i++) {
            member.groupedParts.get(i).addAll(member.currentParts.get(i));
            int component = member.evaluator.stateComponents().get(i);
            member.currentParts.set(i, context.parts().of(member.type.components().get(component)));
            added |= member.currentParts.get(i).size() > member.groupedParts.get(i).size();
        }
        return added;
    }

    /// Enumerates every assignment of state parts to the claim's components that uses at
    /// least one new part, and groups the assignments by the set of parts that they use.
    private void assign(Member member, Map<ImmutableIntArray, List<List<ObservedPart>>> into) {
        int components = member.currentParts.size();
        if (components == 0) {
            into.put(ImmutableIntArray.of(), List.of(List.of()));
        }
        for (int firstNew = 0; firstNew < components; firstNew++) {
            var choices = new ArrayList<List<ObservedPart>>();
            for (int i = 0; i < components; i++) {
                var groupedParts = member.groupedParts.get(i);
                int order = Integer.compare(i, firstNew);
                choices.add(
                        order > 0
                                ? member.currentParts.get(i)
                                : member.currentParts.get(i).stream()
                                        .filter(part -> groupedParts.contains(part) == order < 0)
                                        .toList());
            }
            if (choices.stream().noneMatch(List::isEmpty)) {
                enumerateAssignments(choices, new ArrayList<>(), into);
            }
        }
    }

    private void enumerateAssignments(
            List<List<ObservedPart>> choices,
            List<ObservedPart> chosenParts,
            Map<ImmutableIntArray, List<List<ObservedPart>>> into) {
        if (chosenParts.size() == choices.size()) {
            into.computeIfAbsent(indicesOf(chosenParts), _ -> new ArrayList<>(2))
                    .add(List.copyOf(chosenParts));
            return;
        }
        for (var part : choices.get(chosenParts.size())) {
            chosenParts.add(part);
            enumerateAssignments(choices, chosenParts, into);
            chosenParts.removeLast();
        }
    }

    /// Returns the sorted, distinct indices of these parts.
    private ImmutableIntArray indicesOf(List<ObservedPart> parts) {
        return ImmutableIntArray.copyOf(
                parts.stream().mapToInt(this::indexOf).sorted().distinct().toArray());
    }

    private int indexOf(ObservedPart part) {
        return partIndices.computeIfAbsent(part, _ -> partIndices.size());
    }

    private void addToGroup(
            Member member,
            ImmutableIntArray partSet,
            List<List<ObservedPart>> assignments,
            List<ClaimGroup> added) {
        var repeatedParts = new HashSet<ObservedPart>();
        for (var assignment : assignments) {
            var distinctParts = new HashSet<ObservedPart>();
            assignment.stream()
                    .filter(part -> !distinctParts.add(part))
                    .forEach(repeatedParts::add);
        }
        var key =
                new Key(
                        partSet,
                        indicesOf(List.copyOf(repeatedParts)),
                        member.candidates.map(this::indexOf).orElse(-1));
        var group = groups.get(key);
        if (group == null) {
            var orderedParts = assignments.getFirst().stream().distinct().toList();
            group = new ClaimGroup(tables, orderedParts, repeatedParts, member.candidates, context);
            groups.put(key, group);
            added.add(group);
        }
        for (var assignment : assignments) {
            group.assign(member.evaluator, assignment);
        }
    }
}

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
    private final List<Member> groupedClaims;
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
        groupedClaims =
                claims.stream()
                        .map(claim ->
                                new Member(claim.type(), claim.evaluator(), claim.candidates()))
                        .toList();
    }

    /// Returns the groups added since the last call.
    List<ClaimGroup> newGroups() {
        assert Thread.holdsLock(tables);
        var addedGroups = new ArrayList<ClaimGroup>();
        for (var groupedClaim : groupedClaims) {
            if (refreshQuantifiedParts(groupedClaim)) {
                var assignments = new LinkedHashMap<ImmutableIntArray, List<List<ObservedPart>>>();
                assign(groupedClaim, assignments);
                assignments.forEach((partSet, chosenParts) ->
                        addToGroup(groupedClaim, partSet, chosenParts, addedGroups));
            }
        }
        return addedGroups;
    }

    /// Refreshes the list of hosts, channels and variables that a claim quantifies over.
    /// Returns true on the first call, or if the search has discovered a new channel since the
    /// last call.
    private boolean refreshQuantifiedParts(Member groupedClaim) {
        boolean hasNewParts = !groupedClaim.initialized;
        groupedClaim.initialized = true;
        for (int i = 0; i < groupedClaim.currentParts.size(); i++) {
            groupedClaim.groupedParts.get(i).addAll(groupedClaim.currentParts.get(i));
            int component = groupedClaim.evaluator.stateComponents().get(i);
            groupedClaim.currentParts.set(
                    i, context.parts().of(groupedClaim.type.components().get(component)));
            hasNewParts |=
                    groupedClaim.currentParts.get(i).size()
                            > groupedClaim.groupedParts.get(i).size();
        }
        return hasNewParts;
    }

    /// Enumerates the new ways to bind a claim's quantified variables to hosts, channels and
    /// other parts of the state. Bindings that use the same set of parts are stored under the
    /// same map key.
    private void assign(
            Member groupedClaim,
            Map<ImmutableIntArray, List<List<ObservedPart>>> assignmentsByPartSet) {
        int components = groupedClaim.currentParts.size();
        if (components == 0) {
            assignmentsByPartSet.put(ImmutableIntArray.of(), List.of(List.of()));
        }
        for (int firstNewComponent = 0; firstNewComponent < components; firstNewComponent++) {
            var choices = new ArrayList<List<ObservedPart>>();
            for (int i = 0; i < components; i++) {
                var groupedParts = groupedClaim.groupedParts.get(i);
                int comparedToFirstNew = Integer.compare(i, firstNewComponent);
                choices.add(
                        comparedToFirstNew > 0
                                ? groupedClaim.currentParts.get(i)
                                : groupedClaim.currentParts.get(i).stream()
                                        .filter(part ->
                                                groupedParts.contains(part)
                                                        == comparedToFirstNew < 0)
                                        .toList());
            }
            if (choices.stream().noneMatch(List::isEmpty)) {
                enumerateAssignments(choices, new ArrayList<>(), assignmentsByPartSet);
            }
        }
    }

    private void enumerateAssignments(
            List<List<ObservedPart>> choices,
            List<ObservedPart> chosenParts,
            Map<ImmutableIntArray, List<List<ObservedPart>>> assignmentsByPartSet) {
        if (chosenParts.size() == choices.size()) {
            assignmentsByPartSet
                    .computeIfAbsent(indicesOf(chosenParts), _ -> new ArrayList<>(2))
                    .add(List.copyOf(chosenParts));
            return;
        }
        for (var part : choices.get(chosenParts.size())) {
            chosenParts.add(part);
            enumerateAssignments(choices, chosenParts, assignmentsByPartSet);
            chosenParts.removeLast();
        }
    }

    /// Returns the indices of the given parts of the state, sorted and without duplicates.
    private ImmutableIntArray indicesOf(List<ObservedPart> parts) {
        return ImmutableIntArray.copyOf(
                parts.stream().mapToInt(this::indexOf).sorted().distinct().toArray());
    }

    private int indexOf(ObservedPart part) {
        return partIndices.computeIfAbsent(part, _ -> partIndices.size());
    }

    private void addToGroup(
            Member groupedClaim,
            ImmutableIntArray partSet,
            List<List<ObservedPart>> assignments,
            List<ClaimGroup> addedGroups) {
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
                        groupedClaim.candidates.map(this::indexOf).orElse(-1));
        var group = groups.get(key);
        if (group == null) {
            var orderedParts = assignments.getFirst().stream().distinct().toList();
            group =
                    new ClaimGroup(
                            tables, orderedParts, repeatedParts, groupedClaim.candidates, context);
            groups.put(key, group);
            addedGroups.add(group);
        }
        for (var assignment : assignments) {
            group.assign(groupedClaim.evaluator, assignment);
        }
    }
}

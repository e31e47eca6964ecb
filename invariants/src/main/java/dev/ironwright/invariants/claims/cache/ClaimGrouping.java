package dev.ironwright.invariants.claims.cache;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.ObservedParts;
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

    private final Tables transitionTables;
    private final CacheContext cacheContext;
    private final ObservedParts.Lookup partLookup;
    private final List<GroupedClaim> groupedClaims;
    private final Map<ObservedPart, Integer> indicesByPart = new HashMap<>();
    private final Map<GroupKey, ClaimGroup> groupsByKey = new HashMap<>();

    /// A claim, with the current and previously grouped state parts of each of its
    /// components.
    private static final class GroupedClaim {
        final ClaimType claimType;
        final ClaimEvaluator evaluator;
        final Optional<ObservedPart> witnessSource;
        final List<List<ObservedPart>> currentParts = new ArrayList<>();
        final List<Set<ObservedPart>> groupedParts = new ArrayList<>();
        boolean isInitialized;

        GroupedClaim(
                ClaimType claimType,
                ClaimEvaluator evaluator,
                Optional<ObservedPart> witnessSource) {
            this.claimType = claimType;
            this.evaluator = evaluator;
            this.witnessSource = witnessSource;
            evaluator
                    .stateComponentIndices()
                    .forEach(_ -> {
                        currentParts.add(List.of());
                        groupedParts.add(new HashSet<>());
                    });
        }
    }

    /// Identifies a [ClaimGroup] by the indices of the state parts that it observes.
    ///
    /// @param witnessSourceIndex the index of the source of witness candidates, or -1
    private record GroupKey(
            ImmutableIntArray partIndices,
            ImmutableIntArray repeatedPartIndices,
            int witnessSourceIndex) {

        /// An additive hash would collide for the many sets of hosts with equal sums.
        @Override
        public int hashCode() {
            int hash = witnessSourceIndex;
            for (int i = 0; i < partIndices.length(); i++) {
                hash = (hash ^ partIndices.get(i)) * 0x9E3779B1;
                hash ^= hash >>> 15;
            }
            return hash + repeatedPartIndices.length();
        }
    }

    ClaimGrouping(
            Tables transitionTables,
            CacheContext cacheContext,
            ObservedParts.Lookup partLookup,
            List<PreparedClaim> claims) {
        this.partLookup = partLookup;
        this.transitionTables = transitionTables;
        this.cacheContext = cacheContext;
        groupedClaims =
                claims.stream()
                        .map(claim ->
                                new GroupedClaim(
                                        claim.claimType(),
                                        claim.evaluator(),
                                        claim.witnessSource()))
                        .toList();
    }

    /// Returns the groups added since the last call.
    List<ClaimGroup> createNewGroups() {
        assert Thread.holdsLock(transitionTables);
        var addedGroups = new ArrayList<ClaimGroup>();
        for (var groupedClaim : groupedClaims) {
            if (refreshQuantifiedParts(groupedClaim)) {
                var assignments = new LinkedHashMap<ImmutableIntArray, List<List<ObservedPart>>>();
                collectNewAssignments(groupedClaim, assignments);
                assignments.forEach((partIndexSet, chosenParts) ->
                        addToGroup(groupedClaim, partIndexSet, chosenParts, addedGroups));
            }
        }
        return addedGroups;
    }

    /// Refreshes the list of hosts, channels and variables that a claim quantifies over.
    /// Returns true on the first call, or if the search has discovered a new channel since the
    /// last call.
    private boolean refreshQuantifiedParts(GroupedClaim groupedClaim) {
        boolean hasNewParts = !groupedClaim.isInitialized;
        groupedClaim.isInitialized = true;
        for (int i = 0; i < groupedClaim.currentParts.size(); i++) {
            groupedClaim.groupedParts.get(i).addAll(groupedClaim.currentParts.get(i));
            int componentIndex = groupedClaim.evaluator.stateComponentIndices().get(i);
            var component = groupedClaim.claimType.components().get(componentIndex);
            groupedClaim.currentParts.set(i, partLookup.partsOf(groupedClaim.claimType, component));
            hasNewParts |=
                    groupedClaim.currentParts.get(i).size()
                            > groupedClaim.groupedParts.get(i).size();
        }
        return hasNewParts;
    }

    /// Adds to the map each assignment of a claim's quantified variables to parts of the
    /// state, such as hosts and channels, that uses at least one newly discovered part. Each
    /// map key holds the indices of the parts that its assignments use.
    private void collectNewAssignments(
            GroupedClaim groupedClaim,
            Map<ImmutableIntArray, List<List<ObservedPart>>> assignmentsByPartSet) {
        int componentCount = groupedClaim.currentParts.size();
        if (componentCount == 0) {
            assignmentsByPartSet.put(ImmutableIntArray.of(), List.of(List.of()));
        }
        for (int firstNewComponentIndex = 0;
                firstNewComponentIndex < componentCount;
                firstNewComponentIndex++) {
            var choicesByComponent = new ArrayList<List<ObservedPart>>();
            for (int i = 0; i < componentCount; i++) {
                var groupedParts = groupedClaim.groupedParts.get(i);
                int comparedToFirstNew = Integer.compare(i, firstNewComponentIndex);
                choicesByComponent.add(
                        comparedToFirstNew > 0
                                ? groupedClaim.currentParts.get(i)
                                : groupedClaim.currentParts.get(i).stream()
                                        .filter(observedPart ->
                                                groupedParts.contains(observedPart)
                                                        == comparedToFirstNew < 0)
                                        .toList());
            }
            if (choicesByComponent.stream().noneMatch(List::isEmpty)) {
                enumerateAssignments(choicesByComponent, new ArrayList<>(), assignmentsByPartSet);
            }
        }
    }

    private void enumerateAssignments(
            List<List<ObservedPart>> choicesByComponent,
            List<ObservedPart> chosenParts,
            Map<ImmutableIntArray, List<List<ObservedPart>>> assignmentsByPartSet) {
        if (chosenParts.size() == choicesByComponent.size()) {
            assignmentsByPartSet
                    .computeIfAbsent(indicesOf(chosenParts), _ -> new ArrayList<>(2))
                    .add(List.copyOf(chosenParts));
            return;
        }
        for (var observedPart : choicesByComponent.get(chosenParts.size())) {
            chosenParts.add(observedPart);
            enumerateAssignments(choicesByComponent, chosenParts, assignmentsByPartSet);
            chosenParts.removeLast();
        }
    }

    /// Returns the indices of the given parts of the state, sorted and without duplicates.
    private ImmutableIntArray indicesOf(List<ObservedPart> observedParts) {
        return ImmutableIntArray.copyOf(
                observedParts.stream().mapToInt(this::indexOf).sorted().distinct().toArray());
    }

    private int indexOf(ObservedPart observedPart) {
        return indicesByPart.computeIfAbsent(observedPart, _ -> indicesByPart.size());
    }

    private void addToGroup(
            GroupedClaim groupedClaim,
            ImmutableIntArray partIndexSet,
            List<List<ObservedPart>> assignments,
            List<ClaimGroup> addedGroups) {
        var repeatedParts = new HashSet<ObservedPart>();
        for (var assignment : assignments) {
            var distinctParts = new HashSet<ObservedPart>();
            assignment.stream()
                    .filter(observedPart -> !distinctParts.add(observedPart))
                    .forEach(repeatedParts::add);
        }
        var groupKey =
                new GroupKey(
                        partIndexSet,
                        indicesOf(List.copyOf(repeatedParts)),
                        groupedClaim.witnessSource.map(this::indexOf).orElse(-1));
        var group = groupsByKey.get(groupKey);
        if (group == null) {
            var orderedParts = assignments.getFirst().stream().distinct().toList();
            group =
                    new ClaimGroup(
                            transitionTables,
                            orderedParts,
                            repeatedParts,
                            groupedClaim.witnessSource,
                            cacheContext);
            groupsByKey.put(groupKey, group);
            addedGroups.add(group);
        }
        for (var assignment : assignments) {
            group.addClaim(groupedClaim.evaluator, assignment);
        }
    }
}

package dev.ironwright.invariants.induction.learner;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// What a model's code and executions suggest about its lemmas. No verdict depends on it.
///
/// @param thresholds the sizes with which sets of each role's hosts are compared, highest first
/// @param configurationFields the names of the sets of whose size the code takes a fraction
/// @param orderedRoles the roles whose hosts the code tells apart by their indices
/// @param ringRoles the roles whose hosts send to their successors
/// @param moduli the size of each role that the code divides numbers by
/// @param orderedFields the names of the fields that the code compares by order
/// @param countedMessages the packets whose senders some host collects
/// @param broadcastMessages the packets that some step sends to several hosts
/// @param removesPackets whether a packet can leave the network
/// @param durations the constants and terms over the bounds by which the code shifts a tick
public record ModelHints(
        Map<Sort, List<Threshold>> thresholds,
        Set<String> configurationFields,
        Set<String> orderedRoles,
        Set<String> ringRoles,
        Map<String, Expression> moduli,
        Set<String> orderedFields,
        Set<Sort> countedMessages,
        Set<Sort> broadcastMessages,
        boolean removesPackets,
        List<Expression> durations) {
    /// Returns true for a stored set of hosts whose majorities are quorums.
    boolean isConfiguration(Expression term) {
        return term.isSet()
                && term.guards().isEmpty()
                && configurationFields.contains(term.fieldName());
    }

    /// Returns true if the code compares any set of hosts with the size of a quorum.
    boolean hasQuorums() {
        return !configurationFields.isEmpty()
                || !thresholds.values().stream().allMatch(List::isEmpty);
    }

    List<Threshold> thresholdsOf(Sort role) {
        return thresholds.getOrDefault(role, List.of());
    }
}

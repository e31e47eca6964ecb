package dev.ironwright.invariants.induction.learner;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// What a model's code and executions suggest about its lemmas. No verdict depends on it.
///
/// @param thresholds the sizes with which sets of each role's hosts are compared, highest first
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
        Set<String> orderedRoles,
        Set<String> ringRoles,
        Map<String, Expression> moduli,
        Set<String> orderedFields,
        Set<Sort> countedMessages,
        Set<Sort> broadcastMessages,
        boolean removesPackets,
        List<Expression> durations) {
    List<Threshold> thresholdsOf(Sort role) {
        return thresholds.getOrDefault(role, List.of());
    }
}

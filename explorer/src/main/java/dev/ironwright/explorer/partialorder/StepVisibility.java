package dev.ironwright.explorer.partialorder;

import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;

import java.util.function.Predicate;

/// Decides whether a host step or a packet loss is visible to the checked claims, which
/// restricts partial-order reduction.
final class StepVisibility {

    private final LocalGraph localGraph;
    private final ClaimVisibility claimVisibility;
    private final ClaimReadSet allClaimReads;
    private final ClaimReadSet stateClaimReads;
    private final ClaimReadSet stepClaimReads;
    private final boolean hasStepClaims;

    StepVisibility(LocalGraph localGraph, ClaimVisibility claimVisibility) {
        this.localGraph = localGraph;
        this.claimVisibility = claimVisibility;
        allClaimReads = readSetOfClaims(_ -> true);
        stateClaimReads =
                readSetOfClaims(claim ->
                        claim.is(Invariant.class)
                                || claim.is(Witnessed.class)
                                || claim.is(Reachable.class));
        stepClaimReads = readSetOfClaims(StepVisibility::isStepClaim);
        hasStepClaims = claimVisibility.claims().stream().anyMatch(StepVisibility::isStepClaim);
    }

    private static boolean isStepClaim(ClaimType claim) {
        return claim.is(StepInvariant.class) || claim.is(Refinement.class);
    }

    private ClaimReadSet readSetOfClaims(Predicate<ClaimType> claimFilter) {
        return new ClaimReadSet(
                localGraph.instance(),
                claimVisibility.claims().stream().filter(claimFilter).toList());
    }

    /// Returns true if a move is invisible to state claims: every global state that violates a
    /// claim or satisfies a goal still does after the move.
    boolean isInvisibleToStateClaims(
            int hostIndex,
            int hostStateId,
            int stepIndex,
            LocalStepOutcomes.LocalTransition transition) {
        return (!transition.observedByGhost() || !stateClaimReads.readsGhostVariables())
                && (hostStateId == transition.nextStateId()
                        || claimVisibility.keeps(hostIndex, hostStateId, transition.nextStateId()))
                && transition.sentPacketIds().stream()
                        .noneMatch(
                                packetId -> stateClaimReads.readsAsCollection(messageOf(packetId)))
                && !consumesReadPacket(stateClaimReads, hostIndex, stepIndex);
    }

    /// Returns true if a move changes nothing that a step claim reads.
    boolean isInvisibleToStepClaims(
            int hostIndex,
            int hostStateId,
            int stepIndex,
            LocalStepOutcomes.LocalTransition transition) {
        return !hasStepClaims
                || (!transition.observedByGhost() || !stepClaimReads.readsGhostVariables())
                        && (hostStateId == transition.nextStateId()
                                || !stepClaimReads.readsHost(hostIndex))
                        && transition.sentPacketIds().stream()
                                .noneMatch(packetId ->
                                        stepClaimReads.readsMessage(messageOf(packetId)))
                        && !consumesReadPacket(stepClaimReads, hostIndex, stepIndex);
    }

    /// Returns true if the loss of a packet is invisible to state claims.
    boolean isLossInvisibleToStates(int packetId) {
        return !stateClaimReads.readsMessage(messageOf(packetId));
    }

    /// Returns true if the loss of a packet is invisible to step claims.
    boolean isLossInvisibleToSteps(int packetId) {
        return !stepClaimReads.readsMessage(messageOf(packetId));
    }

    /// Returns true if no claim reads packets of this type.
    boolean isUnreadByClaims(int packetId) {
        return !allClaimReads.readsMessage(messageOf(packetId));
    }

    private boolean consumesReadPacket(ClaimReadSet claimReads, int hostIndex, int stepIndex) {
        int packetId = localGraph.deliveredPacketId(hostIndex, stepIndex);
        return packetId >= 0
                && localGraph.network().consumes()
                && claimReads.readsMessage(messageOf(packetId));
    }

    private Message messageOf(int packetId) {
        return localGraph.packetWithId(packetId).message();
    }
}

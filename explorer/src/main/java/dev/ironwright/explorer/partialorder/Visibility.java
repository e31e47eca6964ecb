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
final class Visibility {

    private final LocalGraph graph;
    private final ClaimVisibility visibility;
    private final ClaimReads allReads;
    private final ClaimReads stateClaimReads;
    private final ClaimReads stepClaimReads;
    private final boolean watchesSteps;

    Visibility(LocalGraph graph, ClaimVisibility visibility) {
        this.graph = graph;
        this.visibility = visibility;
        allReads = read(_ -> true);
        stateClaimReads =
                read(claim ->
                        claim.is(Invariant.class)
                                || claim.is(Witnessed.class)
                                || claim.is(Reachable.class));
        stepClaimReads = read(Visibility::isStepClaim);
        watchesSteps = visibility.claims().stream().anyMatch(Visibility::isStepClaim);
    }

    private static boolean isStepClaim(ClaimType claim) {
        return claim.is(StepInvariant.class) || claim.is(Refinement.class);
    }

    private ClaimReads read(Predicate<ClaimType> kind) {
        return new ClaimReads(graph.instance(), visibility.claims().stream().filter(kind).toList());
    }

    /// Returns true if a move is invisible to state claims: every global state that violates a
    /// claim or satisfies a goal still does after the move.
    boolean hides(int host, int state, int element, LocalOutcomes.Move move) {
        return (!move.observed() || !stateClaimReads.readsGhost())
                && (state == move.next() || visibility.keeps(host, state, move.next()))
                && move.sends().stream().noneMatch(p -> stateClaimReads.readsTogether(message(p)))
                && !consumesReadPacket(stateClaimReads, host, element);
    }

    /// Returns true if a move changes nothing that a step claim reads.
    boolean hidesStep(int host, int state, int element, LocalOutcomes.Move move) {
        return !watchesSteps
                || (!move.observed() || !stepClaimReads.readsGhost())
                        && (state == move.next() || !stepClaimReads.readsHost(host))
                        && move.sends().stream().noneMatch(p -> stepClaimReads.reads(message(p)))
                        && !consumesReadPacket(stepClaimReads, host, element);
    }

    /// Returns true if the loss of a packet is invisible to state claims.
    boolean hidesLoss(int packet) {
        return !stateClaimReads.reads(message(packet));
    }

    /// Returns true if the loss of a packet is invisible to step claims.
    boolean hidesLossFromSteps(int packet) {
        return !stepClaimReads.reads(message(packet));
    }

    /// Returns true if no claim reads packets of this type.
    boolean unread(int packet) {
        return !allReads.reads(message(packet));
    }

    private boolean consumesReadPacket(ClaimReads claimReads, int host, int element) {
        int packet = graph.packetOf(host, element);
        return packet >= 0 && graph.network().consumes() && claimReads.reads(message(packet));
    }

    private Message message(int packet) {
        return graph.packet(packet).message();
    }
}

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
    private final ClaimReads all;
    private final ClaimReads ofStates;
    private final ClaimReads ofSteps;
    private final boolean watchesSteps;

    Visibility(LocalGraph graph, ClaimVisibility visibility) {
        this.graph = graph;
        this.visibility = visibility;
        all = read(_ -> true);
        ofStates =
                read(claim ->
                        claim.is(Invariant.class)
                                || claim.is(Witnessed.class)
                                || claim.is(Reachable.class));
        ofSteps = read(Visibility::isOfSteps);
        watchesSteps = visibility.claims().stream().anyMatch(Visibility::isOfSteps);
    }

    private static boolean isOfSteps(ClaimType claim) {
        return claim.is(StepInvariant.class) || claim.is(Refinement.class);
    }

    private ClaimReads read(Predicate<ClaimType> kind) {
        return new ClaimReads(graph.instance(), visibility.claims().stream().filter(kind).toList());
    }

    /// True when a state that breaks a claim or meets a goal still does after this move, wherever
    /// else in the system things stand.
    boolean hides(int host, int state, int element, LocalOutcomes.Move move) {
        return (!move.seen() || !ofStates.readsGhost())
                && (state == move.next() || visibility.keeps(host, state, move.next()))
                && move.sends().stream().noneMatch(p -> ofStates.readsTogether(message(p)))
                && !takes(ofStates, host, element);
    }

    /// True when claims about steps see nothing change in this move.
    boolean hidesStep(int host, int state, int element, LocalOutcomes.Move move) {
        return !watchesSteps
                || (!move.seen() || !ofSteps.readsGhost())
                        && (state == move.next() || !ofSteps.readsHost(host))
                        && move.sends().stream().noneMatch(p -> ofSteps.reads(message(p)))
                        && !takes(ofSteps, host, element);
    }

    /// True when the loss of a packet is noticed by no claim about states.
    boolean hidesLoss(int packet) {
        return !ofStates.reads(message(packet));
    }

    /// True when the loss of a packet is noticed by no claim about steps.
    boolean hidesLossFromSteps(int packet) {
        return !ofSteps.reads(message(packet));
    }

    /// True when no claim of any kind reads packets like this.
    boolean unread(int packet) {
        return !all.reads(message(packet));
    }

    private boolean takes(ClaimReads read, int host, int element) {
        int packet = graph.packetOf(host, element);
        return packet >= 0 && graph.network().consumes() && read.reads(message(packet));
    }

    private Message message(int packet) {
        return graph.packet(packet).message();
    }
}

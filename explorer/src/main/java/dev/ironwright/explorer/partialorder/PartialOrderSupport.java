package dev.ironwright.explorer.partialorder;

import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Optional;

/// Decides whether partial-order reduction is sound for a model's actions, faults and claims.
public final class PartialOrderSupport {

    /// The kinds of claim that the reduction is known to preserve.
    private static final List<Class<? extends Claim>> PRESERVED_CLAIM_KINDS =
            List.of(
                    Invariant.class,
                    Witnessed.class,
                    Reachable.class,
                    Final.class,
                    Refinement.class);

    private PartialOrderSupport() {}

    /// Returns the reason why all interleavings must be explored, or empty if the reduction is
    /// sound.
    public static Optional<String> whyUnsupported(Instance instance) {
        if (instance.setup().faults().happen()) {
            return Optional.of("faults and clocks make the steps of all hosts dependent");
        }
        if (Capacity.of(instance.setup()).isPresent()) {
            return Optional.of("a full channel blocks its sender");
        }
        for (var action : instance.actions()) {
            if (action.type().isOfNoHost() || action.type().shared().isPresent()) {
                return Optional.of("hosts share variables");
            }
            if (action.action() instanceof PairAction<?, ?>) {
                return Optional.of("two hosts act together: " + action.type().name());
            }
            if (action.action() instanceof ReadInbox<?, ?>) {
                return Optional.of("an action reads its inbox: " + action.type().name());
            }
        }
        return instance.model().claims().stream()
                .filter(claim -> PRESERVED_CLAIM_KINDS.stream().noneMatch(claim::is))
                .findFirst()
                .map(PartialOrderSupport::whyClaimUnsupported);
    }

    /// True if losing a packet can end a deadlock, by unblocking a queue or by making the state
    /// final. The reduction only preserves states without any step, so it could miss that deadlock.
    public static boolean lossCanEndDeadlock(Instance instance) {
        var network = instance.setup().network();
        return network.loses()
                && (network.ordered()
                        || instance.model().claims().stream()
                                .filter(claim -> claim.is(Final.class))
                                .flatMap(claim -> claim.components().stream())
                                .anyMatch(PartialOrderSupport::readsPackets));
    }

    private static boolean readsPackets(Component component) {
        return component instanceof Component.Packets
                || component instanceof Component.AllPackets
                || component instanceof Component.QueuedPackets
                || component instanceof Component.Inboxes
                || component instanceof Component.Abstraction;
    }

    private static String whyClaimUnsupported(ClaimType claim) {
        return claim.is(Constraint.class)
                ? "a constraint may prune only one of two equivalent interleavings: " + claim.name()
                : "a claim may depend on the order of steps: " + claim.name();
    }
}

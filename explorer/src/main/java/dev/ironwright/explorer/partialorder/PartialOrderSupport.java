package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.Feature;
import dev.ironwright.explorer.SearchShortcut;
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
        var unsupported = SearchShortcut.PARTIAL_ORDER.firstUnsupportedIn(instance);
        if (unsupported.isPresent()) {
            return Optional.of(whyFeatureUnsupported(unsupported.get(), instance));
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
                                .anyMatch(ClaimType::readsPackets));
    }

    private static String whyFeatureUnsupported(Feature feature, Instance instance) {
        return switch (feature) {
            case CRASHES, DROPS, DUPLICATES, PARTITIONS, CLOCKS, RESETS ->
                    "faults and clocks make the steps of all hosts dependent";
            case CAPACITY -> "a full channel blocks its sender";
            case SHARED,
                    SHARED_VALUE,
                    SHARED_ACTION,
                    HOST_SHARED_ACTION,
                    SHARED_RECEIVE,
                    READ_HOSTS ->
                    "hosts share variables";
            case PAIR_ACTION ->
                    "two hosts act together: " + firstAction(PairAction.class, instance);
            case READ_INBOX ->
                    "an action reads its inbox: " + firstAction(ReadInbox.class, instance);
            default -> "it does not support " + feature.description();
        };
    }

    private static String firstAction(Class<?> kind, Instance instance) {
        return instance.actions().stream()
                .filter(it -> kind.isInstance(it.action()))
                .findFirst()
                .orElseThrow()
                .type()
                .name();
    }

    private static String whyClaimUnsupported(ClaimType claim) {
        return claim.is(Constraint.class)
                ? "a constraint may prune only one of two equivalent interleavings: " + claim.name()
                : "a claim may depend on the order of steps: " + claim.name();
    }
}

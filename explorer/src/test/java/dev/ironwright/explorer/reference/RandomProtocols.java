package dev.ironwright.explorer.reference;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.StepLimit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/// Small random protocols, one for each seed and network, on which every two explorers must agree.
public final class RandomProtocols {

    private static final Model FULL_MODEL = Model.of(RandomProtocol.class);

    private RandomProtocols() {}

    /// Returns the protocol for the given seed and network.
    public static Instance instance(long seed, Network network) {
        var random = new SplittableRandom(seed);
        int inboxLimit = 1 + random.nextInt(2);
        boolean shared = random.nextInt(4) > 0;
        boolean ghost = random.nextInt(3) > 0;
        var rarities = new int[] {100, 1000, 1_000_000};
        var bounds =
                Map.of(
                        "seed", String.valueOf(seed),
                        "walkers", String.valueOf(inboxLimit == 1 ? 1 + random.nextInt(2) : 1),
                        "keepers", String.valueOf(Math.min(1, random.nextInt(4))),
                        "crowd", String.valueOf(inboxLimit),
                        "rarity", String.valueOf(rarities[random.nextInt(rarities.length)]),
                        "ordered", String.valueOf(network.ordered()),
                        "shared", String.valueOf(shared),
                        "ghost", String.valueOf(ghost));
        var model =
                new Model(
                        FULL_MODEL.type(),
                        FULL_MODEL.bounds(),
                        FULL_MODEL.actions().stream()
                                .filter(action -> shared || action.shared().isEmpty())
                                .filter(action -> isSupportedBy(action, network))
                                .filter(_ -> random.nextInt(5) > 1)
                                .toList(),
                        FULL_MODEL.claims().stream()
                                .filter(claim ->
                                        shared || !reads(claim, RandomProtocol.Board.class))
                                .filter(claim -> ghost || !reads(claim, RandomProtocol.Watch.class))
                                .filter(claim -> random.nextBoolean() || isConstraint(claim))
                                .toList(),
                        seed % 3 == 0 ? limits(shared) : List.of());
        return model.within(bounds, Optional.of(network));
    }

    private static List<StepLimit> limits(boolean shared) {
        return FULL_MODEL.limits().stream()
                .filter(limit -> shared || !limit.name().equals("Wiped"))
                .toList();
    }

    /// Returns the plan for the given seed: a random depth limit, with or without a deadlock
    /// check.
    public static Plan plan(long seed) {
        var random = new SplittableRandom(~seed);
        return Plan.DEFAULT
                .withDeadlock(random.nextBoolean())
                .withMaxDepth(random.nextBoolean() ? 15 : 1 + random.nextInt(8));
    }

    private static boolean isSupportedBy(ActionType action, Network network) {
        return !ReadInbox.class.isAssignableFrom(action.record()) || !network.consumes();
    }

    /// Returns whether the claim is a constraint. Constraints are always kept, because the
    /// state space may be infinite without them.
    private static boolean isConstraint(ClaimType claim) {
        return Constraint.class.isAssignableFrom(claim.record());
    }

    private static boolean reads(ClaimType claim, Class<?> variables) {
        return claim.components().stream()
                .anyMatch(component ->
                        component.equals(new Component.SharedVariables(variables))
                                || component.equals(new Component.GhostVariables(variables))
                                || component.equals(new Component.Changes(variables)));
    }
}

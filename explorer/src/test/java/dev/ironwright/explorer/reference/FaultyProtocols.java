package dev.ironwright.explorer.reference;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/// Small protocols with crashes, drops, duplicates, partitions and clocks, one for each seed and network.
public final class FaultyProtocols {

    private static final Model FULL_MODEL = Model.of(FaultyProtocol.class);
    private static final Model CONNECTED_MODEL = Model.of(ConnectedProtocol.class);

    private FaultyProtocols() {}

    /// Returns the protocol for the given seed and network.
    public static Instance instance(long seed, Network network) {
        var fullModel = network == Network.CONNECTIONS ? CONNECTED_MODEL : FULL_MODEL;
        var random = new SplittableRandom(seed);
        boolean shared = random.nextInt(3) == 0;
        boolean ghost = random.nextInt(3) == 0;
        boolean partitioned = random.nextBoolean();
        var rarities = new int[] {20, 300, 1_000_000};
        var bounds =
                Map.of(
                        "seed",
                        String.valueOf(seed),
                        "walkers",
                        String.valueOf(1 + random.nextInt(2)),
                        "partitions",
                        String.valueOf(partitioned ? 1 : 0),
                        "shared",
                        String.valueOf(shared),
                        "ghost",
                        String.valueOf(ghost),
                        "capacity",
                        String.valueOf(network.consumes() ? Math.floorMod(seed, 3) : 0),
                        "rarity",
                        String.valueOf(rarities[random.nextInt(rarities.length)]));
        var actions =
                fullModel.actions().stream()
                        .filter(action -> shared || action.shared().isEmpty())
                        .filter(action ->
                                !ReadInbox.class.isAssignableFrom(action.record())
                                        || !network.consumes() && !partitioned)
                        .filter(_ -> random.nextInt(4) > 0)
                        .toList();
        var claims =
                fullModel.claims().stream()
                        .filter(claim ->
                                shared
                                        || !claim.components()
                                                .contains(
                                                        new Component.SharedVariables(
                                                                FaultyProtocol.Board.class)))
                        .filter(claim ->
                                random.nextBoolean()
                                        || Constraint.class.isAssignableFrom(claim.record()))
                        .toList();
        return new Model(fullModel.type(), fullModel.bounds(), actions, claims)
                .within(bounds, Optional.of(network));
    }

    /// Returns the plan for the given seed: a random depth limit, with or without a deadlock
    /// check.
    public static Plan plan(long seed) {
        var random = new SplittableRandom(~seed);
        return Plan.DEFAULT.withDeadlock(random.nextBoolean()).withMaxDepth(2 + random.nextInt(5));
    }
}

package dev.ironwright.launcher.agreement;

import dev.ironwright.launcher.agreement.MixedProtocol.Bounds;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/// Small random protocols, one for each seed, which together have every feature of the language.
final class MixedProtocols {

    private static final Model ALL_PARTS = Model.of(MixedProtocol.class);

    private static final List<Class<?>> ALWAYS =
            List.of(MixedProtocol.Speak.class, MixedProtocol.Drift.class);

    private MixedProtocols() {}

    /// Returns the protocol for a seed.
    static Instance instance(long seed) {
        var random = new Random(new SplittableRandom(seed).nextLong());
        var network = List.of(Network.values()).get(random.nextInt(Network.values().length));
        // The reductions of interleavings need models whose hosts interact only by packets.
        boolean isPlain = random.nextInt(3) == 0;
        int faults =
                isPlain
                        ? 0
                        : (1 << random.nextInt(8) | 1 << random.nextInt(16))
                                & (network.consumes() ? 63 : 31);
        var bounds =
                new Bounds(
                        seed,
                        faults,
                        network == Network.CONNECTIONS,
                        !isPlain && random.nextBoolean(),
                        random.nextBoolean(),
                        List.of(3, 12, 1000).get(random.nextInt(3)));
        var actions =
                Values.filter(
                        ALL_PARTS.actions(),
                        it ->
                                isAllowed(it, bounds, network, isPlain)
                                        && (ALWAYS.contains(it.record()) || random.nextInt(3) > 0));
        var claims =
                new ArrayList<>(
                        Values.filter(ALL_PARTS.claims(), it -> isAllowed(it, bounds, network)));
        Collections.shuffle(claims, random);
        return new Model(
                        ALL_PARTS.type(),
                        ALL_PARTS.bounds(),
                        actions,
                        List.copyOf(claims.subList(0, 3)))
                .within(BoundsType.settingsOf(bounds), Optional.of(network));
    }

    private static boolean isAllowed(
            ActionType action, Bounds bounds, Network network, boolean isPlain) {
        var type = action.record();
        return (bounds.shared()
                        || (action.shared().isEmpty()
                                && action.state() != MixedProtocol.Board.class))
                && (type != MixedProtocol.Survey.class || (!network.consumes() && !bounds.has(3)))
                && (type != MixedProtocol.Meet.class || !isPlain)
                && (type != MixedProtocol.Wake.class || bounds.has(4))
                && (type != MixedProtocol.Notice.class || bounds.connected());
    }

    private static boolean isAllowed(ClaimType claim, Bounds bounds, Network network) {
        return (network.ordered() || !claim.readsOrder())
                && (bounds.shared() || claim.record() != MixedProtocol.OnBoard.class)
                && (bounds.ghost() || claim.record() != MixedProtocol.OnWatch.class);
    }
}

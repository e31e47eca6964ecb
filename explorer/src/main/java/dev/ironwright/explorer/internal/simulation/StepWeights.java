package dev.ironwright.explorer.internal.simulation;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.ids.LongIndex;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/// Weighs the steps of a walk. As in swarm testing, each walk suppresses a random selection of
/// actions, hosts, messages and parameter values, and may partition the hosts. Not thread-safe.
final class StepWeights {

    private static final double SUPPRESSED = 1.0 / 32;
    private static final double LOST = SUPPRESSED * SUPPRESSED * SUPPRESSED;

    /// The weight of a step that the walk itself has enabled, so that it completes what it starts.
    private static final double CONSEQUENCE = 32;

    private final IdentityCache<Object, Long> hashes = new IdentityCache<>(StableHash::of);
    private final IdentityCache<Object, long[]> parameters =
            new IdentityCache<>(StepWeights::parameterHashes);

    /// Indexed by the action type plus 1, so that the environment has index 0.
    private final long[] timesEnabled;

    private long salt;
    private boolean losesMessages;
    private boolean prefersRareActions;
    private boolean suppresses;
    private boolean hasPartition;

    /// The keys of the steps that were enabled in the walk's first state.
    private LongIndex initialSteps = new LongIndex();

    StepWeights(Model model) {
        timesEnabled = new long[model.actions().size() + 1];
    }

    /// Draws the weights of another walk.
    void draw(SplittableRandom random) {
        salt = random.nextLong();
        prefersRareActions = random.nextInt(4) != 0;
        losesMessages = random.nextBoolean();
        suppresses = random.nextInt(4) != 0;
        hasPartition = random.nextInt(3) == 0;
        initialSteps = new LongIndex();
    }

    /// Counts a step as enabled, and returns its weight, which is positive.
    double weigh(Event event, boolean isFirstState) {
        long enabled = ++timesEnabled[event.action() + 1];
        double weight =
                switch (event.step()) {
                    case Step.Taken step -> weightOf(step, event.action());
                    case Step.Shared step ->
                            factor(event.action(), 3) * parameterFactor(step.action());
                    case Step.Environmental step -> factor(step.getClass().getName().hashCode(), 2);
                };
        if (isFirstState) {
            initialSteps.add(keyOf(event));
        } else if (!initialSteps.contains(keyOf(event))) {
            weight *= CONSEQUENCE;
        }
        // Actions that are nearly always enabled, such as timeouts, would interrupt every phase.
        return prefersRareActions ? weight / enabled : weight;
    }

    private double weightOf(Step.Taken step, int action) {
        double hostFactor = factor(hashOf(step.host()), 4);

        if (step.received().isEmpty()) {
            return factor(action, 2) * hostFactor * parameterFactor(step.action());
        }
        var packet = step.received().get();
        double weight =
                factor(action, 4) * Math.min(hostFactor, factor(hashOf(packet.source()), 4));
        boolean isLost =
                hasPartition && sideOf(packet.source()) != sideOf(step.host())
                        || losesMessages && isSelected(hashes.get(packet.message()), 3);
        return isLost ? weight * LOST : weight;
    }

    private boolean sideOf(HostId host) {
        return isSelected(~hashOf(host), 2);
    }

    /// Returns a hash that identifies a step in different states.
    private long keyOf(Event event) {
        long input =
                switch (event.step()) {
                    case Step.Taken step when step.received().isPresent() -> {
                        var packet = step.received().get();
                        yield 31 * hashOf(step.host())
                                + hashOf(packet.source())
                                + hashes.get(packet.message());
                    }
                    case Step.Taken step -> hashOf(step.host());
                    case Step.Shared step -> Arrays.hashCode(parameters.get(step.action()));
                    case Step.Environmental _ -> 0;
                };
        return StableHash.sequence(event.action(), input);
    }

    private double parameterFactor(Action<?> action) {
        double product = 1;
        for (long parameter : parameters.get(action)) {
            product *= factor(parameter, 4);
        }
        return product;
    }

    private static long hashOf(HostId host) {
        return (long) host.role().hashCode() << 32 | host.index();
    }

    /// Omits composite values, which may be the bounds, the shared variables or mutable.
    private static long[] parameterHashes(Object action) {
        var hashes = LongStream.builder();
        for (var component : Records.components(action.getClass())) {
            var value = Records.get(component, action);
            if (isSimple(value)) {
                hashes.add(
                        StableHash.sequence(component.getName().hashCode(), StableHash.of(value)));
            }
        }
        return hashes.build().toArray();
    }

    private static boolean isSimple(@Nullable Object value) {
        return switch (value) {
            case Integer _, Long _, Boolean _, String _, Enum<?> _, HostId _ -> true;
            case null, default -> false;
        };
    }

    private double factor(long feature, int oneIn) {
        return suppresses && isSelected(feature, oneIn) ? SUPPRESSED : 1;
    }

    private boolean isSelected(long feature, int oneIn) {
        return (StableHash.mix(salt + feature) >>> 32) * oneIn >>> 32 == 0;
    }
}

package dev.ironwright.invariants.conform;

import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Checks invariants on a sample of the states reconstructed from logs, using at most half of
/// the elapsed time.
final class ClaimSampler {

    /// The evaluator is replaced after this many states, because its tables only grow.
    private static final int MAX_STATES_PER_EVALUATOR = 2000;

    private final Duration timeout;
    private final long startNanos = System.nanoTime();
    private Instance modelInstance;
    private StateClaims claimEvaluator;
    private int knownClientCount;
    private boolean hadEvictedPackets;
    private long evaluationNanos;
    private long checkedStateCount;
    private final Set<String> timedOutClaimNames = new TreeSet<>();

    /// @param timeout the time limit for evaluating all claims in one state
    ClaimSampler(Instance modelInstance, Duration timeout) {
        this.timeout = timeout;
        this.modelInstance = modelInstance;
        claimEvaluator = new StateClaims(modelInstance);
    }

    boolean isSampleDue() {
        return 2 * evaluationNanos <= System.nanoTime() - startNanos;
    }

    /// Returns the number of states in which the claims were checked.
    long checkedStateCount() {
        return checkedStateCount;
    }

    /// Returns the number of state invariants to check.
    long invariantCount() {
        return modelInstance.model().claims().stream()
                .filter(ClaimSampler::isStateInvariant)
                .count();
    }

    /// Returns whether a claim must hold in every state.
    static boolean isStateInvariant(ClaimType claim) {
        return claim.is(Invariant.class) || claim.is(Witnessed.class);
    }

    /// Checks all claims that have not timed out before.
    ///
    /// @throws SlowClaimException if a claim times out; it is skipped from then on
    Optional<StateClaims.Violation> checkClaims(ReplayedSystemState state, KnownHosts knownHosts) {
        long checkStartNanos = System.nanoTime();
        boolean hasEvictedPackets = state.hasEvictedPacket();
        boolean instanceChanged =
                knownHosts.clientStates().size() != knownClientCount
                        || hasEvictedPackets != hadEvictedPackets;
        if (instanceChanged) {
            knownClientCount = knownHosts.clientStates().size();
            hadEvictedPackets = hasEvictedPackets;
            modelInstance =
                    hasEvictedPackets
                            ? withoutNetworkClaims(knownHosts.instanceWithClients())
                            : knownHosts.instanceWithClients();
        }
        if (instanceChanged
                || checkedStateCount % MAX_STATES_PER_EVALUATOR == MAX_STATES_PER_EVALUATOR - 1) {
            claimEvaluator = evaluatorWithoutSlowClaims();
        }
        try {
            var violation = claimEvaluator.violation(state.toGlobalState(knownHosts), timeout);
            checkedStateCount++;
            return violation;
        } catch (SlowClaimException e) {
            timedOutClaimNames.add(e.claimName());
            claimEvaluator = evaluatorWithoutSlowClaims();
            throw e;
        } finally {
            evaluationNanos += System.nanoTime() - checkStartNanos;
        }
    }

    private StateClaims evaluatorWithoutSlowClaims() {
        return new StateClaims(
                restrictClaims(modelInstance, claim -> !timedOutClaimNames.contains(claim.name())));
    }

    /// Returns the names of the claims that timed out and are no longer checked.
    List<String> timedOutClaimNames() {
        return List.copyOf(timedOutClaimNames);
    }

    /// Returns the model instance without the claims that read the network. Such claims become
    /// unreliable once old packets have been discarded to save memory.
    private static Instance withoutNetworkClaims(Instance fullInstance) {
        return restrictClaims(fullInstance, claim -> !readsPackets(claim));
    }

    private static Instance restrictClaims(
            Instance fullInstance, Predicate<ClaimType> claimFilter) {
        return fullInstance.claiming(
                fullInstance.model().claims().stream()
                        .filter(claimFilter)
                        .map(ClaimType::name)
                        .toList());
    }

    private static boolean readsPackets(ClaimType claim) {
        return claim.witness().filter(Component.Packets.class::isInstance).isPresent()
                || claim.components().stream()
                        .anyMatch(component ->
                                component instanceof Component.AllPackets
                                        || component instanceof Component.AllCopies
                                        || component instanceof Component.Inboxes);
    }
}

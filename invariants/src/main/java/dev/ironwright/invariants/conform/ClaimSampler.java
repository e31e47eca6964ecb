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
    private static final int STATES_PER_EVALUATOR = 2000;

    private final Duration timeout;
    private final long startNanos = System.nanoTime();
    private Instance instance;
    private StateClaims claims;
    private int knownClients;
    private boolean hadEvictedPackets;
    private long evaluationNanos;
    private long checkedStates;
    private final Set<String> slowClaims = new TreeSet<>();

    /// @param timeout the time limit for evaluating all claims in one state
    ClaimSampler(Instance instance, Duration timeout) {
        this.timeout = timeout;
        this.instance = instance;
        claims = new StateClaims(instance);
    }

    boolean isDue() {
        return 2 * evaluationNanos <= System.nanoTime() - startNanos;
    }

    /// Returns the number of states in which the claims were checked.
    long checkedStates() {
        return checkedStates;
    }

    /// Returns the number of state invariants to check.
    long claims() {
        return instance.model().claims().stream().filter(ClaimSampler::isStateInvariant).count();
    }

    /// Returns whether a claim must hold in every state.
    static boolean isStateInvariant(ClaimType claim) {
        return claim.is(Invariant.class) || claim.is(Witnessed.class);
    }

    /// Checks all claims that have not timed out before.
    ///
    /// @throws SlowClaimException if a claim times out; it is skipped from then on
    Optional<StateClaims.Violation> check(SystemState state, KnownHosts knownHosts) {
        long start = System.nanoTime();
        boolean hasEvictedPackets = state.forgets();
        boolean instanceChanged =
                knownHosts.others().size() != knownClients
                        || hasEvictedPackets != hadEvictedPackets;
        if (instanceChanged) {
            knownClients = knownHosts.others().size();
            hadEvictedPackets = hasEvictedPackets;
            instance =
                    hasEvictedPackets
                            ? withoutNetworkClaims(knownHosts.whole())
                            : knownHosts.whole();
        }
        if (instanceChanged || checkedStates % STATES_PER_EVALUATOR == STATES_PER_EVALUATOR - 1) {
            claims = evaluatorWithoutSlowClaims();
        }
        try {
            var violation = claims.violation(state.value(knownHosts), timeout);
            checkedStates++;
            return violation;
        } catch (SlowClaimException e) {
            slowClaims.add(e.claim());
            claims = evaluatorWithoutSlowClaims();
            throw e;
        } finally {
            evaluationNanos += System.nanoTime() - start;
        }
    }

    private StateClaims evaluatorWithoutSlowClaims() {
        return new StateClaims(
                restrictClaims(instance, claim -> !slowClaims.contains(claim.name())));
    }

    /// Returns the names of the claims that timed out and are no longer checked.
    List<String> slow() {
        return List.copyOf(slowClaims);
    }

    /// Returns the model instance without the claims that read the network. Such claims become
    /// unreliable once old packets have been discarded to save memory.
    private static Instance withoutNetworkClaims(Instance fullInstance) {
        return restrictClaims(fullInstance, claim -> !readsPackets(claim));
    }

    private static Instance restrictClaims(Instance fullInstance, Predicate<ClaimType> claims) {
        return fullInstance.claiming(
                fullInstance.model().claims().stream()
                        .filter(claims)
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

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

    /// Tables are new after so many states: they would fill up otherwise.
    private static final int ASKED_AT_ONCE = 2000;

    private final Duration longest;
    private final long began = System.nanoTime();
    private Instance instance;
    private StateClaims claims;
    private int met;
    private boolean lacked;
    private long nanos;
    private long asked;
    private final Set<String> slow = new TreeSet<>();

    /// @param longest what all claims of one state may take
    ClaimSampler(Instance instance, Duration longest) {
        this.longest = longest;
        this.instance = instance;
        claims = new StateClaims(instance);
    }

    boolean isDue() {
        return 2 * nanos <= System.nanoTime() - began;
    }

    /// The number of states that were asked of.
    long asked() {
        return asked;
    }

    /// How many claims are asked.
    long claims() {
        return instance.model().claims().stream().filter(ClaimSampler::isOfStates).count();
    }

    /// True of a claim that says something of every state.
    static boolean isOfStates(ClaimType claim) {
        return claim.is(Invariant.class) || claim.is(Witnessed.class);
    }

    /// Asks all claims that did not take too long before.
    ///
    /// @throws SlowClaimException when one of them takes too long now: it is left out from then on
    Optional<StateClaims.Violation> ask(SystemState state, KnownHosts everybody) {
        long start = System.nanoTime();
        boolean lacks = state.forgets();
        boolean another = everybody.others().size() != met || lacks != lacked;
        if (another) {
            met = everybody.others().size();
            lacked = lacks;
            instance = lacks ? withoutPackets(everybody.whole()) : everybody.whole();
        }
        if (another || asked % ASKED_AT_ONCE == ASKED_AT_ONCE - 1) {
            claims = quickClaims();
        }
        try {
            var violation = claims.violation(state.value(everybody), longest);
            asked++;
            return violation;
        } catch (SlowClaimException e) {
            slow.add(e.claim());
            claims = quickClaims();
            throw e;
        } finally {
            nanos += System.nanoTime() - start;
        }
    }

    private StateClaims quickClaims() {
        return new StateClaims(only(instance, claim -> !slow.contains(claim.name())));
    }

    /// The claims that took too long, and are asked no more.
    List<String> slow() {
        return List.copyOf(slow);
    }

    /// Without the claims that look for a packet: it may be one that was forgotten.
    private static Instance withoutPackets(Instance whole) {
        return only(whole, claim -> !looksForPackets(claim));
    }

    private static Instance only(Instance whole, Predicate<ClaimType> claims) {
        return whole.claiming(
                whole.model().claims().stream().filter(claims).map(ClaimType::name).toList());
    }

    private static boolean looksForPackets(ClaimType claim) {
        return claim.witness().filter(Component.Packets.class::isInstance).isPresent()
                || claim.components().stream()
                        .anyMatch(component ->
                                component instanceof Component.AllPackets
                                        || component instanceof Component.AllCopies
                                        || component instanceof Component.Inboxes);
    }
}

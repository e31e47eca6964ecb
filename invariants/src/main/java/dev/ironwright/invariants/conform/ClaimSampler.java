package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.StateClaims.Violation;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Checks a group of claims on the replayed steps, or on a sample of them if that is too slow.
final class ClaimSampler {

    /// Claims over packets and ghost variables get slower as a log grows. They have their own
    /// time budget, so that they do not displace the others.
    enum Group {
        HOSTS,
        HISTORY
    }

    static final String TOO_SLOW = "too slow in the last states";

    /// The evaluator is replaced after this many states, because its tables only grow.
    private static final int MAX_STATES_PER_EVALUATOR = 2000;

    /// The number of states that are checked whatever the speed of the machine.
    private static final int MIN_CHECKED_STATES = 100;

    private final Group group;
    private final Duration timeout;
    private final OutsideInputs outsideInputs;
    private final Map<String, String> skippedClaims;
    private final List<ClaimType> claims = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private @Nullable StateClaims evaluator;
    private int knownClientCount;
    private long evaluationNanos;
    private long evaluationCount;

    /// @param timeout the time limit for evaluating all invariants in one state
    /// @param skippedClaims collects the claims that are given up, with the reasons
    ClaimSampler(
            Instance instance,
            Group group,
            Duration timeout,
            OutsideInputs outsideInputs,
            Map<String, String> skippedClaims) {
        this.group = group;
        this.timeout = timeout;
        this.outsideInputs = outsideInputs;
        this.skippedClaims = skippedClaims;
        instance.model().claims().stream()
                .filter(it -> isSafetyClaim(it) && !skippedClaims.containsKey(it.name()))
                .filter(it -> (group == Group.HISTORY) == (readsPackets(it) || readsGhost(it)))
                .forEach(claims::add);
    }

    static boolean isSafetyClaim(ClaimType claim) {
        return claim.is(Invariant.class) || claim.is(Witnessed.class) || isStepClaim(claim);
    }

    private static boolean isStepClaim(ClaimType claim) {
        return claim.is(StepInvariant.class) || claim.is(Refinement.class);
    }

    /// Returns everything that a claim reads, including the inputs of a refinement mapping.
    static Stream<Component> inputsOf(ClaimType claim) {
        return Stream.concat(claim.components().stream(), claim.witness().stream())
                .flatMap(it ->
                        it instanceof Component.Abstraction abstraction
                                ? inputsOf(abstraction.refinement())
                                : Stream.of(it));
    }

    static boolean readsGhost(ClaimType claim) {
        return inputsOf(claim)
                .anyMatch(it ->
                        it instanceof Component.GhostVariables
                                || (it instanceof Component.Changes(var type)
                                        && Ghost.class.isAssignableFrom(type)));
    }

    private static boolean readsPackets(ClaimType claim) {
        return needsAllPackets(claim)
                || inputsOf(claim).anyMatch(Component.Packets.class::isInstance);
    }

    private static boolean needsAllPackets(ClaimType claim) {
        return claim.witness().filter(Component.Packets.class::isInstance).isPresent()
                || inputsOf(claim)
                        .anyMatch(it ->
                                it instanceof Component.AllPackets
                                        || it instanceof Component.AllCopies
                                        || it instanceof Component.Inboxes);
    }

    List<String> claimNames() {
        return claims.stream().map(ClaimType::name).toList();
    }

    boolean isSampleDue() {
        long graceNanos = Duration.ofMillis(group == Group.HOSTS ? 2000 : 500).toNanos();
        return claims.isEmpty()
                || evaluationCount < MIN_CHECKED_STATES
                || evaluationNanos <= Math.max(graceNanos, (System.nanoTime() - startNanos) / 4);
    }

    /// Stops checking some claims.
    void skip(Predicate<ClaimType> filter, String reason) {
        claims.stream().filter(filter).forEach(it -> skippedClaims.put(it.name(), reason));
        if (claims.removeIf(filter)) {
            evaluator = null;
        }
    }

    /// Captures the state before a step, if a claim needs it.
    Optional<GlobalState> capture(ReplayedSystemState state, KnownHosts hosts) {
        return claims.stream().anyMatch(ClaimSampler::isStepClaim)
                ? Optional.of(state.toGlobalState(hosts, group == Group.HISTORY))
                : Optional.empty();
    }

    /// Checks a state and, if the state before it is given, the step between them.
    Optional<Violation> check(
            Optional<GlobalState> before,
            ReplayedSystemState state,
            KnownHosts hosts,
            boolean isInitial) {
        long checkStartNanos = System.nanoTime();
        if (state.network().hasEvictedPacket()) {
            skip(ClaimSampler::needsAllPackets, "old packets were discarded");
        }
        if (outsideInputs.exist()) {
            skip(
                    it -> it.is(Refinement.class),
                    "the specification's bounds may not cover the logged inputs");
        }
        if (++evaluationCount % MAX_STATES_PER_EVALUATOR == 0
                || hosts.clientStates().size() != knownClientCount) {
            knownClientCount = hosts.clientStates().size();
            evaluator = null;
        }
        Optional<Violation> violation = Optional.empty();
        while (!claims.isEmpty()) {
            try {
                var found =
                        evaluate(
                                before,
                                state.toGlobalState(hosts, group == Group.HISTORY),
                                hosts,
                                isInitial);
                if (found.filter(
                                it ->
                                        outsideInputs.explain(it)
                                                || exceedsSpecification(it, before, hosts))
                        .isEmpty()) {
                    violation = found;
                    break;
                }
                skip(
                        it -> it.name().equals(found.get().property()),
                        "false after the log exceeded the bounds");
            } catch (SlowClaimException e) {
                skip(it -> it.name().equals(e.claimName()), TOO_SLOW);
            }
        }
        evaluationNanos += System.nanoTime() - checkStartNanos;
        return violation;
    }

    /// A bounded specification need not cover steps from states that the constraints prune.
    private static boolean exceedsSpecification(
            Violation violation, Optional<GlobalState> before, KnownHosts hosts) {
        return violation.tuple() instanceof Refinement<?>
                && before.isPresent()
                && !new StateClaims(hosts.instanceWithClients()).admits(before.get());
    }

    private Optional<Violation> evaluate(
            Optional<GlobalState> before, GlobalState after, KnownHosts hosts, boolean isInitial) {
        var current =
                evaluator == null
                        ? new StateClaims(hosts.instanceWithClients().claiming(claimNames()))
                        : evaluator;
        evaluator = current;
        return isInitial
                ? current.initialViolation(after)
                : current.violation(after, timeout)
                        .or(() -> before.flatMap(it -> current.stepViolation(it, after)));
    }
}

package dev.ironwright.invariants.claims.monitor;

import dev.ironwright.explorer.partialorder.ClaimVisibility;
import dev.ironwright.explorer.partialorder.LocalGraph;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// Decides whether a host's local transition is invisible to the claims, for partial-order
/// reduction.
///
/// A claim over only one or two hosts is evaluated for every pair of local states, and a
/// transition is invisible if it cannot hide a violation. For other claims, every transition
/// of a role that they read is visible.
final class LocalClaimVisibility implements ClaimVisibility {

    private final LocalGraph localGraph;
    private final List<ClaimType> claims;
    private final List<HostClaim> hostClaims = new ArrayList<>();
    private final List<ClaimType> nonHostClaims = new ArrayList<>();
    private final Map<HostPairKey, BitSet> violatingStateCache = new ConcurrentHashMap<>();

    /// A claim that quantifies over one or two hosts and no other part of the state.
    private record HostClaim(ClaimType claimType, ClaimEvaluator evaluator) {

        List<Class<?>> roleClasses() {
            return evaluator.stateComponentIndices().stream()
                    .<Class<?>>map(i -> roleOf(claimType.components().get(i)).orElseThrow())
                    .toList();
        }
    }

    /// A cache key: one component of a claim is bound to `hostIndex` in `localStateId`, and the
    /// other component to the host `otherHostIndex`.
    private record HostPairKey(
            HostClaim claim,
            int componentIndex,
            int hostIndex,
            int localStateId,
            int otherHostIndex) {}

    LocalClaimVisibility(Tables transitionTables, LocalGraph localGraph) {
        this.localGraph = localGraph;
        claims = transitionTables.instance().model().claims();
        for (var claim : claims) {
            if (claim.is(Invariant.class) || claim.is(Reachable.class)) {
                var evaluator = new ClaimEvaluator(transitionTables, claim);
                int hostCount = evaluator.stateComponentIndices().size();
                if ((hostCount == 1 || hostCount == 2)
                        && evaluator.stateComponentIndices().stream()
                                .allMatch(i -> roleOf(claim.components().get(i)).isPresent())) {
                    hostClaims.add(new HostClaim(claim, evaluator));
                } else {
                    nonHostClaims.add(claim);
                }
            } else if (claim.is(Witnessed.class)) {
                nonHostClaims.add(claim);
            }
        }
    }

    private static Optional<Class<?>> roleOf(Component claimComponent) {
        return claimComponent instanceof Component.Hosts(var stateClass)
                ? Optional.of(stateClass)
                : Optional.empty();
    }

    @Override
    public List<ClaimType> claims() {
        return claims;
    }

    @Override
    public boolean keeps(int hostIndex, int sourceStateId, int targetStateId) {
        return nonHostClaims.stream().noneMatch(claim -> readsHostState(claim, hostIndex))
                && hostClaims.stream()
                        .allMatch(claim ->
                                isStepInvisible(claim, hostIndex, sourceStateId, targetStateId));
    }

    private boolean readsHostState(ClaimType claim, int hostIndex) {
        return claim.components().stream()
                        .anyMatch(claimComponent -> readsHostState(claimComponent, hostIndex))
                || claim.witness()
                        .filter(claimComponent -> readsHostState(claimComponent, hostIndex))
                        .isPresent();
    }

    private boolean readsHostState(Component claimComponent, int hostIndex) {
        return switch (claimComponent) {
            case Component.Hosts(var stateClass) -> hasRole(stateClass, hostIndex);
            case Component.AllHosts(var stateClass) -> hasRole(stateClass, hostIndex);
            case Component.Changes(var stateClass) -> hasRole(stateClass, hostIndex);
            case Component.Abstraction(var _, var refinement) ->
                    readsHostState(refinement, hostIndex);
            case Component.Packets _,
                    Component.QueuedPackets _,
                    Component.AllPackets _,
                    Component.AllCopies _,
                    Component.Inboxes _,
                    Component.SharedVariables _,
                    Component.GhostVariables _,
                    Component.TheEnvironment _,
                    Component.TheBounds _,
                    Component.Values _ ->
                    false;
        };
    }

    private boolean hasRole(Class<?> roleClass, int hostIndex) {
        return localGraph.states(hostIndex) > 0
                && roleClass.isInstance(localGraph.state(hostIndex, 0));
    }

    private boolean isStepInvisible(
            HostClaim claim, int hostIndex, int sourceStateId, int targetStateId) {
        var roleClasses = claim.roleClasses();
        for (int i = 0; i < roleClasses.size(); i++) {
            if (hasRole(roleClasses.get(i), hostIndex)) {
                int componentIndex = i;
                var otherHostIndices =
                        roleClasses.size() == 1
                                ? IntStream.of(hostIndex)
                                : IntStream.range(0, localGraph.hosts())
                                        .filter(otherHostIndex ->
                                                hasRole(
                                                        roleClasses.get(1 - componentIndex),
                                                        otherHostIndex));
                if (!otherHostIndices.allMatch(
                        otherHostIndex ->
                                preservesViolations(
                                        new HostPairKey(
                                                claim,
                                                componentIndex,
                                                hostIndex,
                                                sourceStateId,
                                                otherHostIndex),
                                        new HostPairKey(
                                                claim,
                                                componentIndex,
                                                hostIndex,
                                                targetStateId,
                                                otherHostIndex)))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean preservesViolations(HostPairKey pairBefore, HostPairKey pairAfter) {
        var violationsBefore = violatingStates(pairBefore);
        if (violationsBefore.isEmpty()) {
            return true;
        }
        var violationsAfter = violatingStates(pairAfter);
        boolean isSameHost = pairBefore.hostIndex == pairBefore.otherHostIndex;
        return isSameHost
                ? !violationsBefore.get(pairBefore.localStateId)
                        || violationsAfter.get(pairAfter.localStateId)
                : violationsBefore.stream().allMatch(violationsAfter::get);
    }

    /// Returns the states of one host that violate a two-host claim, given the fixed state of
    /// the other host in `hostPair`. The result is cached.
    private BitSet violatingStates(HostPairKey hostPair) {
        return violatingStateCache.computeIfAbsent(hostPair, this::computeViolatingStates);
    }

    private BitSet computeViolatingStates(HostPairKey hostPair) {
        var violatingStateIds = new BitSet();
        boolean isSameHost = hostPair.hostIndex == hostPair.otherHostIndex;
        var fixedHostState = hostStateWithId(hostPair.hostIndex, hostPair.localStateId);
        if (isSameHost) {
            violatingStateIds.set(
                    hostPair.localStateId, claimFails(hostPair, fixedHostState, fixedHostState));
            return violatingStateIds;
        }
        for (int localStateId = 0;
                localStateId < localGraph.states(hostPair.otherHostIndex);
                localStateId++) {
            violatingStateIds.set(
                    localStateId,
                    claimFails(
                            hostPair,
                            fixedHostState,
                            hostStateWithId(hostPair.otherHostIndex, localStateId)));
        }
        return violatingStateIds;
    }

    private At<?> hostStateWithId(int hostIndex, int localStateId) {
        return new At<>(localGraph.id(hostIndex), localGraph.state(hostIndex, localStateId));
    }

    /// Returns true if the claim fails for these two hosts. A claim that throws counts as
    /// failing, so that partial-order reduction preserves the error.
    private boolean claimFails(HostPairKey hostPair, At<?> fixedHostState, At<?> otherHostState) {
        var evaluator = hostPair.claim.evaluator;
        var valuesByComponent = new ArrayList<List<?>>();
        for (int i = 0; i < evaluator.stateComponentIndices().size(); i++) {
            valuesByComponent.add(
                    List.of(i == hostPair.componentIndex ? fixedHostState : otherHostState));
        }
        try {
            return evaluator.firstFailure(valuesByComponent, List.of()).isPresent();
        } catch (MistakeException _) {
            return true;
        }
    }
}

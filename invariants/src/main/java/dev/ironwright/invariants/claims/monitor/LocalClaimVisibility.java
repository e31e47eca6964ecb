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

    private final LocalGraph graph;
    private final List<ClaimType> claims;
    private final List<HostClaim> hostClaims = new ArrayList<>();
    private final List<ClaimType> otherClaims = new ArrayList<>();
    private final Map<Row, BitSet> violations = new ConcurrentHashMap<>();

    /// A claim that quantifies over one or two hosts and no other part of the state.
    private record HostClaim(ClaimType type, ClaimEvaluator evaluator) {

        List<Class<?>> roles() {
            return evaluator.stateComponents().stream()
                    .<Class<?>>map(i -> roleOf(type.components().get(i)).orElseThrow())
                    .toList();
        }
    }

    /// A cache key: one component of a claim is bound to `host` in `state`, and the other
    /// component to the host `otherHost`.
    private record Row(HostClaim claim, int component, int host, int state, int otherHost) {}

    LocalClaimVisibility(Tables tables, LocalGraph graph) {
        this.graph = graph;
        claims = tables.instance().model().claims();
        for (var claim : claims) {
            if (claim.is(Invariant.class) || claim.is(Reachable.class)) {
                var evaluator = new ClaimEvaluator(tables, claim);
                int hosts = evaluator.stateComponents().size();
                if ((hosts == 1 || hosts == 2)
                        && evaluator.stateComponents().stream()
                                .allMatch(i -> roleOf(claim.components().get(i)).isPresent())) {
                    hostClaims.add(new HostClaim(claim, evaluator));
                } else {
                    otherClaims.add(claim);
                }
            } else if (claim.is(Witnessed.class)) {
                otherClaims.add(claim);
            }
        }
    }

    private static Optional<Class<?>> roleOf(Component component) {
        return component instanceof Component.Hosts(var state)
                ? Optional.of(state)
                : Optional.empty();
    }

    @Override
    public List<ClaimType> claims() {
        return claims;
    }

    @Override
    public boolean keeps(int host, int before, int after) {
        return otherClaims.stream().noneMatch(claim -> reads(claim, host))
                && hostClaims.stream().allMatch(claim -> keeps(claim, host, before, after));
    }

    private boolean reads(ClaimType claim, int host) {
        return claim.components().stream().anyMatch(each -> reads(each, host))
                || claim.witness().filter(each -> reads(each, host)).isPresent();
    }

    private boolean reads(Component component, int host) {
        return switch (component) {
            case Component.Hosts(var state) -> hasRole(state, host);
            case Component.AllHosts(var state) -> hasRole(state, host);
            case Component.Changes(var state) -> hasRole(state, host);
            case Component.Abstraction(var _, var refinement) -> reads(refinement, host);
            case Component.OfState _, Component.TheBounds _, Component.Values _ -> false;
        };
    }

    private boolean hasRole(Class<?> role, int host) {
        return graph.states(host) > 0 && role.isInstance(graph.state(host, 0));
    }

    private boolean keeps(HostClaim claim, int host, int before, int after) {
        var roles = claim.roles();
        for (int i = 0; i < roles.size(); i++) {
            if (hasRole(roles.get(i), host)) {
                int component = i;
                var otherHosts =
                        roles.size() == 1
                                ? IntStream.of(host)
                                : IntStream.range(0, graph.hosts())
                                        .filter(otherHost ->
                                                hasRole(roles.get(1 - component), otherHost));
                if (!otherHosts.allMatch(
                        otherHost ->
                                preservesViolations(
                                        new Row(claim, component, host, before, otherHost),
                                        new Row(claim, component, host, after, otherHost)))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean preservesViolations(Row before, Row after) {
        var violationsBefore = violatingStates(before);
        if (violationsBefore.isEmpty()) {
            return true;
        }
        var violationsAfter = violatingStates(after);
        boolean isSameHost = before.host == before.otherHost;
        return isSameHost
                ? !violationsBefore.get(before.state) || violationsAfter.get(after.state)
                : violationsBefore.stream().allMatch(violationsAfter::get);
    }

    /// For a claim over two hosts with the first host's state fixed, returns the local states
    /// of the second host that violate the claim. The result is cached.
    private BitSet violatingStates(Row hostPair) {
        return violations.computeIfAbsent(hostPair, this::evaluate);
    }

    private BitSet evaluate(Row hostPair) {
        var states = new BitSet();
        boolean isSameHost = hostPair.host == hostPair.otherHost;
        var fixedHost = locatedState(hostPair.host, hostPair.state);
        if (isSameHost) {
            states.set(hostPair.state, fails(hostPair, fixedHost, fixedHost));
            return states;
        }
        for (int state = 0; state < graph.states(hostPair.otherHost); state++) {
            states.set(state, fails(hostPair, fixedHost, locatedState(hostPair.otherHost, state)));
        }
        return states;
    }

    private At<?> locatedState(int host, int state) {
        return new At<>(graph.id(host), graph.state(host, state));
    }

    /// Returns true if the claim fails for these two hosts. A claim that throws counts as
    /// failing, so that partial-order reduction preserves the error.
    private boolean fails(Row hostPair, At<?> fixedHost, At<?> otherHost) {
        var evaluator = hostPair.claim.evaluator;
        var values = new ArrayList<List<?>>();
        for (int i = 0; i < evaluator.stateComponents().size(); i++) {
            values.add(List.of(i == hostPair.component ? fixedHost : otherHost));
        }
        try {
            return evaluator.firstFailure(values, List.of()).isPresent();
        } catch (MistakeException _) {
            return true;
        }
    }
}

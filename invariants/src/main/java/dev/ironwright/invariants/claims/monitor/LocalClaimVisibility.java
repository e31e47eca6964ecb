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
    /// component to the host `other`.
    private record Row(HostClaim claim, int component, int host, int state, int other) {}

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
                                        .filter(other -> hasRole(roles.get(1 - component), other));
                if (!otherHosts.allMatch(
                        other ->
                                preservesViolations(
                                        new Row(claim, component, host, before, other),
                                        new Row(claim, component, host, after, other)))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean preservesViolations(Row before, Row after) {
        var violationsBefore = violations(before);
        if (violationsBefore.isEmpty()) {
            return true;
        }
        var violationsAfter = violations(after);
        boolean sameHost = before.host == before.other;
        return sameHost
                ? !violationsBefore.get(before.state) || violationsAfter.get(after.state)
                : violationsBefore.stream().allMatch(violationsAfter::get);
    }

    /// Returns the states of the other host for which the claim fails.
    private BitSet violations(Row row) {
        return violations.computeIfAbsent(row, this::evaluate);
    }

    private BitSet evaluate(Row row) {
        var states = new BitSet();
        boolean sameHost = row.host == row.other;
        var one = locatedState(row.host, row.state);
        if (sameHost) {
            states.set(row.state, fails(row, one, one));
            return states;
        }
        for (int state = 0; state < graph.states(row.other); state++) {
            states.set(state, fails(row, one, locatedState(row.other, state)));
        }
        return states;
    }

    private At<?> locatedState(int host, int state) {
        return new At<>(graph.id(host), graph.state(host, state));
    }

    /// Returns true if the claim fails for these two hosts. A claim that throws counts as
    /// failing, so that partial-order reduction preserves the error.
    private boolean fails(Row row, At<?> one, At<?> other) {
        var evaluator = row.claim.evaluator;
        var values = new ArrayList<List<?>>();
        for (int i = 0; i < evaluator.stateComponents().size(); i++) {
            values.add(List.of(i == row.component ? one : other));
        }
        try {
            return evaluator.firstFailure(values, List.of()).isPresent();
        } catch (MistakeException _) {
            return true;
        }
    }
}

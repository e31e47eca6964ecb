package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Determines the claims that step logs cannot decide.
final class UncheckableClaims {

    private UncheckableClaims() {}

    /// Returns the reason for each such claim, by name.
    static Map<String, String> of(Instance instance, Set<HostId> loggedHosts) {
        var unloggedRoles =
                instance.hosts().stream()
                        .filter(it -> !loggedHosts.contains(it))
                        .<Class<?>>map(it -> instance.role(instance.indexOf(it)).state())
                        .toList();
        var reasons = new TreeMap<String, String>();
        for (var claim : instance.model().claims()) {
            if (ClaimSampler.isSafetyClaim(claim)) {
                if ((ClaimSampler.readsGhost(claim) && !unloggedRoles.isEmpty())
                        || unloggedRoles.stream().anyMatch(it -> reads(claim, it))) {
                    reasons.put(
                            claim.name(),
                            unloggedRoles.stream().allMatch(instance.setup()::isOutside)
                                    ? "external clients are not logged"
                                    : "a host has no log");
                } else if (ClaimSampler.inputsOf(claim)
                        .anyMatch(it ->
                                it instanceof Component.TheEnvironment
                                        || it instanceof Component.SharedVariables)) {
                    reasons.put(claim.name(), "faults, clocks and shared variables are not logged");
                } else if (!hasDomains(instance, claim)) {
                    reasons.put(claim.name(), "unbounded domain");
                }
            } else if (!claim.is(Constraint.class)
                    && !claim.is(StepConstraint.class)
                    && !claim.is(Final.class)) {
                reasons.put(claim.name(), "liveness or reachability");
            }
        }
        return reasons;
    }

    private static boolean reads(ClaimType claim, Class<?> role) {
        return ClaimSampler.inputsOf(claim)
                .anyMatch(
                        Set.of(
                                        new Component.Hosts(role),
                                        new Component.AllHosts(role),
                                        new Component.Changes(role))
                                ::contains);
    }

    private static boolean hasDomains(Instance instance, ClaimType claim) {
        try {
            for (var component : claim.components()) {
                if (component instanceof Component.Values(var parameter)) {
                    var _ = instance.domains().of(claim.record(), parameter);
                }
            }
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}

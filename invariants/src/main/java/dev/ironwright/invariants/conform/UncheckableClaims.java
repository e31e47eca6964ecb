package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Determines the claims that step logs cannot decide, from the parts of the state that they read.
final class UncheckableClaims {

    private final Instance instance;
    private final List<Class<?>> unloggedClientRoles;
    private final List<Class<?>> unloggedServerRoles;

    UncheckableClaims(Instance instance, Set<HostId> loggedHosts) {
        this.instance = instance;
        var unloggedRoles =
                instance.hosts().stream()
                        .filter(it -> !loggedHosts.contains(it))
                        .<Class<?>>map(it -> instance.role(instance.indexOf(it)).state())
                        .toList();
        unloggedClientRoles = unloggedRoles.stream().filter(instance.setup()::isOutside).toList();
        unloggedServerRoles =
                unloggedRoles.stream().filter(it -> !instance.setup().isOutside(it)).toList();
    }

    /// Returns the reason for each claim that cannot be evaluated at all, by name.
    Map<String, SkipReason> unevaluable() {
        var reasons = new TreeMap<String, SkipReason>();
        for (var claim : instance.model().claims()) {
            if (isSafetyClaim(claim)) {
                whyUnevaluable(claim).ifPresent(it -> reasons.put(claim.name(), it));
            } else if (!claim.is(Constraint.class)
                    && !claim.is(StepConstraint.class)
                    && !claim.is(Final.class)) {
                reasons.put(claim.name(), SkipReason.LIVENESS);
            }
        }
        return reasons;
    }

    private Optional<SkipReason> whyUnevaluable(ClaimType claim) {
        boolean readsEnvironment =
                inputsOf(claim).anyMatch(Component.TheEnvironment.class::isInstance);
        if (unloggedClientRoles.stream().anyMatch(it -> reads(claim, it))) {
            return Optional.of(SkipReason.EXTERNAL_CLIENTS);
        }
        if (claim.readsOrder()) {
            return Optional.of(SkipReason.PACKET_ORDER);
        }
        if (readsEnvironment && instance.setup().faults().clocks().isPresent()) {
            return Optional.of(SkipReason.CLOCKS);
        }
        if (instance.setup().network() == Network.CONNECTIONS && readsPackets(claim)) {
            return Optional.of(SkipReason.CONNECTIONS);
        }
        if (readsEnvironment || readsShared(claim)) {
            return Optional.of(SkipReason.FAULTS);
        }
        if (unloggedServerRoles.stream().anyMatch(it -> readsGhost(claim) || reads(claim, it))) {
            return Optional.of(SkipReason.UNLOGGED_HOST);
        }
        return hasDomains(claim) ? Optional.empty() : Optional.of(SkipReason.UNBOUNDED_DOMAIN);
    }

    /// Returns why the evaluation of a claim misses some of its inputs, if it does.
    Optional<SkipReason> whyIncomplete(ClaimType claim) {
        if (readsPackets(claim) && !unloggedServerRoles.isEmpty()) {
            return Optional.of(SkipReason.UNLOGGED_HOST);
        }
        return lacksClientSteps(claim)
                ? Optional.of(SkipReason.EXTERNAL_CLIENTS)
                : Optional.empty();
    }

    /// Returns whether a claim reads ghost variables that have not seen the steps of clients.
    boolean lacksClientSteps(ClaimType claim) {
        return !unloggedClientRoles.isEmpty() && readsGhost(claim);
    }

    static boolean isSafetyClaim(ClaimType claim) {
        return claim.is(Invariant.class) || claim.is(Witnessed.class) || isStepClaim(claim);
    }

    static boolean isStepClaim(ClaimType claim) {
        return claim.is(StepInvariant.class) || claim.is(Refinement.class);
    }

    /// Returns everything that a claim reads, including the inputs of a refinement mapping.
    private static Stream<Component> inputsOf(ClaimType claim) {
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

    static boolean readsPackets(ClaimType claim) {
        return needsAllPackets(claim)
                || inputsOf(claim).anyMatch(Component.Packets.class::isInstance);
    }

    static boolean needsAllPackets(ClaimType claim) {
        return claim.witness().filter(Component.Packets.class::isInstance).isPresent()
                || inputsOf(claim)
                        .anyMatch(it ->
                                it instanceof Component.AllPackets
                                        || it instanceof Component.AllCopies
                                        || it instanceof Component.Inboxes);
    }

    private boolean readsShared(ClaimType claim) {
        return inputsOf(claim)
                .anyMatch(it ->
                        it instanceof Component.SharedVariables
                                || (it instanceof Component.Changes(var type)
                                        && instance.setup().shared().stream()
                                                .anyMatch(type::isInstance)));
    }

    private static boolean reads(ClaimType claim, Class<?> role) {
        return inputsOf(claim)
                .anyMatch(it ->
                        switch (it) {
                            case Component.Hosts(var type) -> type.isAssignableFrom(role);
                            case Component.AllHosts(var type) -> type.isAssignableFrom(role);
                            case Component.Changes(var type) -> type.isAssignableFrom(role);
                            default -> false;
                        });
    }

    private boolean hasDomains(ClaimType claim) {
        try {
            for (var component : claim.components()) {
                if (component instanceof Component.Values(var parameter)) {
                    var _ = instance.domains().of(claim.record(), parameter);
                } else if (component instanceof Component.Abstraction abstraction
                        && !hasDomains(abstraction.refinement())) {
                    return false;
                }
            }
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}

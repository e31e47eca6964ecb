package dev.ironwright.operations.generate;

import com.google.common.collect.Maps;

import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Domains;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides whether a proof leaves the number of clients open.
///
/// It does if the model accepts the largest possible client roles while everything else keeps
/// the servers' values. Clients may stay idle, so that instance includes the smaller ones.
///
/// @param running the model with the servers' parameters
record ClientCounts(Instance running, ClaimEvidence.Proof proof) {

    /// The most hosts that a [Setup] allows in a role.
    private static final int MANY = 10_000;

    /// Returns the bounds that count the clients, unless the proof of the claim restricts them.
    Optional<Set<String>> openBoundsFor(ClaimType claim) {
        var names = new HashSet<String>();
        for (var role : running.setup().roles()) {
            if (running.setup().isOutside(role.state())) {
                BoundsType.valuesOf(running.bounds())
                        .forEach((name, value) -> {
                            if (value instanceof Number count
                                    && count.longValue() == role.hosts()
                                    && counts(name, role)) {
                                names.add(name);
                            }
                        });
            }
        }
        var condition = claim.record().getAnnotation(When.class);
        return enlarged(names)
                .filter(it -> differsOnlyInClients(it.setup()))
                .filter(it ->
                        condition == null || it.said(condition.value()).equals(Optional.of(true)))
                .map(_ -> names);
    }

    private boolean counts(String boundName, Setup.Role<?> role) {
        return !proof.report().findings().fixedBounds().containsKey(boundName)
                && !proof.scope().keptMaximums().contains(boundName)
                && enlarged(Set.of(boundName)).stream()
                        .flatMap(it -> it.setup().roles().stream())
                        .anyMatch(it -> it.state() == role.state() && it.hosts() == MANY);
    }

    private boolean differsOnlyInClients(Setup enlarged) {
        var setup = running.setup();
        var expectedSizes =
                Values.map(setup.roles(), it -> setup.isOutside(it.state()) ? MANY : it.hosts());
        return Values.map(enlarged.roles(), Setup.Role::hosts).equals(expectedSizes);
    }

    /// Runs only the setup, because an instance would enumerate the parameters of all actions.
    private Optional<Domains> enlarged(Set<String> boundNames) {
        var type = running.model().bounds();
        var settings = ServerDefaults.checkedSettings(running);
        boundNames.forEach(name -> settings.put(name, Integer.toString(MANY)));
        var unlimited =
                Values.map(
                        type.bounds(),
                        it ->
                                new BoundsType.Bound(
                                        it.name(),
                                        it.element(),
                                        it.list(),
                                        it.initial(),
                                        it.min(),
                                        Long.MAX_VALUE));
        try {
            var bounds = new BoundsType(type.record(), unlimited).read(settings);
            var constructed =
                    Maps.transformValues(
                            BoundsType.valuesOf(bounds), ModelDescriptions::formatBoundValue);
            return Optional.of(new Domains(bounds, List.of(), setupFor(bounds)))
                    .filter(_ -> constructed.equals(settings));
        } catch (ReflectiveOperationException | RuntimeException | AssertionError _) {
            return Optional.empty(); // The model's own code rejects so many clients.
        }
    }

    @SuppressWarnings("unchecked") // The bounds have the protocol's type.
    private Setup setupFor(Record bounds) throws ReflectiveOperationException {
        var constructor = running.model().type().getDeclaredConstructor();
        constructor.setAccessible(true);
        return ((Protocol<Record>) constructor.newInstance()).setup(bounds);
    }
}

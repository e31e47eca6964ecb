package dev.ironwright.operations.generate;

import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.generator.parts.ClientMessages;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.RepeatedRequests;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists what a model's servers cannot do, so that its author knows before they have data.
record ServerLimits(Instance instance) {

    /// Returns phrases that follow "the servers cannot".
    List<String> describe() {
        var setup = instance.setup();
        var roles = setup.roles().stream().filter(it -> !setup.isOutside(it.state())).toList();
        var limits = new ArrayList<String>();
        limits.add(reconfigurationLimit(roles.size()));
        boolean hasPeers = roles.stream().mapToInt(Setup.Role::hosts).sum() > 1;
        for (var role : roles) {
            var limit =
                    "replace a lost %s, or take a backup while one is down".formatted(role.name());
            if (!hasPeers) {
                limits.add("recover from a lost disk, except from a backup");
            } else if (!role.equals(setup.roles().getFirst())) {
                limits.add(limit + ": only the first role can be rebuilt");
            } else if (!declares("rebuild")) {
                limits.add(limit + ": that needs @Replicated with a method rebuild");
            }
        }
        boolean toleratesLoss = setup.toleratesLoss();
        if (hasPeers && !toleratesLoss && setup.network() != Network.CONNECTIONS) {
            limits.add(
                    "accept requests once their queue for a server that is down is full: the model"
                            + " tolerates no loss");
        }
        if (hasPeers
                && (!toleratesLoss || setup.network().ordered())
                && declares("isLeader")
                && !declares("members")
                && !declares("canServe")) {
            limits.add(
                    "pass their health check without a majority: that needs the method canServe");
        }
        undeliveredRetries().ifPresent(limits::add);
        return limits;
    }

    private String reconfigurationLimit(int roleCount) {
        if (roleCount > 1 || !declares("resize")) {
            return "change their list of hosts, or be upgraded one at a time";
        }
        return instance.model().type().getAnnotation(Replicated.class).library() == void.class
                ? "change their list of hosts without a stop, or be upgraded one at a time"
                : "change their list of hosts without a stop, unless they run a service or the"
                        + " store; only a service can be upgraded one server at a time";
    }

    private Optional<String> undeliveredRetries() {
        var setup = instance.setup();
        if (!setup.serves() || setup.toleratesDuplicates()) {
            return Optional.empty();
        }
        var repeated = RepeatedRequests.of(instance);
        var names =
                setup.clients().stream()
                        .flatMap(clients -> new ClientMessages(clients).requests().stream())
                        .filter(type -> !repeated.contains(type))
                        .map(Class::getSimpleName)
                        .toList();
        if (!repeated.isEmpty() && names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "receive %s again after discarding it: the model's client does not retry it"
                        .formatted(repeated.isEmpty() ? "a request" : String.join(" or ", names)));
    }

    private boolean declares(String methodName) {
        return Stream.ofNullable(instance.model().type().getAnnotation(Replicated.class))
                .flatMap(it -> Stream.of(it.value().getDeclaredMethods()))
                .map(Method::getName)
                .anyMatch(methodName::equals);
    }
}

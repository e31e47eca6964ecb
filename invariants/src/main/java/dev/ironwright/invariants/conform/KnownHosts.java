package dev.ironwright.invariants.conform;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Objects;

/// The model's hosts, plus the external clients that appear in their logs.
///
/// @param modelInstance the model instance with only its own hosts
/// @param instanceWithClients the instance extended with the external clients
/// @param clientStates the assumed state of each client, which is the initial state of its role
record KnownHosts(
        Instance modelInstance,
        Instance instanceWithClients,
        ImmutableMap<HostId, Object> clientStates) {

    /// The role in the name of every real client, whatever the model calls its clients.
    static final String EXTERNAL_ROLE = "client";

    KnownHosts(Instance modelInstance) {
        this(modelInstance, modelInstance, ImmutableMap.of());
    }

    /// Returns whether a host of the model stands for external programs, which need no log.
    static boolean isClient(Instance instance, HostId host) {
        return instance.setup().isOutside(instance.role(instance.indexOf(host)).state());
    }

    boolean contains(HostId host) {
        return modelInstance.indexOf(host) >= 0 || clientStates.containsKey(host);
    }

    /// Returns a copy that also contains the given external client.
    ///
    /// @throws IllegalArgumentException when the model has no such role
    KnownHosts withClient(HostId host) {
        var hostWithSameRole =
                modelInstance.hosts().stream()
                        .filter(modelHost -> modelHost.role().equals(host.role()))
                        .findFirst()
                        .or(() ->
                                modelInstance.hosts().stream()
                                        .filter(it ->
                                                host.role().equals(EXTERNAL_ROLE)
                                                        && isClient(modelInstance, it))
                                        .findFirst())
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the model has no role for host " + host));
        var initialState =
                InitialStates.of(modelInstance, modelInstance.indexOf(hostWithSameRole))
                        .getFirst()
                        .next();
        return new KnownHosts(
                modelInstance,
                instanceWithClients.joinedBy(List.of(host)),
                ImmutableMap.<HostId, Object>builder()
                        .putAll(clientStates)
                        .put(host, initialState)
                        .build());
    }

    /// Returns every known host with its state.
    ///
    /// @param modelHostStates the states of the model's own hosts, in the model's order
    List<At<?>> allHostStates(List<Object> modelHostStates) {
        return instanceWithClients.hosts().stream()
                .<At<?>>map(host -> {
                    int hostIndex = modelInstance.indexOf(host);
                    return new At<>(
                            host,
                            hostIndex >= 0 ? modelHostStates.get(hostIndex) : clientState(host));
                })
                .toList();
    }

    private Object clientState(HostId host) {
        return Objects.requireNonNull(clientStates.get(host));
    }
}

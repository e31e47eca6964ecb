package dev.ironwright.invariants.conform;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Objects;

/// The model's hosts, plus the external clients that appear in their logs.
///
/// @param instance the model instance with only its own hosts
/// @param whole the instance extended with the external clients
/// @param others the assumed state of each client, which is the initial state of its role
record KnownHosts(Instance instance, Instance whole, ImmutableMap<HostId, Object> others) {

    KnownHosts(Instance instance) {
        this(instance, instance, ImmutableMap.of());
    }

    boolean knows(HostId host) {
        return instance.indexOf(host) >= 0 || others.containsKey(host);
    }

    /// Returns a copy that also contains the given external client.
    ///
    /// @throws IllegalArgumentException when the model has no such role
    KnownHosts with(HostId host) {
        var role =
                instance.hosts().stream()
                        .filter(each -> each.role().equals(host.role()))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the model has no role for host " + host));
        var state = LogReplayer.initialOutcomes(instance, instance.indexOf(role)).getFirst().next();
        return new KnownHosts(
                instance,
                whole.joinedBy(List.of(host)),
                ImmutableMap.<HostId, Object>builder().putAll(others).put(host, state).build());
    }

    /// Returns every known host with its state.
    ///
    /// @param states the states of the model's own hosts, in the model's order
    List<At<?>> at(List<Object> states) {
        return whole.hosts().stream()
                .<At<?>>map(host -> {
                    int index = instance.indexOf(host);
                    return new At<>(host, index >= 0 ? states.get(index) : state(host));
                })
                .toList();
    }

    private Object state(HostId host) {
        return Objects.requireNonNull(others.get(host));
    }
}

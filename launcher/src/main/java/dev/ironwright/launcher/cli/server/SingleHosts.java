package dev.ironwright.launcher.cli.server;

import com.google.common.collect.ImmutableMultiset;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.runtime.HostName;

import java.util.List;
import java.util.Optional;

/// Finds the roles that a cluster repeats although the model has only one such host, such as the
/// arbiter of a lease.
final class SingleHosts {
    private SingleHosts() {}

    static List<String> warnings(Instance instance, List<HostName> servers) {
        var roles = ImmutableMultiset.copyOf(Values.map(servers, HostName::role));
        return roles.elementSet().stream()
                .filter(role -> roles.count(role) > 1 && isSingle(instance, role))
                .map(role ->
                        "the model has one %s, but this cluster has %s, so its checks and proofs may not apply. Use --local 1."
                                .formatted(role, roles.count(role)))
                .toList();
    }

    private static boolean isSingle(Instance instance, String role) {
        return hasOne(instance, role)
                && ModelDescriptions.boundValues(instance).entrySet().stream()
                        .flatMap(it -> raised(instance, it.getKey(), it.getValue()).stream())
                        .allMatch(it -> hasOne(it, role));
    }

    private static boolean hasOne(Instance instance, String role) {
        return Values.filter(instance.hosts(), it -> it.role().equals(role)).size() == 1;
    }

    private static Optional<Instance> raised(Instance instance, String bound, Object value) {
        try {
            return value instanceof Number number
                    ? Optional.of(instance.with(bound, Long.toString(number.longValue() + 1)))
                    : Optional.empty();
        } catch (IllegalArgumentException | MistakeException _) {
            return Optional.empty();
        }
    }
}

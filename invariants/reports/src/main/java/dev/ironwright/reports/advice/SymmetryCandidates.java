package dev.ironwright.reports.advice;

import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Parameter;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Proposes sets of hosts and values that may be symmetric but are not declared so. Each
/// proposal must be verified by a search.
final class SymmetryCandidates {

    private SymmetryCandidates() {}

    /// A proposed symmetry declaration.
    ///
    /// @param description a description such as `the hosts of Acceptor`
    /// @param setupCode the code to add to the setup, such as `.symmetric(Acceptor.class)`
    record SymmetryCandidate(Setup.Symmetry symmetry, String description, String setupCode) {}

    /// Returns a candidate for each role with several hosts, and for each domain of an action
    /// parameter.
    static List<SymmetryCandidate> proposeFor(Instance instance) {
        var candidates = new LinkedHashMap<Setup.Symmetry, SymmetryCandidate>();
        for (var role : instance.setup().roles()) {
            if (role.hosts() > 1) {
                var stateTypeName = role.state().getSimpleName();
                var symmetry = new Setup.Symmetry.OfHosts(role.state());
                addCandidate(
                        candidates,
                        symmetry,
                        "the hosts of " + stateTypeName,
                        ".symmetric(" + stateTypeName + ".class)");
            }
        }
        for (var action : instance.model().actions()) {
            action.parameters().stream()
                    .map(parameter -> instance.domains().subsetElement(parameter).orElse(parameter))
                    .forEach(parameter -> addValueSymmetry(candidates, parameter, instance));
        }
        var declaredSymmetries = Set.copyOf(instance.setup().symmetries());
        return candidates.values().stream()
                .filter(it -> !declaredSymmetries.contains(it.symmetry))
                .toList();
    }

    private static void addCandidate(
            Map<Setup.Symmetry, SymmetryCandidate> candidatesBySymmetry,
            Setup.Symmetry symmetry,
            String description,
            String setupCode) {
        candidatesBySymmetry.putIfAbsent(
                symmetry, new SymmetryCandidate(symmetry, description, setupCode));
    }

    private static void addValueSymmetry(
            Map<Setup.Symmetry, SymmetryCandidate> candidatesBySymmetry,
            Parameter parameter,
            Instance instance) {
        if (!(parameter.type() instanceof Class<?> type)
                || !(type.isEnum() || type.isRecord())
                || type.getPackage() == Setup.class.getPackage()
                || type.isInstance(instance.bounds())) {
            return;
        }
        var domainValues = instance.domains().find(parameter).orElse(List.of());
        if (domainValues.size() < 2 || Set.copyOf(domainValues).size() < domainValues.size()) {
            return;
        }
        sourceExpression(parameter, type, instance)
                .ifPresent(valuesExpression ->
                        addCandidate(
                                candidatesBySymmetry,
                                new Setup.Symmetry.OfValues(domainValues),
                                domainValues.stream()
                                        .map(Object::toString)
                                        .collect(Collectors.joining(", ", "the values ", "")),
                                ".symmetric(" + valuesExpression + ")"));
    }

    /// Returns a Java expression that lists the possible values of an action parameter, for
    /// use in the model's `setup` method. Returns empty unless the values come from an enum or
    /// from a method of the model's bounds record.
    private static Optional<String> sourceExpression(
            Parameter parameter, Class<?> type, Instance instance) {
        var domainName =
                parameter.domainNames().stream()
                        .filter(name -> instance.domains().said(name).isPresent())
                        .findFirst();
        if (domainName.isEmpty()) {
            return type.isEnum()
                    ? Optional.of("List.of(" + type.getSimpleName() + ".values())")
                    : Optional.empty();
        }
        return Arrays.stream(instance.bounds().getClass().getDeclaredMethods())
                .filter(it -> it.getName().equals(domainName.get()) && it.getParameterCount() == 0)
                .findFirst()
                .map(method ->
                        List.class.isAssignableFrom(method.getReturnType())
                                ? "bounds.%s()".formatted(domainName.get())
                                : "List.copyOf(bounds.%s())".formatted(domainName.get()));
    }
}

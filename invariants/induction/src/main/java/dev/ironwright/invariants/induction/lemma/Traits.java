package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Maps;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.sample.Sample;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Parameter;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The properties of a model that determine the vocabulary of its lemmas.
final class Traits {
    private final Facts domain;
    private final JavaText java;
    private final Set<String> ringRoles = new HashSet<>();

    /// @param domain the type-correct facts of an instance
    Traits(Facts domain, List<Sample> samples, JavaText java) {
        this.domain = domain;
        this.java = java;
        samples.forEach(this::findRings);
    }

    /// Detects the roles whose hosts form a ring. Such a role has at least three hosts, and
    /// there is a message type that each host sends only to its successor.
    private void findRings(Sample sample) {
        var isSentOnlyToSuccessor = new HashMap<Map.Entry<String, Class<?>>, Boolean>();
        var instance = sample.instance();
        for (var fact : sample.axis(Packet.class::isInstance).values()) {
            var packet = (Packet<?>) fact;
            var sender = instance.local(instance.indexOf(packet.source()));
            isSentOnlyToSuccessor.merge(
                    Map.entry(packet.source().role(), packet.message().getClass()),
                    sender.role().size() > 2 && sender.next().equals(packet.destination()),
                    Boolean::logicalAnd);
        }
        Maps.filterValues(isSentOnlyToSuccessor, it -> it)
                .keySet()
                .forEach(key -> ringRoles.add(key.getKey()));
    }

    Facts domain() {
        return domain;
    }

    JavaText java() {
        return java;
    }

    boolean isRing(String role) {
        return ringRoles.contains(role);
    }

    boolean isSymmetric(String role) {
        var setup = domain.instance().setup();
        return setup.roles().stream()
                .filter(each -> each.name().equals(role))
                .anyMatch(each ->
                        setup.symmetries().contains(new Setup.Symmetry.OfHosts(each.state())));
    }

    /// Returns whether the constants of an enum are data: symmetric values, or action parameters.
    boolean isDataEnum(Class<?> type) {
        var instance = domain.instance();
        return instance.setup().symmetries().stream()
                        .anyMatch(it ->
                                it instanceof Setup.Symmetry.OfValues(var values)
                                        && values.stream().anyMatch(type::isInstance))
                || instance.model().actions().stream()
                        .flatMap(action -> action.parameters().stream())
                        .anyMatch(parameter -> parameter.type() == type);
    }

    int roleSize(String name) {
        return domain.instance().setup().roles().stream()
                .filter(role -> role.name().equals(name))
                .mapToInt(role -> role.hosts())
                .sum();
    }

    boolean isRoleSize(long number) {
        return domain.instance().setup().roles().stream().anyMatch(role -> role.hosts() == number);
    }

    /// Returns whether a class is the state of a role, a message, or the shared or ghost variables.
    boolean isComponent(Class<?> type) {
        var setup = domain.instance().setup();
        return Message.class.isAssignableFrom(type)
                || Ghost.class.isAssignableFrom(type)
                || setup.shared().stream().anyMatch(type::isInstance)
                || setup.roles().stream().anyMatch(role -> role.state() == type);
    }

    /// Returns whether a claim can have a component of a sort.
    boolean isReadable(Sort sort) {
        return sort.kind() != Sort.Kind.VARIABLES
                || sort.type() == Environment.class
                || Ghost.class.isAssignableFrom(sort.type())
                || domain.instance().model().actions().stream()
                        .anyMatch(action -> action.shared().equals(Optional.of(sort.type())));
    }

    /// Returns the collections in the bounds that parameters range over. They can index lists and
    /// maps, so they are offered only if the state has a collection.
    List<Sort> valueSorts() {
        var model = domain.instance().model();
        var claimParameters =
                model.claims().stream()
                        .flatMap(claim -> claim.components().stream())
                        .flatMap(it ->
                                it instanceof Component.Values(var parameter)
                                        ? Stream.of(parameter)
                                        : Stream.empty());
        var byDomain = new LinkedHashMap<String, Sort>();
        Stream.concat(
                        model.actions().stream().flatMap(it -> it.parameters().stream()),
                        claimParameters)
                .forEach(parameter ->
                        parameter.domainNames().stream()
                                .filter(this::isCollection)
                                .findFirst()
                                .ifPresent(name -> addValueSort(byDomain, name, parameter)));
        return List.copyOf(byDomain.values());
    }

    private boolean isCollection(String name) {
        return domain.instance()
                .domains()
                .said(name)
                .filter(Iterable.class::isInstance)
                .isPresent();
    }

    private static void addValueSort(
            Map<String, Sort> sortsByDomain, String domain, Parameter parameter) {
        if (parameter.type() instanceof Class<?> type) {
            var annotatedParameter = new Parameter(parameter.name(), type, Optional.of(domain));
            sortsByDomain.putIfAbsent(
                    domain, new Sort(Sort.Kind.VALUE, type, Optional.of(annotatedParameter)));
        }
    }

    /// Returns the static methods of the protocol, its interfaces and its nested types.
    List<Method> staticHelpers() {
        var protocol = domain.instance().model().type();
        return Stream.concat(
                        TypeToken.of(protocol).getTypes().rawTypes().stream(),
                        Model.parts(protocol))
                .filter(type -> type != Object.class && !type.isEnum())
                .filter(type -> !type.getPackageName().equals(Protocol.class.getPackageName()))
                .distinct()
                .flatMap(this::helpers)
                .filter(method -> Modifier.isStatic(method.getModifiers()))
                .toList();
    }

    /// Returns the methods of a class that can serve as terms, in a fixed order.
    Stream<Method> helpers(Class<?> owner) {
        var accessors =
                owner.isRecord()
                        ? Records.components(owner).stream()
                                .map(RecordComponent::getAccessor)
                                .toList()
                        : List.of();
        return Arrays.stream(owner.getDeclaredMethods())
                .filter(it -> !it.isSynthetic() && it.getTypeParameters().length == 0)
                .filter(it -> it.getExceptionTypes().length == 0 && !accessors.contains(it))
                .filter(it -> !Set.of("equals", "hashCode", "compareTo").contains(it.getName()))
                .filter(it -> isTermType(it.getReturnType()) && it.getReturnType() != owner)
                .filter(it -> java.canCall(it) && it.trySetAccessible())
                .sorted(Comparator.comparing(Method::toString));
    }

    private boolean isTermType(Class<?> type) {
        return Set.of(boolean.class, int.class, long.class, Optional.class, Set.class)
                        .contains(type)
                || type.isEnum()
                || type == HostId.class
                || type.isRecord()
                        && !isComponent(type)
                        && !type.getPackageName().equals(Protocol.class.getPackageName());
    }
}

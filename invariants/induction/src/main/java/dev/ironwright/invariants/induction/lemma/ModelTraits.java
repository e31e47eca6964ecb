package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Maps;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.kind.NumberKinds;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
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
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The properties of a model that determine the vocabulary of its lemmas.
final class ModelTraits {
    private final FactTable domainFacts;
    private final JavaSourceFormatter formatter;
    private final NumberKinds numberKinds;
    private final List<Instance> instances;
    private final Set<String> ringRoles = new HashSet<>();

    /// @param domainFacts the type-correct facts of an instance
    ModelTraits(FactTable domainFacts, List<StateSample> samples, JavaSourceFormatter formatter) {
        this.domainFacts = domainFacts;
        this.formatter = formatter;
        numberKinds = new NumberKinds(domainFacts.instance().model());
        instances = samples.stream().map(StateSample::instance).toList();
        samples.forEach(this::findRingRoles);
    }

    /// Detects the roles whose hosts form a ring. Such a role has at least three hosts, and
    /// there is a message type that each host sends only to its successor.
    private void findRingRoles(StateSample sample) {
        var isSentOnlyToSuccessor = new HashMap<Map.Entry<String, Class<?>>, Boolean>();
        var instance = sample.instance();
        for (var fact : sample.rangeOfMatching(Packet.class::isInstance).values()) {
            var packet = (Packet<?>) fact;
            var sender = instance.local(instance.indexOf(packet.source()));
            isSentOnlyToSuccessor.merge(
                    Map.entry(packet.source().role(), packet.message().getClass()),
                    sender.role().size() > 2 && sender.next().equals(packet.destination()),
                    Boolean::logicalAnd);
        }
        Maps.filterValues(isSentOnlyToSuccessor, it -> it)
                .keySet()
                .forEach(roleAndMessage -> ringRoles.add(roleAndMessage.getKey()));
    }

    FactTable domainFacts() {
        return domainFacts;
    }

    JavaSourceFormatter formatter() {
        return formatter;
    }

    boolean isRingRole(String role) {
        return ringRoles.contains(role);
    }

    boolean isSymmetricRole(String role) {
        var setup = domainFacts.instance().setup();
        return setup.roles().stream()
                .filter(declaredRole -> declaredRole.name().equals(role))
                .anyMatch(declaredRole ->
                        setup.symmetries()
                                .contains(new Setup.Symmetry.OfHosts(declaredRole.state())));
    }

    /// Returns whether the constants of an enum are data: symmetric values, or action parameters.
    boolean isDataEnum(Class<?> type) {
        var instance = domainFacts.instance();
        return instance.setup().symmetries().stream()
                        .anyMatch(it ->
                                it instanceof Setup.Symmetry.OfValues(var values)
                                        && values.stream().anyMatch(type::isInstance))
                || instance.model().actions().stream()
                        .flatMap(action -> action.parameters().stream())
                        .anyMatch(parameter -> elementOrSelf(parameter).type() == type);
    }

    private Parameter elementOrSelf(Parameter parameter) {
        return domainFacts.instance().domains().subsetElement(parameter).orElse(parameter);
    }

    NumberKinds numberKinds() {
        return numberKinds;
    }

    /// Returns whether a lemma may compare two numbers.
    ///
    /// @param relatesCounters whether to compare counters and sizes that the model does not,
    ///     because they may grow in step
    boolean areComparable(Term left, Term right, boolean relatesCounters) {
        return left.fits(right.kind())
                || isCountAndLimit(left, right)
                || isCountAndLimit(right, left)
                || relatesCounters && isCounter(left) && isCounter(right);
    }

    /// Returns whether a term is of the kind that the model passes to a method.
    boolean isPassable(Term term, Method method, int parameterIndex) {
        var kind =
                numberKinds.ofParameter(
                        method.getName(), method.getParameterCount(), parameterIndex);
        return term.fits(kind)
                || term.usage() == Term.Usage.COUNT && kind.isSameAs(numberKinds.count())
                || !numberKinds.isCalled(method.getName());
    }

    private boolean isCountAndLimit(Term count, Term limit) {
        return count.usage() == Term.Usage.COUNT
                && (limit.usage() == Term.Usage.COUNT
                        || limit.quantifiedVariableMask() == 0
                        || limit.usage() != Term.Usage.INDEX && limit.fits(numberKinds.count()));
    }

    /// Bounds and host indices count no events, even if the model adds to them.
    private static boolean isCounter(Term term) {
        return term.usage() != Term.Usage.INDEX
                && term.quantifiedVariableMask() != 0
                && (term.kind().isCounter() || term.text().javaCode().endsWith(".size()"));
    }

    /// Returns whether two functions of the bounds agree in all sampled instances.
    boolean alwaysAgree(ToIntFunction<Instance> one, ToIntFunction<Instance> other) {
        return instances.stream().allMatch(it -> one.applyAsInt(it) == other.applyAsInt(it));
    }

    /// Returns whether a step or a claim reads many hosts or packets at once. Other models rarely
    /// need a lemma that says that one exists.
    boolean readsManyAtOnce() {
        var model = domainFacts.instance().model();
        return model.actions().stream()
                        .anyMatch(it ->
                                ReadInbox.class.isAssignableFrom(it.record())
                                        || ReadHosts.class.isAssignableFrom(it.record()))
                || model.claims().stream()
                        .filter(it -> !it.is(Constraint.class))
                        .anyMatch(claim ->
                                claim.witness().isPresent()
                                        || claim.components().stream()
                                                .anyMatch(it ->
                                                        it instanceof Component.AllHosts
                                                                || it
                                                                        instanceof
                                                                        Component.AllPackets
                                                                || it
                                                                        instanceof
                                                                        Component.Inboxes));
    }

    /// Returns the sorts of the hosts and packets.
    List<VariableSort> witnessSorts() {
        return domainFacts
                .rangeOfMatching(it -> it instanceof At || it instanceof Packet)
                .values()
                .stream()
                .map(VariableSort::of)
                .distinct()
                .sorted(VariableSort.CANONICAL_ORDER)
                .toList();
    }

    VariableSort roleSort(String roleName) {
        var role =
                domainFacts.instance().setup().roles().stream()
                        .filter(it -> it.name().equals(roleName))
                        .findFirst()
                        .orElseThrow();
        return new VariableSort(VariableSort.Kind.HOST, role.state(), Optional.empty());
    }

    int roleSize(String roleName) {
        return roleSize(domainFacts.instance(), roleName);
    }

    static int roleSize(Instance instance, String roleName) {
        return instance.setup().roles().stream()
                .filter(role -> role.name().equals(roleName))
                .mapToInt(role -> role.hosts())
                .sum();
    }

    boolean isRoleSize(long number) {
        return domainFacts.instance().setup().roles().stream()
                .anyMatch(role -> role.hosts() == number);
    }

    /// Returns whether a class is the state of a role, a message, or the shared or ghost variables.
    boolean isStateOrMessageType(Class<?> type) {
        var setup = domainFacts.instance().setup();
        return Message.class.isAssignableFrom(type)
                || Ghost.class.isAssignableFrom(type)
                || setup.shared().stream().anyMatch(type::isInstance)
                || setup.roles().stream().anyMatch(role -> role.state() == type);
    }

    /// Returns whether a claim can have a component of a sort.
    boolean isReadableByClaims(VariableSort sort) {
        return sort.kind() != VariableSort.Kind.VARIABLES
                || sort.type() == Environment.class
                || Ghost.class.isAssignableFrom(sort.type())
                || domainFacts.instance().model().actions().stream()
                        .anyMatch(action -> action.shared().equals(Optional.of(sort.type())));
    }

    /// Returns the collections in the bounds that parameters range over. They can index lists and
    /// maps, so they are offered only if the state has a collection.
    List<VariableSort> valueSorts() {
        var model = domainFacts.instance().model();
        var claimParameters =
                model.claims().stream()
                        .flatMap(claim -> claim.components().stream())
                        .flatMap(it ->
                                it instanceof Component.Values(var parameter)
                                        ? Stream.of(parameter)
                                        : Stream.empty());
        var sortsByDomain = new LinkedHashMap<String, VariableSort>();
        Stream.concat(
                        model.actions().stream().flatMap(it -> it.parameters().stream()),
                        claimParameters)
                .map(this::elementOrSelf)
                .forEach(parameter ->
                        parameter.domainNames().stream()
                                .filter(this::isCollectionDomain)
                                .findFirst()
                                .ifPresent(domainName ->
                                        addValueSort(sortsByDomain, domainName, parameter)));
        return List.copyOf(sortsByDomain.values());
    }

    /// Returns the collection in the bounds that holds a group's keys in all sampled instances.
    Optional<VariableSort> keySort(SharedPart.Group group) {
        return valueSorts().stream()
                .filter(sort ->
                        instances.stream()
                                .allMatch(it ->
                                        Set.copyOf(sort.parameterValues(it))
                                                .equals(initialKeys(group, it))))
                .findFirst();
    }

    private static Set<Object> initialKeys(SharedPart.Group group, Instance instance) {
        return instance.setup().shared().stream()
                .filter(group.recordClass()::isInstance)
                .flatMap(it -> group.partsOf(it).stream())
                .map(SharedPart::key)
                .collect(Collectors.toSet());
    }

    private boolean isCollectionDomain(String domainName) {
        return domainFacts
                .instance()
                .domains()
                .said(domainName)
                .filter(Iterable.class::isInstance)
                .isPresent();
    }

    private static void addValueSort(
            Map<String, VariableSort> sortsByDomain, String domainName, Parameter parameter) {
        if (parameter.type() instanceof Class<?> type) {
            var annotatedParameter = new Parameter(parameter.name(), type, Optional.of(domainName));
            sortsByDomain.putIfAbsent(
                    domainName,
                    new VariableSort(
                            VariableSort.Kind.VALUE, type, Optional.of(annotatedParameter)));
        }
    }

    /// Returns the static methods of the protocol, its interfaces and its nested types.
    List<Method> staticHelperMethods() {
        var protocolClass = domainFacts.instance().model().type();
        return Stream.concat(
                        TypeToken.of(protocolClass).getTypes().rawTypes().stream(),
                        Model.parts(protocolClass))
                .filter(type -> type != Object.class && !type.isEnum())
                .filter(type -> !type.getPackageName().equals(Protocol.class.getPackageName()))
                .distinct()
                .flatMap(this::helperMethods)
                .filter(method -> Modifier.isStatic(method.getModifiers()))
                .toList();
    }

    /// Returns the methods of a class that can serve as terms, in a fixed order.
    Stream<Method> helperMethods(Class<?> declaringClass) {
        var accessors =
                declaringClass.isRecord()
                        ? Records.components(declaringClass).stream()
                                .map(RecordComponent::getAccessor)
                                .toList()
                        : List.of();
        return Arrays.stream(declaringClass.getDeclaredMethods())
                .filter(it -> !it.isSynthetic() && it.getTypeParameters().length == 0)
                .filter(it -> it.getExceptionTypes().length == 0 && !accessors.contains(it))
                .filter(it -> !Set.of("equals", "hashCode", "compareTo").contains(it.getName()))
                .filter(it ->
                        isTermType(it.getReturnType()) && it.getReturnType() != declaringClass)
                .filter(it -> !updatesSet(it))
                .filter(it -> formatter.canCall(it) && it.trySetAccessible())
                .sorted(Comparator.comparing(Method::toString));
    }

    /// Returns whether a method is like `plus(set, element)`, which describes a step, not a state.
    private static boolean updatesSet(Method method) {
        return method.getReturnType() == Set.class
                && List.of(method.getGenericParameterTypes())
                        .contains(method.getGenericReturnType());
    }

    private boolean isTermType(Class<?> type) {
        return Set.of(boolean.class, int.class, long.class, Optional.class, Set.class)
                        .contains(type)
                || type.isEnum()
                || type == HostId.class
                || type.isRecord()
                        && !isStateOrMessageType(type)
                        && !type.getPackageName().equals(Protocol.class.getPackageName());
    }
}

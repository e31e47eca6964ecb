package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Maps;

import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.learner.BoundedLanguage;
import dev.ironwright.invariants.induction.learner.Expression;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.invariants.induction.learner.Learner;
import dev.ironwright.invariants.induction.learner.ModelHints;
import dev.ironwright.invariants.induction.learner.Operation;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.Threshold;
import dev.ironwright.invariants.induction.learner.ValueDomain;
import dev.ironwright.invariants.induction.learner.Vocabulary;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Parameter;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Derives the learner's hints and language from a model's declarations and samples.
///
/// @param domain the type-correct facts of an instance
record ModelTraits(FactTable domain, List<StateSample> samples, LearnerStates states) {
    Learner learner(JavaSourceFormatter formatter, LemmaLanguage stage) {
        var vocabulary =
                new Vocabulary(
                        model(), formatter, states.sorts(), states.examplesOf(samples), true);
        var split = SplitVariables.of(domain, states);
        var language =
                new BoundedLanguage(
                        stage.maxVariables(),
                        stage.allowsArithmetic(),
                        stage.allowsArithmetic() || readsManyAtOnce(),
                        valueDomains(),
                        predicate ->
                                split.stream().allMatch(it -> it.canEncode(predicate))
                                        && (stage.allowsArithmetic()
                                                || predicate.operands().stream()
                                                        .noneMatch(this::isDataConstant)));
        return Learner.of(language, vocabulary, hints(vocabulary));
    }

    private Model model() {
        return domain.instance().model();
    }

    private ModelHints hints(Vocabulary vocabulary) {
        var setup = domain.instance().setup();
        var roles = Values.filter(states.sorts(), it -> it.isHost() && !it.isSingle());
        var orderedRoles =
                states.sorts().stream()
                        .filter(it ->
                                it.isHost()
                                        && !setup.symmetries()
                                                .contains(new Setup.Symmetry.OfHosts(it.type())))
                        .map(Sort::roleName)
                        .collect(Collectors.toSet());

        return new ModelHints(
                Maps.toMap(roles, it -> thresholdsOf(it, vocabulary)),
                Set.of(),
                orderedRoles,
                ringRoles(),
                Map.of(),
                Set.of(),
                countedMessages(),
                Set.of(),
                setup.network().consumes(),
                List.of());
    }

    /// Returns the distinct sizes among a majority, the model's limits of counts, and all hosts.
    private List<Threshold> thresholdsOf(Sort role, Vocabulary vocabulary) {
        var contexts = Values.map(samples, it -> states.tableOf(it).context());
        Function<Threshold, List<Long>> sizes = it -> Values.map(contexts, it::sizeIn);
        var count = Vocabulary.sizeOfRole(role);
        var counts = sizes.apply(new Threshold(1, false, count));
        var size =
                vocabulary.boundTerms().stream()
                        .filter(it ->
                                it.isNumber()
                                        && sizes.apply(new Threshold(1, false, it)).equals(counts))
                        .findFirst()
                        .orElse(count);
        var limits =
                Values.filter(
                        vocabulary.countLimits(), it -> !it.equals(size) && it.guards().isEmpty());
        var thresholds = new ArrayList<>(Values.map(limits, it -> new Threshold(1, false, it)));
        thresholds.add(new Threshold(2, true, size));
        limits.forEach(it -> thresholds.add(new Threshold(1, true, it)));
        thresholds.add(new Threshold(1, false, size));
        var seen = new HashSet<List<Long>>();
        return Values.filter(thresholds, it -> seen.add(sizes.apply(it)));
    }

    /// Returns the roles of at least three hosts that send some message only to their successors.
    private Set<String> ringRoles() {
        var roles = new HashSet<String>();
        for (var sample : samples) {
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
                    .forEach(it -> roles.add(it.getKey()));
        }
        return roles;
    }

    private Stream<Component> claimComponents() {
        return model().claims().stream()
                .filter(it -> !it.is(Constraint.class))
                .flatMap(it -> it.components().stream());
    }

    /// Returns the packets that a step or a claim reads many of at once, or else all.
    private Set<Sort> countedMessages() {
        var types = new ArrayList<Class<?>>();
        Values.filter(model().actions(), it -> ReadInbox.class.isAssignableFrom(it.record()))
                .forEach(it -> it.message().ifPresent(types::add));
        claimComponents()
                .forEach(it -> {
                    if (it instanceof Component.AllPackets(var type)) {
                        types.add(type);
                    }
                });
        return states.sorts().stream()
                .filter(sort ->
                        sort.isPacket()
                                && (types.isEmpty()
                                        || types.stream()
                                                .anyMatch(it -> it.isAssignableFrom(sort.type()))))
                .collect(Collectors.toSet());
    }

    /// Returns whether a step or a claim reads many hosts or packets at once. Other models rarely
    /// need a lemma that says that one exists.
    private boolean readsManyAtOnce() {
        return model().actions().stream()
                        .anyMatch(it ->
                                ReadInbox.class.isAssignableFrom(it.record())
                                        || ReadHosts.class.isAssignableFrom(it.record()))
                || model().claims().stream().anyMatch(it -> it.witness().isPresent())
                || claimComponents()
                        .anyMatch(it ->
                                it instanceof Component.AllHosts
                                        || it instanceof Component.AllPackets
                                        || it instanceof Component.Inboxes);
    }

    /// Returns true for an enum constant that is a symmetric value, or an action's argument.
    private boolean isDataConstant(Expression term) {
        var type = term.rawType();
        return term.is(Operation.CONSTANT)
                && type.isEnum()
                && (actionParameters().anyMatch(it -> elementOrSelf(it).type() == type)
                        || domain.instance().setup().symmetries().stream()
                                .anyMatch(it ->
                                        it instanceof Setup.Symmetry.OfValues(var values)
                                                && values.stream().anyMatch(type::isInstance)));
    }

    private Stream<Parameter> actionParameters() {
        return model().actions().stream().flatMap(it -> it.parameters().stream());
    }

    private Parameter elementOrSelf(Parameter parameter) {
        return domain.instance().domains().subsetElement(parameter).orElse(parameter);
    }

    /// Returns the collections in the bounds over which parameters range.
    private List<ValueDomain> valueDomains() {
        return Values.map(ValueDomain.parametersOf(domain.instance()), this::valueDomain);
    }

    private ValueDomain valueDomain(Parameter parameter) {
        var keyedFields =
                states.tableOf(domain).parts().values().stream()
                        .map(it -> ((SharedPart) it).group())
                        .distinct()
                        .filter(group ->
                                group.isKeyed()
                                        && samples.stream()
                                                .map(StateSample::instance)
                                                .allMatch(it ->
                                                        ValueDomain.valuesIn(it, parameter)
                                                                .equals(initialKeys(group, it))))
                        .flatMap(it -> it.components().stream())
                        .map(RecordComponent::getName)
                        .collect(Collectors.toSet());
        return ValueDomain.of(parameter, keyedFields, states.data(), states::instanceAt);
    }

    private static Set<Object> initialKeys(SharedPart.Group group, Instance instance) {
        return instance.setup().shared().stream()
                .filter(group.recordClass()::isInstance)
                .flatMap(it -> group.partsOf(it).stream())
                .map(SharedPart::key)
                .collect(Collectors.toSet());
    }
}

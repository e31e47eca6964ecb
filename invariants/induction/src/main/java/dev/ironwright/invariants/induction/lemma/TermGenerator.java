package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Lists;
import com.google.common.reflect.TypeParameter;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.formula.VariableRange;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Parameter;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the terms over a tuple of components: paths into records, optionals and collections,
/// lookups in lists and maps, the bounds, and calls of the model's helper methods.
final class TermGenerator {
    private static final int MAX_DEPTH = 5;
    private static final int MAX_TERMS = 110;
    private static final int MAX_CALLS_PER_HELPER = 24;
    private static final int MAX_SAMPLED_VALUES = 1_500;

    private final ModelTraits traits;
    private final VariableBinding binding;
    private final List<VariableRange> axes;
    private final List<Term> terms = new ArrayList<>();
    private final Map<Term, Set<Object>> valuesByTerm = new HashMap<>();
    private final Term boundsTerm;

    TermGenerator(
            List<VariableSort> sorts,
            List<String> variableNames,
            Map<Integer, String> elementNames,
            ModelTraits traits,
            VariableBinding binding) {
        this.traits = traits;
        this.binding = binding;
        axes = sorts.stream().map(sort -> sort.axis(traits.domainFacts())).toList();
        var configuredBounds = traits.domainFacts().instance().bounds();
        binding.set(VariableBinding.BOUNDS_VARIABLE_INDEX, configuredBounds);
        boundsTerm =
                Term.variable(
                        binding,
                        VariableBinding.BOUNDS_VARIABLE_INDEX,
                        configuredBounds.getClass(),
                        "bounds");
        addWithDerivedTerms(boundsTerm.usedAs(Term.Usage.WHOLE), 0);
        for (int i = 0; i < sorts.size(); i++) {
            var group = sorts.get(i).group();
            if (group.isPresent()) {
                var part = Term.variable(binding, i, SharedPart.class, variableNames.get(i));
                PartTerms.of(part, group.get(), elementNames.getOrDefault(i, ""), traits)
                        .forEach(term -> addWithDerivedTerms(term, 1));
            } else if (variableNames.indexOf(variableNames.get(i)) == i) {
                addVariableTerms(i, sorts.get(i), variableNames.get(i));
            }
            var elementName = elementNames.get(i);
            if (elementName != null && !sorts.get(i).isKeyed()) {
                addWithDerivedTerms(
                        Term.elementVariable(
                                        binding,
                                        i,
                                        sorts.get(i).nestedCollection().orElseThrow().elementType(),
                                        elementName)
                                .ofKind(
                                        sorts.get(i)
                                                .nestedCollection()
                                                .orElseThrow()
                                                .elementKind(traits.numberKinds())),
                        1);
            }
        }
        var pathTerms = List.copyOf(terms);
        for (var term : pathTerms) {
            new LookupTerms(this, traits).addLookupTerms(term, pathTerms);
            if (term.boxedType().isRecord() && !isLibraryType(term.boxedType())) {
                traits.helperMethods(term.boxedType())
                        .filter(it ->
                                !Modifier.isStatic(it.getModifiers()) && it.getParameterCount() > 0)
                        .forEach(method -> addCallTerms(method, List.of(term), pathTerms));
            }
        }
        traits.staticHelperMethods().forEach(method -> addCallTerms(method, List.of(), pathTerms));
    }

    /// Returns the cheapest terms.
    List<Term> cheapestTerms() {
        return terms.stream().sorted(Comparator.comparingInt(Term::cost)).limit(MAX_TERMS).toList();
    }

    /// Returns the values of a term in type-correct states; none if it reads several components.
    Set<Object> possibleValues(Term term) {
        return valuesByTerm.computeIfAbsent(
                term,
                _ -> {
                    var values = new LinkedHashSet<>();
                    if (term.quantifiedVariableMask() == 0) {
                        Optional.ofNullable(term.evaluate(binding)).ifPresent(values::add);
                    } else if (Integer.bitCount(term.quantifiedVariableMask()) == 1) {
                        int variableIndex =
                                Integer.numberOfTrailingZeros(term.quantifiedVariableMask());
                        var axisValues = axes.get(variableIndex).values();
                        for (int i = 0; i < Math.min(axisValues.size(), MAX_SAMPLED_VALUES); i++) {
                            int index =
                                    axisValues.size() <= MAX_SAMPLED_VALUES
                                            ? i
                                            : (int) (i * 7919L % axisValues.size());
                            binding.set(variableIndex, axisValues.get(index));
                            Optional.ofNullable(term.evaluate(binding)).ifPresent(values::add);
                        }
                    }
                    return values;
                });
    }

    private static boolean isLibraryType(Class<?> type) {
        return type == HostId.class || type == At.class || type == Packet.class;
    }

    private void addVariableTerms(int variableIndex, VariableSort sort, String name) {
        switch (sort.kind()) {
            case HOST -> {
                var hostTerm =
                        Term.variable(binding, variableIndex, hostStateType(sort.type()), name);
                terms.add(hostTerm.usedAs(Term.Usage.WHOLE));
                addWithDerivedTerms(
                        hostTerm.deriveTerm(
                                HostId.class, "{0}.id()", "{0}.id", args -> ((At<?>) args[0]).id()),
                        1);
                var stateTerm =
                        hostTerm.deriveTerm(
                                sort.type(),
                                "{0}.state()",
                                "{0}",
                                args -> ((At<?>) args[0]).state());
                addWithDerivedTerms(stateTerm.usedAs(Term.Usage.WHOLE), 1);
            }
            case PACKET -> {
                var packetTerm =
                        Term.variable(
                                binding,
                                variableIndex,
                                packetType(sort.type().asSubclass(Message.class)),
                                name);
                terms.add(packetTerm);
                addWithDerivedTerms(
                        packetTerm.deriveTerm(
                                HostId.class,
                                "{0}.source()",
                                "{0}.source",
                                args -> ((Packet<?>) args[0]).source()),
                        1);
                addWithDerivedTerms(
                        packetTerm.deriveTerm(
                                HostId.class,
                                "{0}.destination()",
                                "{0}.destination",
                                args -> ((Packet<?>) args[0]).destination()),
                        1);
                addWithDerivedTerms(
                        packetTerm.deriveTerm(
                                sort.type(),
                                "{0}.message()",
                                "{0}.message",
                                args -> ((Packet<?>) args[0]).message()),
                        1);
            }
            case VARIABLES ->
                    addWithDerivedTerms(
                            Term.variable(binding, variableIndex, sort.type(), name)
                                    .usedAs(Term.Usage.WHOLE),
                            1);
            case VALUE -> addValueTerms(variableIndex, sort, name);
            case COPY -> {}
        }
    }

    private void addValueTerms(int variableIndex, VariableSort sort, String name) {
        var domain =
                traits.numberKinds()
                        .ofMember(sort.parameter().flatMap(Parameter::in).orElseThrow());
        addWithDerivedTerms(
                Term.variable(binding, variableIndex, sort.type(), name).ofKind(domain.element()),
                1);
    }

    private static <H> Type hostStateType(Class<H> stateClass) {
        return new TypeToken<At<H>>() {}.where(new TypeParameter<H>() {}, stateClass).getType();
    }

    private static <M extends Message> Type packetType(Class<M> messageClass) {
        return new TypeToken<Packet<M>>() {}.where(new TypeParameter<M>() {}, messageClass)
                .getType();
    }

    void addWithDerivedTerms(Term term, int depth) {
        possibleValues(term);
        if (term.hasEvaluationError() || depth > MAX_DEPTH) {
            return;
        }
        terms.add(term);
        derivedTerms(term).forEach(derivedTerm -> addWithDerivedTerms(derivedTerm, depth + 1));
    }

    private List<Term> derivedTerms(Term term) {
        if (term.hasType(HostId.class)) {
            var indexTerm =
                    term.deriveTerm(
                            int.class,
                            "{0}.index()",
                            "{0}.index",
                            args -> ((HostId) args[0]).index());
            return isSymmetricHost(term)
                    ? List.of()
                    : List.of(
                            indexTerm
                                    .usedAs(Term.Usage.INDEX)
                                    .ofKind(traits.numberKinds().hostIndex()));
        }
        if (ContainerTerms.isContainer(term)) {
            return ContainerTerms.derivedTerms(term);
        }
        if (term.boxedType().isRecord()) {
            return isLibraryType(term.boxedType()) ? List.of() : recordTerms(term);
        }
        return term.boxedType().isSealed()
                        && !term.hasType(Enum.class)
                        && !term.hasType(String.class)
                ? castTerms(term)
                : List.of();
    }

    boolean isSymmetricHost(Term hostTerm) {
        return possibleValues(hostTerm).stream()
                .anyMatch(id -> traits.isSymmetricRole(((HostId) id).role()));
    }

    private List<Term> recordTerms(Term term) {
        var displayText = term.text().commentText().replaceFirst("\\.message$", "");
        var accessors =
                Records.components(term.boxedType()).stream()
                        .map(RecordComponent::getAccessor)
                        .filter(it ->
                                it.getReturnType() != boundsTerm.boxedType()
                                        && it.trySetAccessible())
                        .toList();
        var helperMethods =
                traits.helperMethods(term.boxedType())
                        .filter(it ->
                                !Modifier.isStatic(it.getModifiers())
                                        && it.getParameterCount() == 0);
        return Stream.concat(accessors.stream(), helperMethods)
                .map(method ->
                        term.deriveTerm(
                                        TypeToken.of(term.type())
                                                .resolveType(method.getGenericReturnType())
                                                .getType(),
                                        "{0}." + method.getName() + "()",
                                        displayText + "." + method.getName(),
                                        args -> invokeModelMethod(method, args[0]))
                                .ofKind(traits.numberKinds().ofMember(method.getName()))
                                .addCost(accessors.contains(method) ? 0 : 1))
                .toList();
    }

    private static @Nullable Object invokeModelMethod(
            Method method, @Nullable Object receiverObject, Object... arguments) {
        return HangGuard.invokeModelCode(
                () -> Mistake.Site.of(method.getDeclaringClass(), method.getName()),
                () -> {
                    try {
                        return Objects.requireNonNull(method.invoke(receiverObject, arguments));
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalArgumentException(method.getName() + " failed", e);
                    }
                });
    }

    private List<Term> castTerms(Term term) {
        var castTerms = new ArrayList<Term>();
        for (var subclass : term.boxedType().getPermittedSubclasses()) {
            var subclassName = traits.formatter().typeName(subclass);
            castTerms.add(
                    term.deriveTerm(
                                    subclass,
                                    "((" + subclassName + ") {0})",
                                    "{0}.as" + subclass.getSimpleName(),
                                    args -> subclass.isInstance(args[0]) ? args[0] : null)
                            .guardedBy(
                                    "{0} instanceof " + subclassName,
                                    "!({0} instanceof " + subclassName + ")"));
        }
        return castTerms;
    }

    static boolean isAssignable(Type expectedType, Term term) {
        return TypeToken.of(expectedType).wrap().isSupertypeOf(TypeToken.of(term.type()).wrap());
    }

    /// Adds terms that call one of the model's helper methods, one for each well-typed choice
    /// of arguments from `candidateArguments`, up to a limit.
    ///
    /// @param receiver the term on which to call the method, or an empty list for a static
    /// method
    private void addCallTerms(Method method, List<Term> receiver, List<Term> candidateArguments) {
        var choicesByArgument = new ArrayList<List<Term>>();
        receiver.forEach(term -> choicesByArgument.add(List.of(term)));
        for (var parameterType : method.getGenericParameterTypes()) {
            int index = choicesByArgument.size() - receiver.size();
            choicesByArgument.add(
                    candidateArguments.stream()
                            .filter(it ->
                                    isAssignable(parameterType, it)
                                            && it.usage() != Term.Usage.INDEX)
                            .filter(it -> traits.isPassable(it, method, index))
                            .filter(it ->
                                    it.quantifiedVariableMask() != 0 || it.boxedType().isRecord())
                            .toList());
        }
        if (choicesByArgument.isEmpty() || choicesByArgument.size() > 4) {
            return;
        }
        var callTemplate =
                IntStream.range(receiver.size(), choicesByArgument.size())
                        .mapToObj(i -> "{" + i + "}")
                        .collect(Collectors.joining(", ", method.getName() + "(", ")"));
        var declaringClass = method.getDeclaringClass();
        var qualifier =
                declaringClass == traits.formatter().protocolClass()
                        ? ""
                        : traits.formatter().typeName(declaringClass) + ".";
        var text =
                receiver.isEmpty()
                        ? new Term.ExpressionText(qualifier + callTemplate, callTemplate)
                        : new Term.ExpressionText("{0}." + callTemplate, "{0}." + callTemplate);
        Term.Operation operation =
                args ->
                        invokeModelMethod(
                                method,
                                receiver.isEmpty() ? null : args[0],
                                Arrays.copyOfRange(args, receiver.size(), args.length));
        Lists.cartesianProduct(choicesByArgument).stream()
                .filter(arguments -> Set.copyOf(arguments).size() == arguments.size())
                .limit(MAX_CALLS_PER_HELPER)
                .forEach(arguments ->
                        addWithDerivedTerms(
                                new Term(method.getGenericReturnType(), text, arguments, operation)
                                        .ofKind(traits.numberKinds().ofMember(method.getName()))
                                        .addCost(
                                                1
                                                        + (int)
                                                                arguments.stream()
                                                                        .filter(Term::isNumber)
                                                                        .count()),
                                3));
    }
}

package dev.ironwright.protocols.loader.internal.lint;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds mutable types, and types without value equality, in a model's states, messages, bounds
/// and action parameters. Types that are used only inside a step are not checked.
final class StateTypeCheck {

    private static final List<Class<?>> STATE_DECLARING_INTERFACES =
            List.of(
                    HostAction.class,
                    Receive.class,
                    ReadInbox.class,
                    PairAction.class,
                    HostSharedAction.class,
                    SharedAction.class,
                    ReadHosts.class,
                    Protocol.class);

    private final ModelClasses modelClasses;
    private final ValueTypeCheck valueTypes;
    private final Set<Class<?>> visitedClasses = new HashSet<>();
    private final Deque<Class<?>> pendingClasses = new ArrayDeque<>();
    private final Set<Mistake> errors = new LinkedHashSet<>();

    private StateTypeCheck(ModelClasses modelClasses) {
        this.modelClasses = modelClasses;
        this.valueTypes = new ValueTypeCheck(Set.copyOf(modelClasses.allClasses()));
    }

    static List<Mistake> findErrors(ModelClasses modelClasses) {
        var checker = new StateTypeCheck(modelClasses);
        modelClasses.allClasses().forEach(checker::checkTypesStoredBy);
        while (!checker.pendingClasses.isEmpty()) {
            checker.checkFields(checker.pendingClasses.remove());
        }
        return List.copyOf(checker.errors);
    }

    private void checkTypesStoredBy(Class<?> type) {
        if (Stream.of(Action.class, Claim.class, Message.class, Ghost.class)
                .anyMatch(apiInterface -> apiInterface.isAssignableFrom(type))) {
            checkStoredType(type, "", type);
        }
        for (var apiInterface : STATE_DECLARING_INTERFACES) {
            if (apiInterface.isAssignableFrom(type)) {
                for (var typeParameter : apiInterface.getTypeParameters()) {
                    checkStoredType(
                            type, "", TypeToken.of(type).resolveType(typeParameter).getType());
                }
            }
        }
    }

    /// Checks that a type stored in a state or message consists only of immutable value
    /// classes. Queues the model's own classes, so that their fields are checked too.
    private void checkStoredType(Class<?> ownerClass, String memberName, Type type) {
        classesIn(type)
                .forEach(storedClass -> {
                    valueTypes
                            .problemOf(storedClass)
                            .ifPresent(problem ->
                                    reportProblem(ownerClass, memberName, storedClass, problem));
                    if (valueTypes.modelClasses().contains(storedClass)
                            && visitedClasses.add(storedClass)) {
                        pendingClasses.add(storedClass);
                    }
                });
    }

    /// Reports that `type` is not an immutable value type. The error is located at the field
    /// `memberName` of `ownerClass`. If `memberName` is empty and the model declares `type`,
    /// it is located at that declaration instead.
    private void reportProblem(
            Class<?> ownerClass, String memberName, Class<?> type, TypeProblem problem) {
        var reportAtDeclaration = memberName.isEmpty() && valueTypes.modelClasses().contains(type);
        var fieldSuffix =
                memberName.isEmpty()
                        ? ""
                        : " in %s.%s".formatted(ownerClass.getSimpleName(), memberName);
        errors.add(
                new Mistake(
                        problem.errorKind(),
                        Mistake.Site.of(reportAtDeclaration ? type : ownerClass, memberName),
                        "%s, but found %s%s"
                                .formatted(
                                        problem.violatedRule(), type.getSimpleName(), fieldSuffix),
                        problem.remedy()));
    }

    /// Returns the classes that a generic type mentions. Type variables are skipped, because
    /// they are checked where they are bound.
    static Stream<Class<?>> classesIn(Type type) {
        return switch (type) {
            case Class<?> rawClass -> Stream.of(rawClass);
            case ParameterizedType parameterizedType ->
                    Stream.concat(
                            classesIn(parameterizedType.getRawType()),
                            Arrays.stream(parameterizedType.getActualTypeArguments())
                                    .flatMap(StateTypeCheck::classesIn));
            case WildcardType wildcard ->
                    Arrays.stream(wildcard.getUpperBounds()).flatMap(StateTypeCheck::classesIn);
            case GenericArrayType _ -> Stream.of(Object[].class);
            default -> Stream.empty();
        };
    }

    private void checkFields(Class<?> type) {
        if (type.isRecord()) {
            for (var component : Records.components(type)) {
                checkStoredType(type, component.getName(), component.getGenericType());
            }
        } else if (!type.isEnum()) {
            valueTypes
                    .instanceFieldsOf(type)
                    .forEach(field ->
                            checkStoredType(type, field.getName(), field.getGenericType()));
            modelClasses.allClasses().stream()
                    .filter(subtype -> subtype != type && type.isAssignableFrom(subtype))
                    .forEach(subtype -> checkStoredType(subtype, "", subtype));
        }
    }
}

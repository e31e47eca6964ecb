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

    private final ModelClasses classes;
    private final ValueTypes values;
    private final Set<Class<?>> seen = new HashSet<>();
    private final Deque<Class<?>> pending = new ArrayDeque<>();
    private final Set<Mistake> errors = new LinkedHashSet<>();

    private StateTypeCheck(ModelClasses classes) {
        this.classes = classes;
        this.values = new ValueTypes(Set.copyOf(classes.all()));
    }

    static List<Mistake> mistakes(ModelClasses classes) {
        var checker = new StateTypeCheck(classes);
        classes.all().forEach(checker::checkRoot);
        while (!checker.pending.isEmpty()) {
            checker.checkFields(checker.pending.remove());
        }
        return List.copyOf(checker.errors);
    }

    private void checkRoot(Class<?> type) {
        if (Stream.of(Action.class, Claim.class, Message.class, Ghost.class)
                .anyMatch(kind -> kind.isAssignableFrom(type))) {
            checkStoredType(type, "", type);
        }
        for (var kind : STATE_DECLARING_INTERFACES) {
            if (kind.isAssignableFrom(type)) {
                for (var argument : kind.getTypeParameters()) {
                    checkStoredType(type, "", TypeToken.of(type).resolveType(argument).getType());
                }
            }
        }
    }

    /// Checks that a type stored in a state or message consists only of immutable value
    /// classes. Queues the model's own classes, so that their fields are checked too.
    private void checkStoredType(Class<?> owner, String member, Type type) {
        classesIn(type)
                .forEach(each -> {
                    values.problemOf(each)
                            .ifPresent(problem -> report(owner, member, each, problem));
                    if (values.own().contains(each) && seen.add(each)) {
                        pending.add(each);
                    }
                });
    }

    /// Reports a type that is not a value type: at the field that has this type, or at the
    /// declaration of the type if no field is involved.
    private void report(Class<?> owner, String member, Class<?> type, TypeProblem problem) {
        var atDeclaration = member.isEmpty() && values.own().contains(type);
        var fieldSuffix =
                member.isEmpty() ? "" : " in %s.%s".formatted(owner.getSimpleName(), member);
        errors.add(
                new Mistake(
                        problem.kind(),
                        Mistake.Site.of(atDeclaration ? type : owner, member),
                        "%s, but found %s%s"
                                .formatted(problem.rule(), type.getSimpleName(), fieldSuffix),
                        problem.remedy()));
    }

    /// Returns the classes that a generic type mentions. Type variables are skipped, because
    /// they are checked where they are bound.
    static Stream<Class<?>> classesIn(Type type) {
        return switch (type) {
            case Class<?> plain -> Stream.of(plain);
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
            values.fieldsOf(type)
                    .forEach(field ->
                            checkStoredType(type, field.getName(), field.getGenericType()));
            classes.all().stream()
                    .filter(each -> each != type && type.isAssignableFrom(each))
                    .forEach(each -> checkStoredType(each, "", each));
        }
    }
}

package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Conjunction;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.model.Mistake;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds unused records that have the methods of an action or claim but lack the `implements`
/// clause, and would therefore be silently ignored.
final class MissingInterfaceCheck {

    /// The interfaces that a record may have omitted. If several match, the first is
    /// suggested.
    private static final List<Class<?>> CANDIDATE_INTERFACES =
            List.of(
                    Invariant.class,
                    Conjunction.class,
                    Witnessed.class,
                    LeadsTo.class,
                    Chain.class,
                    Refinement.class,
                    Linearizable.class,
                    HostAction.class,
                    Receive.class,
                    SharedAction.class,
                    Ghost.class,
                    Picture.class);

    private MissingInterfaceCheck() {}

    static List<Mistake> findErrors(ModelClasses classes) {
        return classes.allClasses().stream()
                .filter(type -> hasNoSupertypes(type) && !ModelClasses.isProtocol(type))
                .flatMap(type ->
                        matchingInterface(type)
                                .filter(_ -> !isUsedByOtherClass(type, classes.allClasses()))
                                .map(apiInterface -> missingInterfaceError(type, apiInterface))
                                .stream())
                .toList();
    }

    private static Mistake missingInterfaceError(Class<?> type, Class<?> apiInterface) {
        var alternativesHint =
                apiInterface == Invariant.class
                        ? " Use `Reachable` for a goal, `Constraint` to bound the"
                                + " search, or `Final` for terminal states."
                        : "";
        return new Mistake(
                Mistake.Kind.MALFORMED,
                Mistake.Site.of(type),
                "a type has the methods of %s but implements no interface: %s"
                        .formatted(nameWithArticle(apiInterface), type.getSimpleName()),
                ("The checker would ignore it. Write `record %s(…) implements %s`.%s"
                                + " Remove the type if it is not needed.")
                        .formatted(
                                type.getSimpleName(),
                                implementsClause(apiInterface),
                                alternativesHint));
    }

    private static String nameWithArticle(Class<?> apiInterface) {
        var name = apiInterface.getSimpleName();
        return ("AEIOU".indexOf(name.charAt(0)) < 0 ? "a " : "an ") + name;
    }

    private static String implementsClause(Class<?> apiInterface) {
        return apiInterface.getSimpleName()
                + (apiInterface.getTypeParameters().length == 0 ? "" : "<…>");
    }

    /// Returns true for a named class or record that has no interfaces and no explicit
    /// superclass.
    private static boolean hasNoSupertypes(Class<?> type) {
        return !type.isInterface()
                && !type.isAnonymousClass()
                && !type.isLocalClass()
                && type.getInterfaces().length == 0
                && Set.of(Object.class, Record.class).contains(type.getSuperclass());
    }

    private static Optional<Class<?>> matchingInterface(Class<?> type) {
        return CANDIDATE_INTERFACES.stream()
                .filter(apiInterface ->
                        Arrays.stream(apiInterface.getMethods())
                                .filter(interfaceMethod ->
                                        Modifier.isAbstract(interfaceMethod.getModifiers()))
                                .allMatch(interfaceMethod ->
                                        declaresMatchingMethod(type, interfaceMethod)))
                .findFirst();
    }

    private static boolean declaresMatchingMethod(Class<?> type, Method interfaceMethod) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.getName().equals(interfaceMethod.getName()))
                .anyMatch(method ->
                        method.getParameterCount() == interfaceMethod.getParameterCount()
                                && !Modifier.isStatic(method.getModifiers())
                                && hasMatchingReturnType(method, interfaceMethod)
                                && !isAccessor(type, method));
    }

    private static boolean isAccessor(Class<?> type, Method method) {
        return type.isRecord()
                && Arrays.stream(type.getRecordComponents())
                        .anyMatch(component -> component.getAccessor().equals(method));
    }

    /// Returns true if a method's return type matches that of the interface method. Type
    /// arguments are compared too, so `List<String>` does not match `List<Integer>`.
    private static boolean hasMatchingReturnType(Method method, Method interfaceMethod) {
        return switch (interfaceMethod.getGenericReturnType()) {
            case TypeVariable<?> _ -> true;
            case ParameterizedType parameterizedType
                    when parameterizedType.getActualTypeArguments()[0] instanceof Class<?> ->
                    parameterizedType.equals(method.getGenericReturnType());
            default -> interfaceMethod.getReturnType().isAssignableFrom(method.getReturnType());
        };
    }

    /// Returns true if another class uses the type. A used type is probably a helper or a
    /// state, and not a claim whose `implements` clause was forgotten.
    private static boolean isUsedByOtherClass(Class<?> type, List<Class<?>> classes) {
        return classes.stream()
                .filter(otherClass ->
                        !(otherClass.getName() + "$").startsWith(type.getName() + "$"))
                .anyMatch(otherClass -> ClassReferences.of(otherClass).usesType(type));
    }
}

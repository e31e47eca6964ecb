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
final class UndeclaredRecords {

    /// What a part of a model can be, with what must be written for it; the usual one first.
    private static final List<Class<?>> KINDS =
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

    private UndeclaredRecords() {}

    static List<Mistake> in(ModelClasses classes) {
        return classes.all().stream()
                .filter(type -> isPlain(type) && !ModelClasses.isProtocol(type))
                .flatMap(type ->
                        kindOf(type)
                                .filter(_ -> !isUsed(type, classes.all()))
                                .map(kind -> mistake(type, kind))
                                .stream())
                .toList();
    }

    private static Mistake mistake(Class<?> type, Class<?> kind) {
        var others =
                kind == Invariant.class
                        ? " Use `Reachable` for a goal, `Constraint` to bound the"
                                + " search, or `Final` for terminal states."
                        : "";
        return new Mistake(
                Mistake.Kind.MALFORMED,
                Mistake.Site.of(type),
                "a type has the methods of %s but implements no interface: %s"
                        .formatted(withArticle(kind), type.getSimpleName()),
                ("The checker would ignore it. Write `record %s(…) implements %s`.%s"
                                + " Remove the type if it is not needed.")
                        .formatted(type.getSimpleName(), header(kind), others));
    }

    private static String withArticle(Class<?> kind) {
        var name = kind.getSimpleName();
        return ("AEIOU".indexOf(name.charAt(0)) < 0 ? "a " : "an ") + name;
    }

    private static String header(Class<?> kind) {
        return kind.getSimpleName() + (kind.getTypeParameters().length == 0 ? "" : "<…>");
    }

    /// A class with a name that implements and extends nothing.
    private static boolean isPlain(Class<?> type) {
        return !type.isInterface()
                && !type.isAnonymousClass()
                && !type.isLocalClass()
                && type.getInterfaces().length == 0
                && Set.of(Object.class, Record.class).contains(type.getSuperclass());
    }

    private static Optional<Class<?>> kindOf(Class<?> type) {
        return KINDS.stream()
                .filter(kind ->
                        Arrays.stream(kind.getMethods())
                                .filter(wanted -> Modifier.isAbstract(wanted.getModifiers()))
                                .allMatch(wanted -> declares(type, wanted)))
                .findFirst();
    }

    private static boolean declares(Class<?> type, Method wanted) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.getName().equals(wanted.getName()))
                .anyMatch(method ->
                        method.getParameterCount() == wanted.getParameterCount()
                                && !Modifier.isStatic(method.getModifiers())
                                && gives(method, wanted)
                                && !isAccessor(type, method));
    }

    private static boolean isAccessor(Class<?> type, Method method) {
        return type.isRecord()
                && Arrays.stream(type.getRecordComponents())
                        .anyMatch(component -> component.getAccessor().equals(method));
    }

    /// True when the answers are of one type: `List<Part>` is no list of anything else.
    private static boolean gives(Method method, Method wanted) {
        return switch (wanted.getGenericReturnType()) {
            case TypeVariable<?> _ -> true;
            case ParameterizedType generic
                    when generic.getActualTypeArguments()[0] instanceof Class<?> ->
                    generic.equals(method.getGenericReturnType());
            default -> wanted.getReturnType().isAssignableFrom(method.getReturnType());
        };
    }

    /// True when another class uses it: then it is a helper, or a state.
    private static boolean isUsed(Class<?> type, List<Class<?>> all) {
        return all.stream()
                .filter(other -> !(other.getName() + "$").startsWith(type.getName() + "$"))
                .anyMatch(other -> ClassReferences.by(other).uses(type));
    }
}

package dev.ironwright.invariants.induction.learner;

import com.google.common.collect.Lists;
import com.google.common.reflect.TypeParameter;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.kind.NumberKind;
import dev.ironwright.invariants.induction.kind.NumberKinds;
import dev.ironwright.invariants.induction.learner.Expression.Meaning;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The well-typed calls of a model's helper methods.
final class HelperCalls {
    private static final int MAX_PARAMETERS = 4;
    private static final int MAX_CALLS_PER_METHOD = 16;
    private static final Set<Class<?>> SCALAR_TYPES =
            Set.of(boolean.class, int.class, long.class, HostId.class);

    private final JavaSourceFormatter formatter;
    private final NumberKinds kinds;
    private final List<Sort> sorts;
    private final boolean allowsAnyJava;
    private final List<HelperMethod> staticHelpers;
    private final Map<Class<?>, List<HelperMethod>> helpersByReceiver = new HashMap<>();

    HelperCalls(
            JavaSourceFormatter formatter,
            NumberKinds kinds,
            List<Sort> sorts,
            boolean allowsAnyJava) {
        this.formatter = formatter;
        this.kinds = kinds;
        this.sorts = sorts;
        this.allowsAnyJava = allowsAnyJava;
        var protocol = formatter.protocolClass();
        var owners = new LinkedHashSet<Class<?>>(List.of(protocol));
        if (allowsAnyJava) {
            owners.addAll(TypeToken.of(protocol).getTypes().rawTypes());
            Model.parts(protocol).forEach(owners::add);
            owners.removeIf(it -> it.isEnum() || isApi(it));
        }
        var opaqueHelpers =
                Model.parts(protocol)
                        .filter(it -> !owners.contains(it))
                        .flatMap(it -> helpersOf(it, true).stream())
                        .filter(it -> isOpaque(it.method()));
        staticHelpers =
                Stream.concat(
                                owners.stream().flatMap(it -> helpersOf(it, true).stream()),
                                opaqueHelpers)
                        .toList();
    }

    private static boolean isApi(Class<?> type) {
        return type.getPackageName().equals(Protocol.class.getPackageName());
    }

    private List<HelperMethod> helpersOf(Class<?> owner, boolean areStatic) {
        var excluded = new HashSet<>(Set.of("equals", "hashCode", "compareTo"));
        if (owner.isRecord() && !isOpaque(owner)) {
            Records.components(owner).forEach(it -> excluded.add(it.getName()));
        }
        return Arrays.stream(owner.getDeclaredMethods())
                .filter(it -> !it.isSynthetic() && !excluded.contains(it.getName()))
                .filter(it -> Modifier.isStatic(it.getModifiers()) == areStatic)
                .filter(it ->
                        it.getParameterCount() <= MAX_PARAMETERS
                                && it.getExceptionTypes().length == 0)
                .filter(it ->
                        allowsAnyJava
                                ? describesState(it)
                                : kinds.isCalled(it.getName()) && hasScalarResult(it))
                .filter(it -> formatter.canCall(it) && it.trySetAccessible())
                .sorted(Comparator.comparing(Method::toString))
                .map(HelperMethod::new)
                .toList();
    }

    private static boolean isOpaque(Class<?> type) {
        return type.isAnnotationPresent(Opaque.class);
    }

    private static boolean isOpaque(Method method) {
        return method.isAnnotationPresent(Opaque.class) || isOpaque(method.getDeclaringClass());
    }

    /// Only a call can describe the result of opaque code, so more types are allowed there.
    private static boolean hasScalarResult(Method method) {
        var type = method.getReturnType();
        boolean isAtomic = type == String.class || type.isEnum() || isOpaque(type);
        return SCALAR_TYPES.contains(type) || (isAtomic && isOpaque(method));
    }

    /// Returns false for a method that describes a step, such as `plus(set, element)`.
    private boolean describesState(Method method) {
        var type = method.getReturnType();
        if (method.getTypeParameters().length > 0 || type == method.getDeclaringClass()) {
            return false;
        }
        if (type == Set.class) {
            return !List.of(method.getGenericParameterTypes())
                    .contains(method.getGenericReturnType());
        }
        return SCALAR_TYPES.contains(type)
                || type.isEnum()
                || type == Optional.class
                || type.isRecord()
                        && !isApi(type)
                        && sorts.stream().noneMatch(it -> it.type().isAssignableFrom(type));
    }

    /// Returns the calls whose receivers and arguments are the bounds or some terms.
    List<Expression> callsWith(Expression bounds, List<Expression> terms) {
        var arguments = new ArrayList<>(terms);
        if (allowsAnyJava) {
            for (var term : terms) {
                if (term.isSet()) {
                    arguments.add(Vocabulary.integer(Operation.SIZE, term, kinds.count()));
                } else if (term.isEnvelopeField() && !term.isHost()) {
                    arguments.add(whole((Variable) term.operand(0).detail()));
                }
            }
        }
        var calls = new ArrayList<Expression>();
        staticHelpers.forEach(
                it -> calls.addAll(callsOf(it, bounds, Values.append(arguments, bounds))));
        for (var receiver : Values.filter(Values.prepend(bounds, terms), this::isReceiver)) {
            var others =
                    Values.append(Values.filter(arguments, it -> !it.equals(receiver)), bounds);
            helpersByReceiver
                    .computeIfAbsent(receiver.rawType(), it -> helpersOf(it, false))
                    .forEach(it -> calls.addAll(callsOf(it, receiver, others)));
        }
        return calls;
    }

    private boolean isReceiver(Expression term) {
        return term.isRecord() || (!allowsAnyJava && isOpaque(term.rawType()));
    }

    private static Expression whole(Variable variable) {
        var content = variable.sort().type();
        var type =
                variable.sort().isHost()
                        ? hostType(content)
                        : packetType(content.asSubclass(Message.class));
        return new Expression(
                Operation.VARIABLE, variable, new Meaning(type, new NumberKind()), List.of());
    }

    private static <H> Type hostType(Class<H> state) {
        return new TypeToken<At<H>>() {}.where(new TypeParameter<H>() {}, state).getType();
    }

    private static <M extends Message> Type packetType(Class<M> message) {
        return new TypeToken<Packet<M>>() {}.where(new TypeParameter<M>() {}, message).getType();
    }

    private List<Expression> callsOf(
            HelperMethod helper, Expression receiver, List<Expression> arguments) {
        var method = helper.method();
        var choices = new ArrayList<>(List.of(List.of(receiver)));
        for (int i = 0; i < method.getParameterCount(); i++) {
            int index = i;
            choices.add(Values.filter(arguments, it -> canPass(it, method, index)));
        }
        var tuples = Lists.cartesianProduct(choices);
        var meaning = new Meaning(method.getGenericReturnType(), kinds.ofMember(method.getName()));
        return tuples.stream()
                .filter(it ->
                        allowsAnyJava
                                ? Set.copyOf(Values.tail(it)).size() == it.size() - 1
                                : tuples.size() <= MAX_CALLS_PER_METHOD)
                .limit(2 * MAX_CALLS_PER_METHOD)
                .map(it ->
                        new Expression(
                                Operation.CALL,
                                helper,
                                meaning,
                                List.of(),
                                it.toArray(Expression[]::new)))
                .toList();
    }

    private boolean canPass(Expression term, Method method, int index) {
        var type = method.getGenericParameterTypes()[index];
        // Nothing relates the parameters of an unused method to the model's numbers.
        var kind =
                kinds.isCalled(method.getName())
                        ? kinds.ofParameter(method.getName(), method.getParameterCount(), index)
                        : term.kind();
        return Vocabulary.fits(term, new Meaning(type, kind))
                || allowsAnyJava
                        && !term.isNumber()
                        && TypeToken.of(type).isSupertypeOf(term.type());
    }
}

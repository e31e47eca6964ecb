package dev.ironwright.explorer.equivalence;

import com.google.common.reflect.TypeToken;

import dev.ironwright.explorer.equivalence.Difference.Elements;
import dev.ironwright.explorer.equivalence.MethodBody.Site;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.internal.ImmutableTypes;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.BaseStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides whether a function can modify an object that outlives its call. Such a function can
/// record the order in which a stream passes elements to it. An instance answers one question.
final class SideEffectAnalysis {

    private static final Set<Class<?>> OPTIONALS =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class);

    private final BytecodeIndex code;
    private final Set<MethodBody> visitedMethods = new HashSet<>();
    private final Set<Site> visitedValues = new HashSet<>();

    SideEffectAnalysis(BytecodeIndex code) {
        this.code = code;
    }

    /// Returns true if the function that a call receives at this position may have side effects.
    boolean mayOccurIn(Call call, int position) {
        var type = code.load(call.operandTypes().parameterType(position));
        return call.site().origins(position).stream()
                .anyMatch(origin -> {
                    var function = Call.at(origin);
                    return function != null && function.isDeferred()
                            ? mayOccurInFunction(function)
                            : mayOccurInAnyFunctionOf(type);
                });
    }

    private boolean mayOccurInAnyFunctionOf(Class<?> type) {
        return code.subtypes(type).stream().anyMatch(it -> !it.isInterface())
                || code.functions(type).stream().anyMatch(this::mayOccurInFunction);
    }

    /// Returns true if a lambda or method reference may have side effects. It can have them
    /// only if it captures a mutable object, because models may not have mutable static
    /// fields.
    private boolean mayOccurInFunction(Call function) {
        return !function.captureType().parameterList().stream()
                        .map(code::load)
                        .allMatch(this::isImmutable)
                && mayOccurInCall(function);
    }

    /// Returns true if the type is immutable, or if the model checker requires it to be
    /// immutable, as it does for states and messages.
    private boolean isImmutable(Class<?> type) {
        return Elements.isScalar(type)
                || ImmutableTypes.isImmutableContainer(type)
                || type.getPackageName().equals(Action.class.getPackageName())
                || Stream.of(Action.class, Claim.class, Message.class, Ghost.class)
                        .anyMatch(kind -> kind.isAssignableFrom(type))
                || code.subtypes(Action.class).stream()
                        .map(it ->
                                TypeToken.of(it).resolveType(Action.class.getTypeParameters()[0]))
                        .anyMatch(state -> state.getType() == type);
    }

    private boolean mayOccurInCall(Call call) {
        if (!visitedValues.add(call.site())) {
            return false;
        }
        var owner = code.load(call.owner());
        if (code.contains(owner)) {
            return call.hasReceiver()
                            && code.functions(owner).stream().anyMatch(this::mayOccurInFunction)
                    || code.callees(call).stream().anyMatch(this::mayOccurInMethod);
        }
        var effect = LibraryMethods.effectOf(call, code);
        int modifiableOperands;
        if (effect == null) {
            modifiableOperands = call.operandCount();
        } else {
            modifiableOperands =
                    effect.modifiesReceiver() || Iterator.class.isAssignableFrom(owner) ? 1 : 0;
        }
        return IntStream.range(0, call.operandCount())
                .anyMatch(position -> mayModify(call, position, position < modifiableOperands));
    }

    private boolean mayModify(Call call, int position, boolean isModifiable) {
        var type = code.load(call.operandTypes().parameterType(position));
        if (LibraryCallAnalysis.isFunction(type)) {
            return call.isDeferred() ? mayOccurInAnyFunctionOf(type) : mayOccurIn(call, position);
        }
        if (!isModifiable || type.isPrimitive()) {
            return false;
        }
        return call.isDeferred()
                ? isMutable(type)
                : call.site().origins(position).stream()
                        .anyMatch(origin ->
                                (isMutable(code.typeOf(origin)) || origin.is(Opcode.AALOAD))
                                        && !isLocal(origin, new HashSet<>()));
    }

    private boolean mayOccurInMethod(MethodBody body) {
        return visitedMethods.add(body) && body.instructions().stream().anyMatch(this::mayOccurAt);
    }

    private boolean mayOccurAt(Site site) {
        var call = Call.at(site);
        if (call != null) {
            return mayOccurInCall(call);
        }
        if (site.is(Opcode.PUTFIELD) && site.body().name().equals("<init>")) {
            return !site.origins(0).stream().allMatch(site.body().parameter(0)::equals);
        }
        if (site.is(Opcode.PUTFIELD) || site.element() instanceof ArrayStoreInstruction) {
            return !site.origins(0).stream().allMatch(it -> isLocal(it, new HashSet<>()));
        }
        return site.is(Opcode.PUTSTATIC);
    }

    /// Returns true if `value` is an object that the analyzed method created itself, rather
    /// than one that it obtained from elsewhere.
    private boolean isLocal(Site value, Set<Site> visitedCalls) {
        var call = Call.at(value);
        if (call == null) {
            return value.is(Opcode.NEW) || BytecodeIndex.createsArray(value);
        }
        if (call.operandCount() == 0 || call.name().equals("iterator")) {
            return code.callees(call).isEmpty();
        }
        boolean isChained =
                call.hasReceiver() && call.descriptor().returnType().equals(call.owner());
        return isChained
                && (!visitedCalls.add(value)
                        || value.origins(0).stream().allMatch(it -> isLocal(it, visitedCalls)));
    }

    /// Returns true if a library method may be able to modify an object of this type.
    private boolean isMutable(Class<?> type) {
        return !(Elements.isScalar(type)
                || type == Object.class
                || type == Class.class
                || OPTIONALS.contains(type)
                || BaseStream.class.isAssignableFrom(type)
                || ImmutableTypes.isImmutableContainer(type)
                || code.contains(type)
                || type.getPackageName().startsWith("dev.ironwright.protocols"));
    }
}

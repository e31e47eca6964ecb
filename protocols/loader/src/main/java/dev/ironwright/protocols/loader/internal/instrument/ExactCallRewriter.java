package dev.ironwright.protocols.loader.internal.instrument;

import dev.ironwright.protocols.internal.bytecode.NarrowingMethods;
import dev.ironwright.protocols.internal.bytecode.OverflowingMethods;
import dev.ironwright.protocols.internal.bytecode.OverflowingMethods.Replacement;
import dev.ironwright.protocols.model.Exact;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Redirects bytecode calls of JDK methods that can overflow to overflow-checked equivalents.
public final class ExactCallRewriter {

    private ExactCallRewriter() {}

    /// Returns an emitter for the checked call, or empty if the call needs no replacement.
    public static Optional<Consumer<CodeBuilder>> of(InvokeInstruction call) {
        var owner = call.owner().asSymbol();
        var isStatic = call.opcode() == Opcode.INVOKESTATIC;
        return exactReplacement(owner, call.name().stringValue(), call.typeSymbol())
                .map(it -> {
                    var type =
                            isStatic
                                    ? call.typeSymbol()
                                    : withReceiverParameter(owner, call.typeSymbol());
                    return to -> to.invokestatic(owner(it), it.name(), type);
                });
    }

    /// Like [#of(InvokeInstruction)], for a method reference such as `Integer::sum`.
    public static Optional<Consumer<CodeBuilder>> of(InvokeDynamicInstruction call) {
        boolean narrowsReceiver =
                call.typeSymbol().parameterCount() == 1
                        && call.bootstrapArgs().stream()
                                .anyMatch(it ->
                                        it instanceof DirectMethodHandleDesc method
                                                && isCall(method)
                                                && isNarrowingConversion(
                                                        method.owner(), method.methodName()));
        // A captured receiver must have exactly the parameter type of the replacement.
        var type =
                narrowsReceiver
                        ? call.typeSymbol().changeParameterType(0, ConstantDescs.CD_Number)
                        : call.typeSymbol();
        return redirect(call, type, ExactCallRewriter::replaceHandle);
    }

    /// Returns true for `Long.intValue` and the other conversions that can lose high bits.
    static boolean isNarrowingConversion(ClassDesc owner, String name) {
        return NarrowingMethods.contains(owner.packageName() + "." + owner.displayName(), name);
    }

    /// Returns the call site with its bootstrap arguments mapped, unless none of them changes.
    static Optional<Consumer<CodeBuilder>> redirect(
            InvokeDynamicInstruction call, UnaryOperator<ConstantDesc> mapping) {
        return redirect(call, call.typeSymbol(), mapping);
    }

    private static Optional<Consumer<CodeBuilder>> redirect(
            InvokeDynamicInstruction call,
            MethodTypeDesc type,
            UnaryOperator<ConstantDesc> mapping) {
        var oldArguments = call.bootstrapArgs();
        var newArguments = oldArguments.stream().map(mapping).toArray(ConstantDesc[]::new);
        if (oldArguments.equals(Arrays.asList(newArguments))) {
            return Optional.empty();
        }
        var site =
                DynamicCallSiteDesc.of(
                        call.bootstrapMethod(), call.name().stringValue(), type, newArguments);
        return Optional.of(to -> to.invokedynamic(site));
    }

    private static ConstantDesc replaceHandle(ConstantDesc argument) {
        if (argument instanceof DirectMethodHandleDesc method && isCall(method)) {
            var type = MethodTypeDesc.ofDescriptor(method.lookupDescriptor());
            var replacement = exactReplacement(method.owner(), method.methodName(), type);
            if (replacement.isPresent()) {
                return MethodHandleDesc.ofMethod(
                        DirectMethodHandleDesc.Kind.STATIC,
                        owner(replacement.get()),
                        replacement.get().name(),
                        method.kind() == DirectMethodHandleDesc.Kind.VIRTUAL
                                ? withReceiverParameter(method.owner(), type)
                                : method.invocationType());
            }
        }
        return argument;
    }

    private static boolean isCall(DirectMethodHandleDesc method) {
        return switch (method.kind()) {
            case STATIC, INTERFACE_STATIC, VIRTUAL, INTERFACE_VIRTUAL -> true;
            default -> false;
        };
    }

    private static ClassDesc owner(Replacement method) {
        return ClassDesc.of(method.owner().getName());
    }

    private static Optional<Replacement> exactReplacement(
            ClassDesc owner, String name, MethodTypeDesc type) {
        if (isNarrowingConversion(owner, name)) {
            return Optional.of(new Replacement(Exact.class, name));
        }
        var isFloatingPoint = type.returnType().descriptorString().matches("[DF]");
        return OverflowingMethods.replacement(owner.packageName() + "." + owner.displayName(), name)
                .filter(_ -> !isFloatingPoint);
    }

    private static MethodTypeDesc withReceiverParameter(ClassDesc owner, MethodTypeDesc type) {
        return type.insertParameterTypes(
                0,
                owner.packageName().equals("java.util.stream") ? owner : ConstantDescs.CD_Number);
    }
}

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
    public static Optional<Consumer<CodeBuilder>> exactCallEmitter(InvokeInstruction call) {
        var ownerClass = call.owner().asSymbol();
        var isStatic = call.opcode() == Opcode.INVOKESTATIC;
        return exactReplacement(ownerClass, call.name().stringValue(), call.typeSymbol())
                .map(replacement -> {
                    var methodType =
                            isStatic
                                    ? call.typeSymbol()
                                    : withReceiverParameter(ownerClass, call.typeSymbol());
                    return codeBuilder ->
                            codeBuilder.invokestatic(
                                    ownerClassOf(replacement), replacement.name(), methodType);
                });
    }

    /// Like [#exactCallEmitter(InvokeInstruction)], for a method reference such as `Integer::sum`.
    public static Optional<Consumer<CodeBuilder>> exactCallEmitter(InvokeDynamicInstruction call) {
        boolean narrowsCapturedReceiver =
                call.typeSymbol().parameterCount() == 1
                        && call.bootstrapArgs().stream()
                                .anyMatch(bootstrapArgument ->
                                        bootstrapArgument instanceof DirectMethodHandleDesc method
                                                && isMethodHandleCall(method)
                                                && isNarrowingConversion(
                                                        method.owner(), method.methodName()));
        // A captured receiver must have exactly the parameter type of the replacement.
        var methodType =
                narrowsCapturedReceiver
                        ? call.typeSymbol().changeParameterType(0, ConstantDescs.CD_Number)
                        : call.typeSymbol();
        return remapBootstrapArguments(call, methodType, ExactCallRewriter::replaceHandle);
    }

    /// Returns true for `Long.intValue` and the other conversions that can lose high bits.
    static boolean isNarrowingConversion(ClassDesc ownerClass, String methodName) {
        return NarrowingMethods.isNarrowing(
                ownerClass.packageName() + "." + ownerClass.displayName(), methodName);
    }

    /// Returns the call site with its bootstrap arguments mapped, unless none of them changes.
    static Optional<Consumer<CodeBuilder>> remapBootstrapArguments(
            InvokeDynamicInstruction call, UnaryOperator<ConstantDesc> argumentMapper) {
        return remapBootstrapArguments(call, call.typeSymbol(), argumentMapper);
    }

    static Optional<Consumer<CodeBuilder>> remapBootstrapArguments(
            InvokeDynamicInstruction call,
            MethodTypeDesc methodType,
            UnaryOperator<ConstantDesc> argumentMapper) {
        var oldArguments = call.bootstrapArgs();
        var newArguments = oldArguments.stream().map(argumentMapper).toArray(ConstantDesc[]::new);
        if (oldArguments.equals(Arrays.asList(newArguments))) {
            return Optional.empty();
        }
        var callSite =
                DynamicCallSiteDesc.of(
                        call.bootstrapMethod(),
                        call.name().stringValue(),
                        methodType,
                        newArguments);
        return Optional.of(codeBuilder -> codeBuilder.invokedynamic(callSite));
    }

    private static ConstantDesc replaceHandle(ConstantDesc argument) {
        if (argument instanceof DirectMethodHandleDesc method && isMethodHandleCall(method)) {
            var methodType = MethodTypeDesc.ofDescriptor(method.lookupDescriptor());
            var replacement = exactReplacement(method.owner(), method.methodName(), methodType);
            if (replacement.isPresent()) {
                return MethodHandleDesc.ofMethod(
                        DirectMethodHandleDesc.Kind.STATIC,
                        ownerClassOf(replacement.get()),
                        replacement.get().name(),
                        method.kind() == DirectMethodHandleDesc.Kind.VIRTUAL
                                ? withReceiverParameter(method.owner(), methodType)
                                : method.invocationType());
            }
        }
        return argument;
    }

    static boolean isMethodHandleCall(DirectMethodHandleDesc method) {
        return switch (method.kind()) {
            case STATIC, INTERFACE_STATIC, VIRTUAL, INTERFACE_VIRTUAL -> true;
            default -> false;
        };
    }

    private static ClassDesc ownerClassOf(Replacement replacement) {
        return ClassDesc.of(replacement.owner().getName());
    }

    private static Optional<Replacement> exactReplacement(
            ClassDesc ownerClass, String methodName, MethodTypeDesc methodType) {
        if (isNarrowingConversion(ownerClass, methodName)) {
            return Optional.of(new Replacement(Exact.class, methodName));
        }
        var isFloatingPoint = methodType.returnType().descriptorString().matches("[DF]");
        return OverflowingMethods.checkedReplacement(
                        ownerClass.packageName() + "." + ownerClass.displayName(), methodName)
                .filter(_ -> !isFloatingPoint);
    }

    private static MethodTypeDesc withReceiverParameter(
            ClassDesc ownerClass, MethodTypeDesc methodType) {
        return methodType.insertParameterTypes(
                0,
                ownerClass.packageName().equals("java.util.stream")
                        ? ownerClass
                        : ConstantDescs.CD_Number);
    }
}

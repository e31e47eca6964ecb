package dev.ironwright.invariants.reading;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.ironwright.protocols.internal.collect.StableSet;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.regex.Pattern;

/// Rewrites a class so that it reports to [ReadRecorder] every field that it reads, and every operation
/// whose result those reads do not determine.
final class ReadInstrumentation {
    private static final ClassDesc RECORDER = ClassDesc.of(ReadRecorder.class.getName());
    private static final MethodTypeDesc READ_DESCRIPTOR =
            MethodTypeDesc.of(CD_void, CD_Object, CD_String);
    private static final MethodTypeDesc ALL_READ_DESCRIPTOR = MethodTypeDesc.of(CD_void, CD_Object);
    private static final MethodTypeDesc COMPARED_DESCRIPTOR =
            MethodTypeDesc.of(CD_int, CD_Object, CD_Object);
    private static final MethodTypeDesc BY_IDENTITY_DESCRIPTOR =
            MethodTypeDesc.of(CD_void, CD_Object, CD_Object, CD_Class);
    private static final MethodTypeDesc UNTRACKED_DESCRIPTOR = MethodTypeDesc.of(CD_void, CD_Class);

    /// Library methods that use reflection or object identity, as `Lowner;name`.
    private static final Pattern UNTRACKABLE_METHODS =
            Pattern.compile(
                    "Ljava/(lang/(reflect|invoke|ref)|io|beans)/"
                        + "|L(java|com/google)/.*(Identity|identityHash|Equivalence;|arbitrary|weakKeys)"
                        + "|Ldev/ironwright/protocols/model/(Records|Labels|BoundsType);");

    private final ClassDesc instrumentedClass;
    private final boolean isRecord;

    private ReadInstrumentation(ClassModel type) {
        instrumentedClass = type.thisClass().asSymbol();
        isRecord =
                type.superclass()
                        .filter(it -> it.asInternalName().equals("java/lang/Record"))
                        .isPresent();
    }

    static byte[] apply(ClassFile file, byte[] classBytes) {
        var type = file.parse(classBytes);
        var instrumentation = new ReadInstrumentation(type);
        return file.transformClass(
                type,
                (builder, element) -> {
                    if (element instanceof MethodModel method) {
                        builder.transformMethod(method, instrumentation.transformFor(method));
                    } else {
                        builder.with(element);
                    }
                });
    }

    private MethodTransform transformFor(MethodModel method) {
        return (builder, methodElement) -> {
            if (methodElement instanceof CodeModel code) {
                builder.withCode(codeBuilder -> {
                    if (isRecord) {
                        instrumentEntry(method, codeBuilder);
                    }
                    for (var each : code) {
                        instrument(each, codeBuilder);
                        codeBuilder.with(each);
                    }
                });
            } else {
                builder.with(methodElement);
            }
        };
    }

    private void instrument(CodeElement element, CodeBuilder codeBuilder) {
        if (element instanceof FieldInstruction field && field.opcode() == Opcode.GETFIELD) {
            codeBuilder
                    .dup()
                    .loadConstant(field.name().stringValue())
                    .invokestatic(RECORDER, "read", READ_DESCRIPTOR);
        } else if (comparesReferences(element)) {
            codeBuilder
                    .dup2()
                    .loadConstant(instrumentedClass)
                    .invokestatic(RECORDER, "comparedByIdentity", BY_IDENTITY_DESCRIPTOR);
        } else if (element instanceof InvokeInstruction call
                && call.owner().asSymbol().displayName().equals(StableSet.class.getSimpleName())
                && call.name().equalsString("ordered")) {
            // Sorting reads the elements by reflection. Hashing them records those reads.
            codeBuilder.dup().invokevirtual(CD_Object, "hashCode", MethodTypeDesc.of(CD_int)).pop();
        } else if (isUntrackable(element)) {
            codeBuilder
                    .loadConstant(instrumentedClass)
                    .invokestatic(RECORDER, "untracked", UNTRACKED_DESCRIPTOR);
        }
    }

    private static boolean comparesReferences(CodeElement element) {
        return element instanceof BranchInstruction branch
                && (branch.opcode() == Opcode.IF_ACMPEQ || branch.opcode() == Opcode.IF_ACMPNE);
    }

    private static boolean isUntrackable(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call ->
                    isUntrackable(call.owner().asSymbol(), call.name().stringValue());
            case InvokeDynamicInstruction call ->
                    call.bootstrapArgs().stream()
                            .anyMatch(it ->
                                    it instanceof DirectMethodHandleDesc method
                                            && isUntrackable(method.owner(), method.methodName()));
            default -> false;
        };
    }

    private static boolean isUntrackable(ClassDesc owner, String method) {
        return UNTRACKABLE_METHODS.matcher(owner.descriptorString() + method).lookingAt();
    }

    /// Inserts a call to the read recorder at the start of a record's `equals`, `hashCode` or
    /// `toString`. These compiler-generated methods read all fields, but contain no `getfield`
    /// instruction that could be instrumented.
    private static void instrumentEntry(MethodModel method, CodeBuilder codeBuilder) {
        var signature = method.methodName().stringValue() + method.methodType().stringValue();
        switch (signature) {
            case "hashCode()I", "toString()Ljava/lang/String;" ->
                    codeBuilder.aload(0).invokestatic(RECORDER, "allRead", ALL_READ_DESCRIPTOR);
            case "equals(Ljava/lang/Object;)Z" -> {
                var equalityUnknown = codeBuilder.newLabel();
                codeBuilder
                        .aload(0)
                        .aload(1)
                        .invokestatic(RECORDER, "compared", COMPARED_DESCRIPTOR);
                codeBuilder.dup().iflt(equalityUnknown).ireturn();
                codeBuilder.labelBinding(equalityUnknown).pop();
            }
            default -> {}
        }
    }
}

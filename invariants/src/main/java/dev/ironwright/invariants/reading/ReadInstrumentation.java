package dev.ironwright.invariants.reading;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.ironwright.protocols.internal.bytecode.CopyMethods;
import dev.ironwright.protocols.internal.bytecode.ModelConstants;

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

/// Rewrites a class so that it reports to [ReadRecorder] every field that it reads, and every
/// operation whose result those reads do not determine.
final class ReadInstrumentation {
    private static final ClassDesc RECORDER_CLASS = ClassDesc.of(ReadRecorder.class.getName());
    private static final ClassDesc CONSTANTS = ClassDesc.of(ModelConstants.class.getName());
    private static final MethodTypeDesc READ_DESCRIPTOR =
            MethodTypeDesc.of(CD_void, CD_Object, CD_String);
    private static final MethodTypeDesc ALL_READ_DESCRIPTOR = MethodTypeDesc.of(CD_void, CD_Object);
    private static final MethodTypeDesc COMPARED_DESCRIPTOR =
            MethodTypeDesc.of(CD_int, CD_Object, CD_Object);
    private static final MethodTypeDesc IDENTITY_CHECK_DESCRIPTOR =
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

    private ReadInstrumentation(ClassModel classModel) {
        instrumentedClass = classModel.thisClass().asSymbol();
        isRecord =
                classModel
                        .superclass()
                        .filter(it -> it.asInternalName().equals("java/lang/Record"))
                        .isPresent();
    }

    static byte[] instrumentClass(ClassFile classFile, byte[] classBytes) {
        var classModel = classFile.parse(classBytes);
        var instrumentation = new ReadInstrumentation(classModel);
        return classFile.transformClass(
                classModel,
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
                        instrumentMethodEntry(method, codeBuilder);
                    }
                    for (var codeElement : code) {
                        instrumentInstruction(codeElement, codeBuilder);
                        codeBuilder.with(codeElement);
                    }
                });
            } else {
                builder.with(methodElement);
            }
        };
    }

    private void instrumentInstruction(CodeElement element, CodeBuilder codeBuilder) {
        if (element instanceof FieldInstruction fieldInstruction
                && fieldInstruction.opcode() == Opcode.GETFIELD) {
            codeBuilder
                    .dup()
                    .loadConstant(fieldInstruction.name().stringValue())
                    .invokestatic(RECORDER_CLASS, "read", READ_DESCRIPTOR);
        } else if (comparesReferences(element)) {
            codeBuilder
                    .dup2()
                    .loadConstant(instrumentedClass)
                    .invokestatic(RECORDER_CLASS, "comparedByIdentity", IDENTITY_CHECK_DESCRIPTOR);
        } else if (isUntrackable(element)) {
            codeBuilder
                    .loadConstant(instrumentedClass)
                    .invokestatic(RECORDER_CLASS, "untracked", UNTRACKED_DESCRIPTOR);
        }
    }

    private static boolean comparesReferences(CodeElement element) {
        return element instanceof BranchInstruction branch
                        && (branch.opcode() == Opcode.IF_ACMPEQ
                                || branch.opcode() == Opcode.IF_ACMPNE)
                || element instanceof InvokeInstruction call
                        && call.owner().asSymbol().equals(CONSTANTS)
                        && call.name().equalsString("same");
    }

    private static boolean isUntrackable(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call ->
                    isUntrackable(
                            call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol());
            case InvokeDynamicInstruction call ->
                    call.bootstrapArgs().stream()
                            .anyMatch(it ->
                                    it instanceof DirectMethodHandleDesc method
                                            && isUntrackable(method));
            default -> false;
        };
    }

    private static boolean isUntrackable(DirectMethodHandleDesc method) {
        var descriptor = method.lookupDescriptor();
        var type =
                descriptor.startsWith("(")
                        ? MethodTypeDesc.ofDescriptor(descriptor)
                        : method.invocationType();
        return isUntrackable(method.owner(), method.methodName(), type);
    }

    private static boolean isUntrackable(ClassDesc owner, String methodName, MethodTypeDesc type) {
        return CopyMethods.isReflective(owner, methodName, type)
                || UNTRACKABLE_METHODS.matcher(owner.descriptorString() + methodName).lookingAt();
    }

    /// Inserts a call to the read recorder at the start of a record's `equals`, `hashCode` or
    /// `toString`. These compiler-generated methods read all fields, but contain no `getfield`
    /// instruction that could be instrumented.
    private static void instrumentMethodEntry(MethodModel method, CodeBuilder codeBuilder) {
        var signature = method.methodName().stringValue() + method.methodType().stringValue();
        switch (signature) {
            case "hashCode()I", "toString()Ljava/lang/String;" ->
                    codeBuilder
                            .aload(0)
                            .invokestatic(RECORDER_CLASS, "allRead", ALL_READ_DESCRIPTOR);
            case "equals(Ljava/lang/Object;)Z" -> {
                var unknownEqualityLabel = codeBuilder.newLabel();
                codeBuilder
                        .aload(0)
                        .aload(1)
                        .invokestatic(RECORDER_CLASS, "compared", COMPARED_DESCRIPTOR);
                codeBuilder.dup().iflt(unknownEqualityLabel).ireturn();
                codeBuilder.labelBinding(unknownEqualityLabel).pop();
            }
            default -> {}
        }
    }
}

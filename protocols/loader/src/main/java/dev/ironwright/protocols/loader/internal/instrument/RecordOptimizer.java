package dev.ironwright.protocols.loader.internal.instrument;

import static java.lang.constant.ConstantDescs.CD_Boolean;
import static java.lang.constant.ConstantDescs.CD_Long;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;

import dev.ironwright.protocols.internal.bytecode.StoredHashFields;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;

/// The last rewriting of a model's records, which no analysis sees. It adds the
/// [StoredHashFields], and replaces the compiler's `equals` and `hashCode` by plain code with the
/// same results. The compiler's methods use method handles, which are slow until fully compiled.
final class RecordOptimizer {
    private static final int FIELD_FLAGS = ClassFile.ACC_TRANSIENT | ClassFile.ACC_SYNTHETIC;

    /// The local variable of `equals` that holds the other record.
    private static final int OTHER = 2;

    private final ClassDesc recordType;
    private final List<FieldModel> fields;

    private RecordOptimizer(ClassModel type) {
        recordType = type.thisClass().asSymbol();
        fields = type.fields().stream().filter(it -> !it.flags().has(AccessFlag.STATIC)).toList();
    }

    /// Returns the rewritten class, or the same bytes if it cannot be part of a state.
    static byte[] rewrite(byte[] classFile) {
        var file = ClassFile.of();
        var type = file.parse(classFile);
        if (type.findAttribute(Attributes.record()).isEmpty()
                || type.methods().stream().anyMatch(RecordOptimizer::isStepOrClaim)) {
            return classFile;
        }
        ClassTransform methods = new RecordOptimizer(type)::copyOrReplace;
        return file.transformClass(
                type, methods.andThen(ClassTransform.endHandler(RecordOptimizer::addFields)));
    }

    /// A wrong guess costs only speed.
    private static boolean isStepOrClaim(MethodModel method) {
        return method.methodName().equalsString("step") && method.flags().has(AccessFlag.BRIDGE)
                || method.methodName().equalsString("holds")
                        && method.methodType().equalsString("()Z");
    }

    private static void addFields(ClassBuilder out) {
        out.withField(StoredHashFields.HASH, CD_long, FIELD_FLAGS);
        out.withField(StoredHashFields.EQUIVALENCE, CD_Object, FIELD_FLAGS);
    }

    private void copyOrReplace(ClassBuilder out, ClassElement element) {
        if (element instanceof MethodModel method && isReplaceable(method)) {
            out.withMethodBody(
                    method.methodName(),
                    method.methodType(),
                    method.flags().flagsMask(),
                    method.methodName().equalsString("equals")
                            ? this::writeEquals
                            : this::writeHashCode);
        } else {
            out.with(element);
        }
    }

    private boolean isReplaceable(MethodModel method) {
        return (method.methodName().equalsString("equals")
                        || method.methodName().equalsString("hashCode"))
                && fields.stream()
                        .noneMatch(it ->
                                it.fieldType().equalsString("F")
                                        || it.fieldType().equalsString("D"))
                && method.code().stream()
                        .flatMap(CodeModel::elementStream)
                        .anyMatch(RecordOptimizer::callsObjectMethods);
    }

    private static boolean callsObjectMethods(CodeElement element) {
        return element instanceof InvokeDynamicInstruction call
                && call.bootstrapMethod()
                        .owner()
                        .descriptorString()
                        .equals("Ljava/lang/runtime/ObjectMethods;");
    }

    private CodeBuilder read(CodeBuilder out, int variable, FieldModel field) {
        return out.aload(variable)
                .getfield(recordType, field.fieldName().stringValue(), field.fieldTypeSymbol());
    }

    private CodeBuilder readBoth(CodeBuilder out, FieldModel field) {
        return read(read(out, 0, field), OTHER, field);
    }

    private void writeEquals(CodeBuilder out) {
        var differs = out.newLabel();
        out.aload(1).instanceOf(recordType).ifeq(differs);
        out.aload(1).checkcast(recordType).astore(OTHER);
        for (var field : fields) {
            if (field.fieldTypeSymbol().equals(CD_long)) {
                readBoth(out, field).lcmp().ifne(differs);
            } else if (field.fieldTypeSymbol().isPrimitive()) {
                readBoth(out, field).if_icmpne(differs);
            } else {
                var same = out.newLabel();
                readBoth(out, field).if_acmpeq(same);
                read(out, 0, field).ifnull(differs);
                readBoth(out, field)
                        .invokevirtual(
                                CD_Object, "equals", MethodTypeDesc.of(CD_boolean, CD_Object));
                out.ifeq(differs).labelBinding(same);
            }
        }
        out.iconst_1().ireturn().labelBinding(differs).iconst_0().ireturn();
    }

    private void writeHashCode(CodeBuilder out) {
        out.iconst_0();
        for (var field : fields) {
            var type = field.fieldTypeSymbol();
            read(out.bipush(31).imul(), 0, field);
            if (type.equals(CD_long) || type.equals(CD_boolean)) {
                out.invokestatic(
                                type.equals(CD_long) ? CD_Long : CD_Boolean,
                                "hashCode",
                                MethodTypeDesc.of(CD_int, type))
                        .iadd();
            } else if (type.isPrimitive()) {
                out.iadd();
            } else {
                var done = out.newLabel();
                read(out.ifnull(done), 0, field);
                out.invokevirtual(CD_Object, "hashCode", MethodTypeDesc.of(CD_int))
                        .iadd()
                        .labelBinding(done);
            }
        }
        out.ireturn();
    }
}

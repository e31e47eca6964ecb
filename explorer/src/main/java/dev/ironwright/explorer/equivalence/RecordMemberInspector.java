package dev.ironwright.explorer.equivalence;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.model.Records;

import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.util.List;

/// Inspects the bytecode of a record for members that replace those of the compiler.
final class RecordMemberInspector {

    private RecordMemberInspector() {}

    /// Returns true if the record's `equals` compares all fields, and each accessor returns its
    /// field. Returns false if the class file is unavailable.
    static boolean hasDefaultMembers(Class<?> recordClass) {
        return ClassFiles.parse(recordClass)
                .filter(classModel ->
                        classModel.methods().stream()
                                .allMatch(method -> behavesAsGenerated(method, recordClass)))
                .isPresent();
    }

    private static boolean behavesAsGenerated(MethodModel method, Class<?> recordClass) {
        var methodName = method.methodName().stringValue();
        if (methodName.equals("equals")
                && method.methodType().equalsString("(Ljava/lang/Object;)Z")) {
            return instructions(method).stream()
                    .anyMatch(it ->
                            it instanceof InvokeDynamicInstruction call
                                    && call.bootstrapMethod()
                                            .owner()
                                            .displayName()
                                            .equals("ObjectMethods"));
        }
        boolean isAccessor =
                method.methodTypeSymbol().parameterCount() == 0
                        && Records.components(recordClass).stream()
                                .anyMatch(it -> it.getName().equals(methodName));
        return !isAccessor || returnsField(instructions(method), methodName);
    }

    private static boolean returnsField(List<Instruction> instructions, String fieldName) {
        return instructions.size() == 3
                && instructions.get(1) instanceof FieldInstruction field
                && field.opcode() == Opcode.GETFIELD
                && field.name().equalsString(fieldName);
    }

    private static List<Instruction> instructions(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> code.elementStream())
                .filter(Instruction.class::isInstance)
                .map(Instruction.class::cast)
                .toList();
    }
}

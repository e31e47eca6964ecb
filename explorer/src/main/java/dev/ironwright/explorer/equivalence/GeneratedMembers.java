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
final class GeneratedMembers {

    private GeneratedMembers() {}

    /// Returns true if the record's `equals` compares all fields, and each accessor returns its
    /// field. Returns false if the class file is unavailable.
    static boolean areUnchanged(Class<?> record) {
        return ClassFiles.parse(record)
                .filter(file ->
                        file.methods().stream().allMatch(method -> isUnchanged(method, record)))
                .isPresent();
    }

    private static boolean isUnchanged(MethodModel method, Class<?> record) {
        var name = method.methodName().stringValue();
        if (name.equals("equals") && method.methodType().equalsString("(Ljava/lang/Object;)Z")) {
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
                        && Records.components(record).stream()
                                .anyMatch(it -> it.getName().equals(name));
        return !isAccessor || returnsField(instructions(method), name);
    }

    private static boolean returnsField(List<Instruction> code, String name) {
        return code.size() == 3
                && code.get(1) instanceof FieldInstruction field
                && field.opcode() == Opcode.GETFIELD
                && field.name().equalsString(name);
    }

    private static List<Instruction> instructions(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> code.elementStream())
                .filter(Instruction.class::isInstance)
                .map(Instruction.class::cast)
                .toList();
    }
}
